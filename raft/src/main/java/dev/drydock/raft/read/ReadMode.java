package dev.drydock.raft.read;

/** How a leader confirms that it still leads before it answers a read. */
public enum ReadMode {
    /** By messages: it asks a majority, once for all waiting reads (dissertation §6.4). */
    READ_INDEX,
    /**
     * By clocks: for some time after a majority has answered it, no other leader can be elected (dissertation §6.4.1).
     */
    LEASE,
    /** Not at all: any node answers from its own state, which may be out of date. Such reads are not linearizable. */
    STALE
}
