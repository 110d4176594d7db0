package dev.drydock.sim.node;

import dev.drydock.engine.Life;
import dev.drydock.sim.Simulation;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Decides when a node handles its events. Messages go through its processor. While the node is paused, blocked by a snapshot or throttled, events wait and are then handled in order.
 */
final class NodeInbox {
    // The kinds of a node's events.
    static final int TIMER = 0;
    static final int PROCESS = 1;
    static final int FOLLOW = 2;
    static final int ARRIVAL = 3;
    static final int DURABLE = 4;
    static final int BOOT = 5;
    static final int UNBLOCK = 6;
    static final int NEW_PERIOD = 7;
    static final int APPLY = 8;
    static final int SEND = 9;
    static final int WRITE = 10;

    /** @param lostBefore the losses of the processor that have not delayed the event */
    private record Waiting(int kind, long argument, Object payload, long since, long lostBefore) {}

    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final NodeTimers<?> timers;
    private final NodeProcessor processor;
    private final NodeSteps<?, ?> steps;
    private final NodeEvents<?> events;
    private final Queue<Waiting> waiting = new ArrayDeque<>(0);
    private final Life life;

    NodeInbox(
            Simulation simulation,
            SimNode<?, ?> node,
            Life life,
            NodeTimers<?> timers,
            NodeProcessor processor,
            NodeSteps<?, ?> steps) {
        this.simulation = simulation;
        this.node = node;
        this.life = life;
        this.timers = timers;
        this.processor = processor;
        this.steps = steps;
        this.events = node.events();
    }

    boolean isPaused() {
        return !life.runs() && node.isUp();
    }

    /**
     * Handles an event now, or lets it wait.
     *
     * @param lost by how much a lack of processor time has delayed it
     */
    void handle(int kind, long argument, Object payload, long lost) {
        if (kind == UNBLOCK || kind == NEW_PERIOD) {
            endBlocking(kind, argument);
        } else if (mustWait(kind)) {
            postpone(kind, argument, payload, lost);
        } else {
            dispatch(kind, argument, payload, 0, lost);
        }
    }

    private void endBlocking(int kind, long argument) {
        switch (kind) {
            case UNBLOCK -> {
                if (processor.unblock(argument)) {
                    handleWaiting();
                }
            }
            case NEW_PERIOD -> {
                processor.beginPeriod();
                handleWaiting();
            }

            default -> throw new IllegalArgumentException("no blocking ends with an event of kind " + kind);
        }
    }

    /** Handles a message that arrives, or lets it wait. */
    void receive(int from, Object message) {
        if (mustWait(ARRIVAL)) {
            postpone(ARRIVAL, from, message, 0);
        } else {
            admit(from, message, 0, 0);
        }
    }

    private void postpone(int kind, long argument, Object payload, long lost) {
        long stamped = kind == TIMER ? timers.stamped(argument) : argument;
        waiting.add(new Waiting(kind, stamped, payload, simulation.now(), processor.lost() - lost));
    }

    private boolean mustWait(int kind) {
        // What follows a step belongs to it: a late reading of the clock would lengthen a lease.
        if (isPaused() || kind == FOLLOW) {
            return isPaused();
        } else if (kind != PROCESS && kind != SEND && kind != WRITE && kind != APPLY) {
            processor.checkQuota();
        }
        return processor.isBlocked();
    }

    void handleWaiting() {
        while (!waiting.isEmpty() && !mustWait(waiting.peek().kind()) && !processor.isBlocked()) {
            Waiting event = waiting.remove();
            long waited = simulation.now() - event.since();
            dispatch(event.kind(), event.argument(), event.payload(), waited, processor.lost() - event.lostBefore());
        }
    }

    /** Drops all that waits, because the node has gone down. */
    void clear() {

        for (Waiting event : waiting) {
            if (event.kind() == ARRIVAL || event.kind() == PROCESS) {
                events.dropped((int) event.argument(), event.payload());
            }
        }
        waiting.clear();
    }

    private void dispatch(int kind, long argument, Object payload, long waited, long lost) {
        switch (kind) {
            case TIMER -> timeout(argument);
            case PROCESS -> {
                if ((int) (argument >>> 32) == node.downs()) {
                    steps.process((int) argument, payload, steps.waits == null ? 0 : steps.waits.dequeue(), lost);
                } else {
                    events.dropped((int) argument, payload);
                }
            }
            case FOLLOW -> {
                if (argument == node.downs()) {
                    steps.follow(payload);
                }
            }
            case SEND -> {
                if (argument == node.downs()) {
                    steps.outbox.send(lost);
                }
            }
            case WRITE -> {
                if (argument == node.downs()) {
                    steps.outbox.write(lost);
                }
            }
            case APPLY -> {
                if (argument == node.downs()) {
                    steps.applies.finish();
                }
            }
            case ARRIVAL -> admit((int) argument, payload, waited, lost);
            case DURABLE -> steps.release(argument, lost);
            default -> throw new IllegalArgumentException("a node knows no event of kind " + kind);
        }
    }

    private void timeout(long argument) {
        int ordinal = (int) argument;
        if (timers.isStale(argument)) {
            return;
        }
        if (timers.holdBack(ordinal)) {
            events.timersMoved();
            return;
        }
        NodeThread thread = processor.thread();
        long mark = timers.takeMark(ordinal);
        long busy = processor.workLeft();
        if (thread != null && thread.isBehind(mark)) {
            thread.await(mark, TIMER, timers.stamped(argument));
        } else if (busy == 0 || !timers.postpone(ordinal, busy, processor.clock() + busy)) {
            steps.timeout(ordinal);
        }
    }

    /** Puts an arriving message into the processor's queue. */
    private void admit(int from, Object message, long waited, long lost) {
        if (!processor.admit(from, message, lost)) {
            steps.process(from, message, waited, lost);
        } else if (steps.waits != null) {
            steps.waits.queues(waited);
        }
    }
}
