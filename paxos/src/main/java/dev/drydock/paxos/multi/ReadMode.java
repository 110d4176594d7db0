package dev.drydock.paxos.multi;

/** How reads are served. */
public enum ReadMode {
    /** The read takes a slot, like a write. */
    LOG,
    /** A phase-2 quorum confirms that it has promised no higher ballot. */
    QUORUM,
    /** The leader holds a lease from a phase-2 quorum, by its clock. */
    LEASE,
    /** Any node answers from its own state, which may lack the latest writes. Not linearizable. */
    STALE
}
