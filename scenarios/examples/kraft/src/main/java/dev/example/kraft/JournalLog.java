package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Start;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.raft.Isolation;
import org.apache.kafka.raft.LogAppendInfo;
import org.apache.kafka.raft.LogFetchInfo;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.raft.RaftLog;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/** The log and its snapshots, in memory. Changes reach the journal when KRaft flushes, and a crash loses the rest. */
abstract class JournalLog implements RaftLog {
    private static final TopicPartition PARTITION = new TopicPartition("__cluster_metadata", 0);

    private final Consumer<JournalRecord> journal;
    private final boolean flushes;
    private final List<Stored> unflushed = new ArrayList<>();
    private final NavigableMap<Long, Stored.Appended> batchesByEnd = new TreeMap<>();
    private final NavigableMap<OffsetAndEpoch, RawSnapshotReader> snapshots = new TreeMap<>();
    private OffsetAndEpoch base = new OffsetAndEpoch(0, 0);
    private long committed;

    JournalLog(KraftOptions options, Start start, Consumer<JournalRecord> journal) {
        this.journal = journal;
        this.flushes = options.flush();
        for (JournalRecord record : start.journal()) {
            if (record instanceof Stored change) {
                apply(change);
            }
        }
        // The node may have crashed just after it downloaded a snapshot.
        truncateToLatestSnapshot();
    }

    private void apply(Stored change) {
        switch (change) {
            case Stored.Appended batch -> batchesByEnd.put(batch.end(), batch);
            case Stored.Snapshot snapshot -> snapshots.put(snapshot.snapshotId(), snapshot);
            case Stored.Truncated from ->
                batchesByEnd.tailMap(from.offset(), false).clear();
            case Stored.Compacted until -> {
                base = until.snapshotId();
                batchesByEnd
                        .headMap(until.keepsTail() ? base.offset() : Long.MAX_VALUE, true)
                        .clear();
                snapshots.headMap(base).clear();
                commit(committed);
            }
        }
    }

    private void write(Stored change) {
        apply(change);
        unflushed.add(change);
    }

    @Override
    public void flush(boolean closing) {
        if (flushes) {
            unflushed.forEach(journal);
            unflushed.clear();
        }
    }

    @Override
    public LogAppendInfo appendAsLeader(Records records, int epoch) {
        return append(records, epoch);
    }

    /** Appends batches, up to the first one of an epoch after {@code maxEpoch}. */
    final LogAppendInfo append(Records records, int maxEpoch) {
        long first = end();
        for (RecordBatch batch : records.batches()) {
            int epoch = batch.partitionLeaderEpoch();
            if (epoch > maxEpoch) {
                break;
            }
            if (batch.baseOffset() != end() || epoch < lastFetchedEpoch()) {
                throw new IllegalStateException("a batch must continue the log at " + last() + ", but it begins at "
                        + new OffsetAndEpoch(batch.baseOffset(), epoch));
            }
            ByteBuffer data = ByteBuffer.allocate(batch.sizeInBytes());
            batch.writeTo(data);
            write(new Stored.Appended(batch.nextOffset(), epoch, Bytes.of(data.array())));
        }
        return new LogAppendInfo(first, end() - 1);
    }

    /** Returns whole batches. The first one may be larger than {@code maxBytes}. */
    final LogFetchInfo batchesFrom(long offset, Isolation isolation, int maxBytes) {
        long limit = isolation == Isolation.COMMITTED ? committed : end();
        var bytes = new ByteArrayOutputStream();
        for (Stored.Appended batch : batchesByEnd.tailMap(offset, false).values()) {
            if (batch.end() > limit || (bytes.size() > 0 && bytes.size() + batch.bytes() > maxBytes)) {
                break;
            }
            bytes.writeBytes(batch.data().toArray());
        }
        return new LogFetchInfo(
                MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray())), new LogOffsetMetadata(offset));
    }

    final void commit(long offset) {
        committed = Math.clamp(offset, base.offset(), end());
    }

    @Override
    public OffsetAndEpoch endOffsetForEpoch(int epoch) {
        for (Stored.Appended batch : batchesByEnd.descendingMap().values()) {
            if (batch.epoch() <= epoch) {
                return new OffsetAndEpoch(batch.end(), batch.epoch());
            }
        }
        return base;
    }

    private OffsetAndEpoch last() {
        return endOffsetForEpoch(Integer.MAX_VALUE);
    }

    private long end() {
        return last().offset();
    }

    @Override
    public void truncateTo(long offset) {
        if (offset < committed) {
            throw new IllegalStateException(
                    "the records before " + committed + " are committed, but KRaft deletes those from " + offset);
        }
        write(new Stored.Truncated(offset));
    }

    @Override
    public boolean truncateToLatestSnapshot() {
        // The order is by epoch, and then by offset.
        boolean behind = snapshots.higherKey(last()) != null;
        if (behind) {
            write(new Stored.Compacted(snapshots.lastKey(), false));
        }
        return behind;
    }

    @Override
    public boolean deleteBeforeSnapshot(OffsetAndEpoch id) {
        boolean deletes = snapshots.containsKey(id) && base.offset() < id.offset() && id.offset() <= committed;
        if (deletes) {
            write(new Stored.Compacted(id, true));
        }
        return deletes;
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshot(OffsetAndEpoch id) {
        return id.offset() < base.offset() ? Optional.empty() : createNewSnapshotUnchecked(id);
    }

    @Override
    public Optional<RawSnapshotWriter> createNewSnapshotUnchecked(OffsetAndEpoch id) {
        if (snapshots.containsKey(id)) {
            return Optional.empty();
        }
        return Optional.of(new SnapshotDraft(id, snapshot -> {
            // It has a file of its own, so the log is not flushed with it.
            apply(snapshot);
            journal.accept(snapshot);
        }));
    }

    @Override
    public Optional<RawSnapshotReader> readSnapshot(OffsetAndEpoch id) {
        return Optional.ofNullable(snapshots.get(id));
    }

    @Override
    public Optional<RawSnapshotReader> latestSnapshot() {
        return latestSnapshotId().map(snapshots::get);
    }

    @Override
    public Optional<OffsetAndEpoch> latestSnapshotId() {
        return Optional.ofNullable(snapshots.lastEntry()).map(Map.Entry::getKey);
    }

    @Override
    public Optional<OffsetAndEpoch> earliestSnapshotId() {
        return Optional.ofNullable(snapshots.firstEntry()).map(Map.Entry::getKey);
    }

    @Override
    public int lastFetchedEpoch() {
        return last().epoch();
    }

    @Override
    public long startOffset() {
        return base.offset();
    }

    @Override
    public LogOffsetMetadata endOffset() {
        return new LogOffsetMetadata(end());
    }

    @Override
    public LogOffsetMetadata highWatermark() {
        return new LogOffsetMetadata(committed);
    }

    @Override
    public TopicPartition topicPartition() {
        return PARTITION;
    }

    @Override
    public Uuid topicId() {
        return Uuid.METADATA_TOPIC_ID;
    }

    @Override
    public boolean maybeClean() {
        return false;
    }

    @Override
    public void initializeLeaderEpoch(int epoch) {}

    @Override
    public void onSnapshotFrozen(OffsetAndEpoch id) {}
}
