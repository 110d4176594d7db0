package dev.drydock.sim.node;

import dev.drydock.protocol.Note;
import dev.drydock.record.TimelineEvent.Kind;

/**
 * Passes all events of nodes on to another observer, and then those without a protocol's state to a listener.
 *
 * @param <S> the state of one node
 */
public record ForwardingObserver<S>(NodeObserver<S> other, Listener listener) implements NodeObserver<S> {
    /** Follows the roles and the lives of nodes, whatever their protocol. */
    public interface Listener {
        /** Called when a node's protocol has emitted a note, in the middle of a step. */
        void noted(int node, Note note);

        /** Called when a node has started, crashed, paused, resumed or halted. */
        void became(int node, Kind kind);
    }

    @Override
    public void started(int node, S state) {
        other.started(node, state);
    }

    @Override
    public void stepped(int node, S before, S after) {
        other.stepped(node, before, after);
    }

    @Override
    public void noted(int node, Note note) {
        other.noted(node, note);
        listener.noted(node, note);
    }

    @Override
    public void became(int node, Kind kind, String why) {
        other.became(node, kind, why);
        listener.became(node, kind);
    }
}
