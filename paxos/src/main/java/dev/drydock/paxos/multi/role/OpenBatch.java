package dev.drydock.paxos.multi.role;

import dev.drydock.paxos.multi.log.Value;

/**
 * The end of the backlog that a leader holds back for {@code batchDelay}.
 *
 * @param values number of values
 * @param bytes their total size
 */
public record OpenBatch(int values, long bytes) {

    /** Holds nothing back. */
    public static final OpenBatch NONE = new OpenBatch(0, 0);

    /** Returns this batch with one more value. */
    public OpenBatch with(Value value) {
        return new OpenBatch(values + 1, bytes + value.bytes());
    }
}
