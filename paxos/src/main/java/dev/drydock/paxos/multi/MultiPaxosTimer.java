package dev.drydock.paxos.multi;

import dev.drydock.protocol.TimerName;

/** The timers of a Multi-Paxos node. */
public enum MultiPaxosTimer implements TimerName {
    /** A follower has not heard from a leader for a leader timeout; or a leader must check if a quorum replies. */
    LEADER,
    /** A leader must send heartbeats; or a candidate must repeat its requests. */
    HEARTBEAT,
    /** The lease that this acceptor granted has ended. */
    LEASE,
    /** A leader has waited long enough to fill a batch. */
    BATCH,
    /** A thrifty leader stops waiting for its own row of a grid, which would need one message less. */
    OWN_ROW
}
