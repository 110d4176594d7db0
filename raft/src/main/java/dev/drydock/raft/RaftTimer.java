package dev.drydock.raft;

import dev.drydock.protocol.TimerName;

/** The timers of a Raft node. */
public enum RaftTimer implements TimerName {
    /** No message from a leader, or from a candidate that got this node's vote, for an election timeout (§5.2). */
    ELECTION,
    /** The leader must send heartbeats (§5.2); with {@code stopWithoutQuorum}, a candidate must repeat its requests. */
    HEARTBEAT,
    /** The leader must check that a majority has replied since the last check (dissertation §6.2). */
    CHECK_QUORUM,
    /** Another election timeout has passed while learners catch up (dissertation §4.2.1). */
    CATCH_UP,
    /** A leadership transfer has taken too long and has failed (dissertation §3.10). */
    TRANSFER,
    /** The first write of a batch has waited for {@code batchDelay}. */
    BATCH;

    @Override
    public boolean countsTicks() {
        return this != BATCH;
    }
}
