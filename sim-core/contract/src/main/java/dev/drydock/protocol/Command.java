package dev.drydock.protocol;

/**
 * A request to the replicated state machine: an immutable value. Protocols treat it as opaque apart from these methods.
 */
public interface Command {

    /**
     * Returns true if it leaves the state machine unchanged, so that a protocol may answer it without writing to its
     * log.
     */
    boolean readOnly();

    /**
     * Returns the part of the state that it reads or writes. Two commands interfere, so that their order matters, if
     * they touch the same part and at least one of them is not read-only.
     */
    String touches();

    /** Returns the approximate size in a message or on disk, in bytes; at least 0. */
    int bytes();
}
