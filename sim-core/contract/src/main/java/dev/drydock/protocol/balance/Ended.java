package dev.drydock.protocol.balance;

/** The result of an attempt or of a whole request. */
public enum Ended {
    /** The server answered successfully. */
    OK,
    /** The server answered with an error. */
    FAILED,
    /** The server, or a limit on the way to it, refused the attempt; no work was done. */
    REJECTED,
    /** The caller stopped waiting. */
    TIMED_OUT,
    /** The caller no longer needed the answer, because another attempt had succeeded. */
    CANCELLED,
    /** No server was available. */
    UNROUTED;

    /** Returns true for a success. */
    public boolean isOk() {
        return this == OK;
    }
}
