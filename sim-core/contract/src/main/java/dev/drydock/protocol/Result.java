package dev.drydock.protocol;

/** A state machine's result of a command: an immutable value. */
public interface Result {

    /** Returns the approximate size on the wire, in bytes; at least 0. */
    int bytes();
}
