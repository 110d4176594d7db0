package dev.example.kraft;

import dev.drydock.protocol.Bytes;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.UnalignedMemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.RawSnapshotWriter;

/** A snapshot that is being written or downloaded. A crash loses it until it is frozen. */
final class SnapshotDraft implements RawSnapshotWriter {
    private final OffsetAndEpoch id;
    private final Consumer<Stored> store;
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private boolean frozen;

    SnapshotDraft(OffsetAndEpoch id, Consumer<Stored> store) {
        this.id = id;
        this.store = store;
    }

    @Override
    public OffsetAndEpoch snapshotId() {
        return id;
    }

    @Override
    public long sizeInBytes() {
        return bytes.size();
    }

    @Override
    public void append(MemoryRecords records) {
        bytes.writeBytes(Utils.toArray(records.buffer()));
    }

    @Override
    public void append(UnalignedMemoryRecords records) {
        bytes.writeBytes(Utils.toArray(records.buffer()));
    }

    @Override
    public boolean isFrozen() {
        return frozen;
    }

    @Override
    public void freeze() {
        frozen = true;
        store.accept(new Stored.Snapshot(id, Bytes.of(bytes.toByteArray())));
    }

    @Override
    public void close() {}
}
