package dev.drydock.sim.node;

import dev.drydock.engine.node.NodeEffects;
import dev.drydock.engine.node.SeenEffects;
import dev.drydock.engine.node.guest.GuestMessage;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateMachine;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.trace.Tracing;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;

/** Gives the inputs of a node to its protocol, and carries out the effects. */
final class NodeSteps<S, M extends Message> {
    final SimNodeWorld<M> world;
    final NodeEffects<M> effects;
    final Tracing tracing;

    /** Null if sending and writing take no processor time. */
    final NodeOutbox outbox;
    /** Null if the state machine takes no time. */
    final ApplyQueue applies;

    /** Null unless requests are followed. */
    NodeWaits waits;

    int maxPending = Integer.MAX_VALUE;

    private final Simulation simulation;
    private final SimNode<S, M> node;
    private final Protocol<S, M> protocol;
    private final NodeId[] nodes;
    private final NodeWork work;
    private final NodeEvents<S> events;
    private final Disk disk;
    private final NodeTimers<M> timers;
    private final IntFunction<StateMachine> machines;
    private final Replicas replicas;

    /** Gets the effects that invariants must see, with the state after them; null if there are no such invariants. */
    BiConsumer<SeenEffects, S> checks;

    private S state;
    private boolean booting;
    private long timedOutAt = -1;

    /** Number of inputs that follow the last step at once. */
    private int following;

    NodeSteps(
            SimNode<S, M> node,
            Protocol<S, M> protocol,
            Surroundings around,
            NodeTimers<M> timers,
            NodeProcessor processor,
            Replicas replicas) {
        this.simulation = around.simulation();
        this.node = node;
        this.protocol = protocol;
        this.nodes = around.nodes().toArray(new NodeId[0]);
        this.work = processor.work;
        this.events = node.events();
        this.tracing = around.tracing();
        this.disk = node.disk();
        this.timers = timers;
        this.machines = around.machines();
        this.replicas = replicas;
        this.world = new SimNodeWorld<>(node, this, around, timers, processor, replicas);
        this.effects = new NodeEffects<>(world);
        this.outbox = processor.costs == null ? null : new NodeOutbox(simulation, this, processor, disk);
        this.applies = processor.chargesStateMachine() ? new ApplyQueue(simulation, this, processor) : null;
    }

    S state() {
        return state;
    }

    boolean isBooting() {
        return booting;
    }

    boolean isInStep() {
        return following > 0;
    }

    boolean hasTimedOut() {
        return timedOutAt == simulation.now();
    }

    /** Discards the timers, the state machine, and all that was to follow from earlier steps. */
    void forget() {
        following = 0;
        if (outbox != null) {
            outbox.clear();
        }
        if (applies != null) {
            applies.clear();
        }
        timers.cancelAll();
        effects.resetUnobserved(machines.apply(node.index()));
    }

    /** Starts the protocol. */
    void boot(Start start) {
        booting = true;
        state = protocol.start(start, effects);
        if (applies != null) {
            applies.booted();
        }
        booting = false;
        String reason = endStep();
        events.booted(start, state, reason != null);
        check(null, reason);
        haltIf(reason);
    }

    /** Schedules an input for after the current event; with null, a reading of the clock. */
    void scheduleNext(Input<M> input) {
        following++;
        simulation.schedule(node, 0, NodeInbox.FOLLOW, node.downs(), input);
    }

    /** Handles what {@link #scheduleNext} has scheduled. */
    @SuppressWarnings("unchecked") // Only its own steps schedule inputs.
    void follow(Object input) {
        following--;
        step(input == null ? new Input.ClockReading<>(node.clockNanos()) : (Input<M>) input);
    }

    /** Lets a timer take effect. */
    void timeout(int ordinal) {
        Input<M> input = timers.fire(ordinal);
        timedOutAt = simulation.now();
        if (waits != null) {
            waits.begins(-1, null);
        }
        if (tracing.on()) {
            tracing.tell(
                    What.TIMEOUT,
                    node.name(),
                    "-",
                    ((Input.Timeout<M>) input).timer().name());
        }
        step(input);
    }

    /** Handles a message or a request; see {@link NodeWaits#handles}. */
    @SuppressWarnings("unchecked") // Only nodes of this protocol send to its nodes.
    void process(int from, Object message, long waited, long lost) {
        work.handled(message);
        if (waits != null) {
            waits.handles(from, message, waited, lost);
        }
        if (message instanceof ClientRequest request) {
            if (waits != null) {
                waits.observer.handled(request.id(), waits);
            }
            if (applies != null
                    && applies.heldReplies() >= maxPending
                    && !(request.command() instanceof Administration)) {
                // The protocol takes them for finished, and never sees this one.
                events.refused(request);
                world.reply(
                        request.id(),
                        new Reply.Refused("the node has " + maxPending + " requests to apply (maxPending)"));
            } else {
                step(new Input.Request<>(request));
            }
        } else {
            NodeId sender = nodes[from];
            if (tracing.on()) {
                String peer = from == node.index() && message instanceof GuestMessage answer
                        ? answer.service()
                        : sender.toString();
                tracing.tell(What.DELIVER, node.name(), peer, message);
            }
            step(new Input.Receive<>(sender, (M) message));
        }
    }

    /** Releases the effects of one durable write after the other, so that the wait of each is known. */
    void release(long durable, long lost) {
        if (tracing.on()) {
            tracing.tell(What.PERSISTED, node.name(), "-", durable + " records");
        }
        if (waits != null) {
            waits.releases();
        }
        for (long write; waits != null && (write = waits.nextDurable(durable, lost)) >= 0; ) {
            if (outbox != null) {
                outbox.reassign(waits);
            }
            effects.release(write);
        }
        effects.release(durable);
        events.released(durable);
        if (outbox != null) {
            outbox.written();
        }
    }

    private void step(Input<M> input) {
        S before = state;
        int appended = disk.appended();
        int blocking = disk.blocksUntil();
        effects.holdUntil(blocking);
        if (blocking > 0 && waits != null) {
            waits.holds();
        }
        try {
            state = protocol.step(before, input, effects);
        } catch (RuntimeException thrown) {
            panic(thrown);
        }
        if (input instanceof Input.Receive) {
            disk.keepApart(appended);
        }
        String reason = endStep();
        // Also if the node halts in this step: the effects before the halt are on their way.
        events.stepped(input, before, state);
        check(input, reason);
        haltIf(reason);
    }

    private void check(Input<M> input, String haltReason) {
        SeenEffects seen = effects.seen(input, state);
        if (seen != null && haltReason == null) {
            checks.accept(seen, state);
        }
    }

    private void panic(RuntimeException thrown) {
        if (!replicas.hasForgotten() || thrown instanceof InputException) {
            throw thrown;
        }
        // The protocol has met a state that it may take for impossible; a real process would panic.
        effects.halt("its protocol cannot go on after a disk lost confirmed writes: " + thrown.getMessage());
    }

    private String endStep() {
        if (outbox == null) {
            disk.flush();
        } else {
            outbox.flush();
        }
        if (applies != null) {
            applies.beginTurn();
        }
        return effects.endStep();
    }

    private void haltIf(String reason) {
        if (reason != null) {
            node.halt(reason);
        }
    }
}
