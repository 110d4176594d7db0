package dev.drydock.live.node;

import dev.drydock.live.journal.JournalOptions;
import dev.drydock.live.journal.NodeJournal;
import dev.drydock.live.journal.SegmentedJournal;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.process.LiveEvent.What;
import dev.drydock.live.process.ProcessContext;
import dev.drydock.live.process.Timings;
import dev.drydock.live.transport.TcpTransport;
import dev.drydock.live.transport.Transport;
import dev.drydock.live.transport.TransportPlan;
import dev.drydock.live.wire.Codec;
import dev.drydock.protocol.Message;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Connects nodes over TCP and keeps the journal in a folder. */
final class LiveEnvironment implements NodeEnvironment {
    private final ProcessContext context;
    private final NodePart part;
    private final SplittableRandom random = new SplittableRandom();
    private TcpTransport<?> transport;
    private volatile SegmentedJournal journal;
    private volatile Histogram forgotten = new Histogram(3);

    LiveEnvironment(ProcessContext context, NodePart part) {
        this.context = context;
        this.part = part;
    }

    @Override
    public <M extends Message> Transport<M> connect(Codec<M> codec, Transport.Receiver<M> receiver) throws IOException {
        TransportPlan plan = new TransportPlan(
                context.plan().run(),
                part.protocol(),
                part.self(),
                part.peers(),
                part.links(),
                part.security(),
                random.nextLong());
        TcpTransport<M> connected = new TcpTransport<>(
                plan, codec, receiver, who -> context.events().emit(What.REFUSED, who));
        transport = connected;
        return connected;
    }

    @Override
    public NodeJournal open(NodeJournal.Listener listener) throws IOException {
        journal = SegmentedJournal.open(folder(), listener, JournalOptions.DEFAULT);
        return journal;
    }

    private Path folder() {
        return Path.of(part.folder(), "journal");
    }

    @Override
    public void wipe() {
        try (Stream<Path> files = Files.list(folder())) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void slow(double factor) {
        journal.slow(factor);
    }

    @Override
    public void full(boolean isFull) {
        journal.full(isFull);
    }

    @Override
    public boolean ranOut() {
        return journal.ranOut();
    }

    @Override
    public void tear() {
        journal.tear();
    }

    @Override
    public void corrupt() {
        if (!journal.corrupt(random)) {
            throw new IllegalArgumentException("the journal has no durable record to corrupt");
        }
    }

    @Override
    public List<Sampled> sampled() {
        List<Sampled> all = new ArrayList<>(transport.measured());
        Sampled synced = Sampled.of(Kind.DISK_SYNC, "n" + part.self(), Timings.minus(syncs(), forgotten));
        if (synced.count() > 0) {
            all.add(synced);
        }
        return all;
    }

    @Override
    public void forget() {
        transport.forget();
        forgotten = syncs();
    }

    @Override
    public SortedMap<String, Long> counters() {
        SortedMap<String, Long> all = new TreeMap<>(transport.counters());
        var measures = journal.measures();
        all.put("writes", measures.writes());
        all.put("syncs", measures.syncs());
        all.put("checkpoints", measures.checkpoints());
        all.put("journalBytes", measures.bytes());
        return all;
    }

    @Override
    public Histogram syncs() {
        return journal.measures().syncNanos();
    }
}
