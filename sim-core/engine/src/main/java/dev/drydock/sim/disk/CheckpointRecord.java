package dev.drydock.sim.disk;

import dev.drydock.protocol.JournalRecord;
import java.util.List;

/** Replaces the whole previous content of a journal; written at once, and durable as a whole or not at all. */
public record CheckpointRecord(List<JournalRecord> records) implements JournalRecord {
    private static final int HEADER_BYTES = 16;

    public CheckpointRecord {
        records = List.copyOf(records);
    }

    @Override
    public int bytes() {
        return HEADER_BYTES + records.stream().mapToInt(JournalRecord::bytes).sum();
    }
}
