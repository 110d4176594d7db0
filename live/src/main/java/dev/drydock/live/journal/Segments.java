package dev.drydock.live.journal;

import dev.drydock.live.journal.SegmentWriter.SegmentBuffer;
import dev.drydock.protocol.Start.Condition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The chain of segments that forms a journal. New records go to the last one. */
final class Segments implements AutoCloseable {
    private static final int BUFFER_BYTES = 256 << 10;

    private final Storage storage;
    private final JournalOptions options;
    private final RandomGenerator salts;
    private final SyncMeter meter;
    private final SegmentBuffer buffer;
    private final List<SegmentHeader> chain;
    private SegmentWriter last;
    private long next;

    /** Number of records appended since the last sync. */
    private int unsynced;

    /** Continues a recovered journal in a new segment, and removes segments that do not belong to it. */
    Segments(
            Storage storage,
            JournalRecovery.Recovered recovered,
            JournalOptions options,
            SyncMeter meter,
            RandomGenerator salts)
            throws IOException {
        this.storage = storage;
        this.options = options;
        this.salts = salts;
        this.meter = meter;
        this.buffer = new SegmentBuffer(ByteBuffer.allocateDirect(BUFFER_BYTES), options.aheadBytes());
        this.chain = new ArrayList<>(recovered.chain());
        this.next = recovered.next();
        storage.syncNames();
        begin(new SegmentHeader(
                recovered.highest() + 1,
                salts.nextInt(),
                recovered.last(),
                next,
                next - 1,
                recovered.found().condition()));
        removeObsolete();
    }

    /** Appends a record, which is durable after {@link #sync}. */
    void append(byte[] record) throws IOException {
        long bytes = RecordHeader.BYTES + (long) record.length;
        if (last.position() > SegmentHeader.BYTES && last.position() + bytes > options.segmentBytes()) {
            sync();
            roll();
        }
        last.add(record, next, next - 1 - unsynced);
        next++;
        unsynced++;
        meter.wrote(bytes);
    }

    /** Makes the appended records durable. */
    void sync() throws IOException {
        if (unsynced > 0) {
            last.flush();
            meter.sync(last, unsynced);
            unsynced = 0;
        }
    }

    /** Durably replaces all records by these. */
    void checkpoint(List<byte[]> records) throws IOException {
        SegmentHeader old = last.header();
        last.close();
        chain.clear();
        begin(
                new SegmentHeader(
                        old.number() + 1, salts.nextInt(), 0, next, next + records.size() - 1, Condition.INTACT),
                records);
        next += records.size();
        meter.checkpointed();
        meter.wrote(last.position());
        removeObsolete();
    }

    /** Writes a mark that all records are durable, which makes damage to the last ones detectable. */
    void mark() throws IOException {
        last.mark(next - 1);
    }

    /** Returns the last segment. */
    SegmentWriter last() {
        return last;
    }

    /** Returns the headers of all segments, oldest first. */
    List<SegmentHeader> chain() {
        return List.copyOf(chain);
    }

    /** Returns the sequence number of the next record. */
    long next() {
        return next;
    }

    @Override
    public void close() throws IOException {
        last.close();
    }

    private void roll() throws IOException {
        SegmentHeader old = last.header();
        last.close();
        begin(new SegmentHeader(old.number() + 1, salts.nextInt(), old.number(), next, next - 1, Condition.INTACT));
    }

    private void begin(SegmentHeader header) throws IOException {
        begin(header, List.of());
    }

    private void begin(SegmentHeader header, List<byte[]> records) throws IOException {
        long start = System.nanoTime();
        last = SegmentWriter.create(storage, header, records, buffer);
        chain.add(header);
        meter.created(start);
    }

    private void removeObsolete() throws IOException {
        List<String> ours = chain.stream().map(SegmentHeader::fileName).toList();
        for (String name : storage.names()) {
            if (SegmentHeader.isSegment(name) && !ours.contains(name)) {
                storage.remove(name);
            }
        }
    }
}
