package dev.drydock.sim.operator;

import dev.drydock.protocol.Administration;
import dev.drydock.record.TimelineEvent;

/** Receives reports of the operator's requests and their outcomes. */
public interface OperatorObserver {

    /**
     * Called when the operator sends a request.
     *
     * @param what a few words, such as {@code add n6}
     */
    void asked(String what);

    /** Called before {@link #asked}, with the command itself. For a transfer of a balancer, it is the only call. */
    default void asks(Administration command) {}

    /**
     * Called when the last request has ended.
     *
     * @param how {@code DONE}, {@code REFUSED} or {@code GIVEN_UP}
     * @param why a few words; may be empty
     */
    void answered(String what, TimelineEvent.Kind how, String why);

    /** Called when a planned task is impossible. */
    void remarked(String text);
}
