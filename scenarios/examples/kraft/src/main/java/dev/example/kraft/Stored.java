package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.JournalRecord;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedRecords;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotReader;

/** A change of the log or its snapshots. The journal only grows, so deletions are records too. */
sealed interface Stored extends JournalRecord {
    @Override
    default int bytes() {
        return 16;
    }

    /** A batch of records, and the offset that follows it. */
    record Appended(long end, int epoch, Bytes data) implements Stored {
        @Override
        public int bytes() {
            return data.size();
        }
    }

    /** The records from this offset on were deleted. */
    record Truncated(long offset) implements Stored {}

    /** Everything before this snapshot was deleted, and unless {@code keepsTail}, all records after it too. */
    record Compacted(OffsetAndEpoch snapshotId, boolean keepsTail) implements Stored {}

    /** A complete snapshot. */
    record Snapshot(OffsetAndEpoch snapshotId, Bytes data) implements Stored, RawSnapshotReader {
        @Override
        public int bytes() {
            return data.size();
        }

        @Override
        public long sizeInBytes() {
            return data.size();
        }

        @Override
        public Records records() {
            return MemoryRecords.readableRecords(ByteBuffer.wrap(data.toArray()));
        }

        @Override
        public UnalignedRecords slice(long position, int size) {
            int from = Math.toIntExact(position);
            return new UnalignedMemoryRecords(
                    ByteBuffer.wrap(data.toArray()).slice(from, Math.min(size, data.size() - from)));
        }
    }
}
