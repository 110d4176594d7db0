package dev.drydock.live.journal;

import dev.drydock.protocol.Start.Condition;
import java.util.List;

/**
 * The stable storage of a node: one sequence of records in a folder, each with a checksum. Writes are executed in
 * order, in the background, and share syncs (group commit); requesting a write never blocks. For one thread.
 */
public interface NodeJournal extends AutoCloseable {

    /** Returns what was found when the journal was opened, oldest first. */
    Found found();

    /** Appends a record. Returns its number, which counts the writes since the journal was opened: 1, 2, 3 ... */
    long append(byte[] record);

    /**
     * Replaces the whole journal by these records, atomically even in a crash. Returns its number; it counts as one
     * write.
     */
    long checkpoint(List<byte[]> records);

    @Override
    void close();

    /**
     * The content of a journal when it was opened.
     *
     * @param records that passed their checksums, oldest first
     * @param condition of the journal according to the checksums
     */
    record Found(List<byte[]> records, Condition condition) {}

    /** Receives the results of writes, on the journal's thread or the writer's. */
    interface Listener {
        /** Every write up to this number is durable. */
        void durable(long number);

        /** A write failed, for example because the disk is full. Nothing more will be written. */
        void failed(String why);
    }
}
