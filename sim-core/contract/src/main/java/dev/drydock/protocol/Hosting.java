package dev.drydock.protocol;

/**
 * What a driver gives to the adapter of a {@linkplain ProtocolProvider#hostsGuests guest}, beyond inputs and effects. A
 * protocol must not use it: its steps would no longer depend on state and input alone.
 */
public interface Hosting {

    /** Returns the reading of the node's clock, which has an offset, drifts and may jump. */
    long clockNanos();

    /** Returns the reading of a clock that drifts like the node's, but never jumps. Only differences have a meaning. */
    long steadyNanos();

    /** Returns a seed that differs for each trial, node and boot. */
    long seed();

    /** Takes the content of a message to another node, by which runs of a trial are compared. */
    default void sent(NodeId to, String content) {}

    /** Takes the content of a reply, by which runs of a trial are compared. */
    default void replied(RequestId request, String content) {}

    /** Takes a line of the guest's own log. */
    default void logged(String line) {}

    /** Returns false if such lines are discarded. */
    default boolean keepsLog() {
        return true;
    }

    /** Runs an action once, when the node goes down or its trial ends. */
    void whenStopped(Runnable action);
}
