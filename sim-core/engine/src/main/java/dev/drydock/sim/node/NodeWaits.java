package dev.drydock.sim.node;

import dev.drydock.protocol.ClientRequest;
import dev.drydock.sim.Simulation;
import java.util.ArrayDeque;

/**
 * How long the work that a node does now has waited for its processor and its disk. It remembers the same of the last
 * messages that the node sent, so that the wait for an answer can be followed to the node that held it up.
 */
public final class NodeWaits {
    private static final int KEPT = 512;

    /** The waits on the way from the arrival of a message to one of its effects. */
    public static final class Wait {
        private long at;
        private long write;
        private long processor;
        private long disk;
        private int from;
        private Object message;

        /** Returns the time in the processor's queue and in the processor. */
        public long processor() {
            return processor;
        }

        /** Returns the time until a write was durable. */
        public long disk() {
            return disk;
        }

        /** Returns the endpoint that sent the message; -1 if the work began with a timer. */
        public int from() {
            return from;
        }

        /** Returns the message. */
        public Object message() {
            return message;
        }

        /** Copies another wait. */
        public void set(Wait other) {
            processor = other.processor;
            disk = other.disk;
            from = other.from;
            message = other.message;
        }
    }

    final RequestObserver observer;

    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final NodeProcessor processor;
    private final Wait current = new Wait();

    /** The messages that have arrived and are not handled, and the steps whose writes are not durable. */
    private final ArrayDeque<Wait> arrivals = new ArrayDeque<>();

    private final ArrayDeque<Wait> writes = new ArrayDeque<>();
    private final ArrayDeque<Wait> unused = new ArrayDeque<>();
    private final Wait[] sent = new Wait[KEPT];
    private int sends;
    private long resumedAt;

    /** When the last message arrived; -1 if it has been handled. */
    private long newest = -1;

    NodeWaits(Simulation simulation, SimNode<?, ?> node, NodeProcessor processor, RequestObserver observer) {
        this.simulation = simulation;
        this.node = node;
        this.processor = processor;
        this.observer = observer;
    }

    /** Returns the index of the node. */
    public int node() {
        return node.index();
    }

    /** Returns the waits of the work that the node does now. The object is reused. */
    public Wait current() {
        return current;
    }

    /** Returns how long ago the message that the node handles now arrived. */
    public long sinceArrival() {
        return simulation.now() - current.at;
    }

    /** Returns the time until the processor has done all work so far. */
    public long backlog() {
        return processor.busyFor();
    }

    /** Returns for how long the processor has been busy so far. */
    public long worked() {
        return processor.worked();
    }

    /** Returns the time until the state machine has done its work, for which replies wait. */
    public long blocked() {
        return processor.blockedFor();
    }

    /** Returns for how long the oldest write that is not durable has waited. */
    public long unwritten() {
        return writes.isEmpty() ? 0 : simulation.now() - writes.getFirst().at;
    }

    /** Returns the mean time in which a write becomes durable now. */
    public long meanWrite() {
        return node.disk().meanNanos();
    }

    /** Returns the waits before the node sent a message; null if it had none, or if that was too long ago. */
    public Wait before(Object message) {
        for (int back = 1; back <= KEPT; back++) {
            Wait wait = sent[(sends - back) & (KEPT - 1)];
            if (wait == null || isSame(wait.message, message)) {
                return wait;
            }
        }
        return null;
    }

    @SuppressWarnings("ReferenceEquality") // Equal messages may have been sent at different times.
    private static boolean isSame(Object one, Object other) {
        return one == other;
    }

    /** Notes the arrival of a message. Most are handled at once, so the newest one stays outside the queue. */
    void arrives() {
        if (newest >= 0) {
            arrivals.addLast(fresh());
            arrivals.getLast().at = newest;
        }
        newest = simulation.now();
    }

    /** Begins the work on the message that arrived first. */
    void handles(int from, Object message) {
        long at = newest;
        if (arrivals.isEmpty()) {
            newest = -1;
        } else {
            at = arrivals.getFirst().at;
            unused.addLast(arrivals.removeFirst());
        }
        begins(from, message);
        current.at = at;
        current.processor = simulation.now() - Math.max(at, resumedAt);
        if (message instanceof ClientRequest request) {
            observer.handled(request.id(), this);
        }
    }

    /** Begins work that has not waited. */
    void begins(int from, Object message) {
        current.processor = 0;
        current.disk = 0;
        current.from = from;
        current.message = message;
    }

    /** Notes that the current step waits for the write with this number. */
    void writes(long number) {
        Wait wait = fresh();
        wait.set(current);
        wait.write = number;
        writes.addLast(wait);
    }

    /** Continues the work of the oldest write up to this number and returns its number; -1 if there is none. */
    long nextDurable(long durable) {
        if (writes.isEmpty() || writes.getFirst().write > durable) {
            return -1;
        }
        Wait wait = writes.removeFirst();
        unused.addLast(wait);
        current.set(wait);
        current.disk += Math.max(0, simulation.now() - Math.max(wait.at, resumedAt));
        return wait.write;
    }

    void sends(Object message) {
        if (current.processor + current.disk > 0) {
            int slot = sends++ & (KEPT - 1);
            sent[slot] = sent[slot] == null ? new Wait() : sent[slot];
            sent[slot].set(current);
            sent[slot].message = message;
        }
    }

    void resumes() {
        resumedAt = simulation.now();
    }

    void goesDown() {
        newest = -1;
        arrivals.clear();
        writes.clear();
    }

    private Wait fresh() {
        Wait wait = unused.isEmpty() ? new Wait() : unused.removeLast();
        wait.at = simulation.now();
        return wait;
    }
}
