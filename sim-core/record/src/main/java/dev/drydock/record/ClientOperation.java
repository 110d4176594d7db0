package dev.drydock.record;

/** An operation of a client from its invocation to its completion, on a register or on any other object. */
public sealed interface ClientOperation permits Operation, Call {
    /** Returns the client's process, which executes one operation at a time. */
    int process();

    /** Returns when it started. */
    long invokedNanos();

    /** Returns when its outcome was known; {@link Long#MAX_VALUE} if that never happened. */
    long completedNanos();

    Outcome outcome();
}
