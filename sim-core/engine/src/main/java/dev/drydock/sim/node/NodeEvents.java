package dev.drydock.sim.node;

import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Start;
import dev.drydock.record.MessageLoss;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.trace.Tracing;

/** Reports the events of one node: to its observer, to the trace, and to a witness if there is one. */
final class NodeEvents<S> {
    private final Simulation simulation;
    private final Tracing tracing;
    private final Witness witness;
    private final NodeObserver<S> observer;
    private final NodeTimers<?> timers;
    private final NodeId id;
    private final int index;
    private final int count;

    NodeEvents(NodeId id, Surroundings around, NodeObserver<S> observer, NodeTimers<?> timers) {
        this.simulation = around.simulation().main();
        this.tracing = around.tracing();
        this.witness = tracing.witness();
        this.observer = observer;
        this.timers = timers;
        this.id = id;
        this.index = id.number() - 1;
        this.count = around.nodes().size();
    }

    /** The protocol has started; it may halt at once, and then has no first state to observe. */
    void booted(Start start, S state, boolean halts) {
        if (witness != null) {
            timersMoved();
            witness.started(simulation.now(), start, state);
        }
        if (!halts) {
            observer.started(index, state);
        }
    }

    @SuppressWarnings("ReferenceEquality") // A step that changes nothing gives back the state itself.
    void stepped(Input<?> input, S before, S after) {
        if (witness != null) {
            timersMoved();
            witness.stepped(simulation.now(), id, input, after);
        }
        if (after != before) {
            observer.stepped(index, before, after);
        }
    }

    void became(Kind kind, String why) {
        if (witness != null && kind != Kind.STARTED) {
            witness.became(simulation.now(), id, kind, why);
        }
        observer.became(index, kind, why);
    }

    void timersMoved() {
        if (witness != null) {
            witness.timers(simulation.now(), id, timers.due());
        }
    }

    /** The node is down, with this disk. */
    void stored(Disk disk, Membership membership) {
        if (witness != null) {
            witness.stored(simulation.now(), disk.preview(id, membership.initial()));
        }
    }

    void wiped() {
        if (witness != null) {
            witness.wiped(simulation.now(), id);
        }
    }

    void noted(Note note) {
        if (witness != null) {
            witness.noted(simulation.now(), id, note);
        }
        observer.noted(index, note);
    }

    void applying(long index, ClientRequest request) {
        if (witness != null) {
            witness.applied(simulation.now(), id, index, request);
        }
    }

    /** Effects that waited for this number of records were carried out. */
    void released(long records) {
        if (witness != null) {
            witness.released(simulation.now(), id, records);
        }
    }

    /** A message arrived while the node was down. */
    void missed(int from, Object message) {
        if (tracing.on()) {
            tracing.tell(What.DROP, id.toString(), from < count ? "n" + (from + 1) : "clients", message);
        }
        dropped(from, message);
    }

    /** A request never reaches the protocol. Its reply gives the reason. */
    void refused(ClientRequest request) {
        if (witness != null) {
            witness.lost(simulation.now(), Witness.CLIENTS, id.number(), request);
        }
    }

    /** A message that waited for the processor, or for the end of a pause, was lost because the node went down. */
    void dropped(int from, Object message) {
        if (witness != null) {
            int sender = from < count ? from + 1 : Witness.CLIENTS;
            witness.lost(simulation.now(), sender, id.number(), message, MessageLoss.RECEIVER_DOWN);
        }
    }
}
