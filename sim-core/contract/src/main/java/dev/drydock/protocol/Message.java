package dev.drydock.protocol;

/** A message between two nodes of a group: an immutable value. */
public interface Message {

    /** Returns the approximate size on the wire, in bytes, for the bandwidth model; at least 1. */
    int bytes();

    /** True if this rejects a message that came too early, so that its sender repeats it. It only affects measures. */
    default boolean asksAgain() {
        return false;
    }

    /** Returns the number of log entries or commands in it. Each costs its sender and its receiver {@code nodes.cpu.perEntry}. */
    default int carriedEntries() {
        return 0;
    }
}
