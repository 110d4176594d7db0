package dev.drydock.sim.node;

import dev.drydock.protocol.Note;
import dev.drydock.record.TimelineEvent;

/**
 * Receives the events of nodes.
 *
 * @param <S> the state of one node
 */
public interface NodeObserver<S> {

    /** Called when a node has booted or recovered with this state. */
    void started(int node, S state);

    /** Called when a step has changed a node's state. */
    void stepped(int node, S before, S after);

    /** Called when a node's protocol has emitted a note. */
    void noted(int node, Note note);

    /**
     * Called when a node has started, crashed, paused, resumed or halted.
     *
     * @param why a few words; may be empty
     */
    void became(int node, TimelineEvent.Kind kind, String why);
}
