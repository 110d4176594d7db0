package dev.drydock.engine.node.guest;

/** The log of a guest, for callers that format a line only if it is kept. */
public interface GuestLog {
    /** Returns false if a line would be discarded now. */
    boolean keepsLog();

    /** Adds a line. */
    void log(String line);
}
