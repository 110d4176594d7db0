package dev.drydock.protocol;

/**
 * A record of a node's journal, which is its only stable storage: an immutable value, opaque to everything but the
 * protocol. A protocol defines its own records, so that the same contract serves Raft's log and an acceptor's promises.
 */
public interface JournalRecord {

    /** Returns the approximate size on disk, in bytes; at least 1. */
    int bytes();
}
