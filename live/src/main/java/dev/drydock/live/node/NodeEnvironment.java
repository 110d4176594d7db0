package dev.drydock.live.node;

import dev.drydock.live.journal.NodeJournal;
import dev.drydock.live.transport.Transport;
import dev.drydock.live.wire.Codec;
import dev.drydock.protocol.Message;
import dev.drydock.record.LiveRecord.Sampled;
import java.io.IOException;
import java.util.List;
import java.util.SortedMap;
import org.HdrHistogram.Histogram;

/** The network and the disk of a node, with their faults and measurements. */
interface NodeEnvironment {

    /**
     * Connects to the other nodes.
     *
     * @throws IOException when it cannot listen
     */
    <M extends Message> Transport<M> connect(Codec<M> codec, Transport.Receiver<M> receiver) throws IOException;

    /**
     * Opens the journal.
     *
     * @throws IOException when it cannot be read or written
     */
    NodeJournal open(NodeJournal.Listener listener) throws IOException;

    /** Makes every sync of the disk take this many times as long, from now on. */
    void slow(double factor);

    /** Makes writes fail as on a full disk, or succeed again. */
    void full(boolean isFull);

    /** Returns true if a write has met a full disk, so that the node has halted or is about to. */
    boolean ranOut();

    /** Leaves half a record at the end of the journal and stops writing. */
    void tear();

    /** Removes the journal, so that it is empty when it is next opened. */
    void wipe();

    /**
     * Flips bits in a durable record of the journal.
     *
     * @throws IllegalArgumentException when there is none
     */
    void corrupt();

    /** Returns the timings of syncs and links. */
    List<Sampled> sampled();

    /** Discards the timings so far; counters continue. */
    void forget();

    /** Returns the counters. */
    SortedMap<String, Long> counters();

    /** Returns the durations of syncs in nanoseconds. */
    Histogram syncs();
}
