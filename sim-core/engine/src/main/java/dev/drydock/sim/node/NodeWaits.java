package dev.drydock.sim.node;

import dev.drydock.record.course.OperationCause;
import dev.drydock.sim.Simulation;

/**
 * How long the work that a node does now has waited for its processor and its disk. It remembers the same of the last
 * messages that the node sent, so that the wait for an answer can be followed to the node that held it up.
 */
public final class NodeWaits extends Wait {
    private static final long NONE = -1;

    final RequestObserver observer;

    private final Simulation simulation;
    private final SimNode<?, ?> node;
    private final NodeProcessor cpu;
    /** Null if the state machine takes no time. */
    private final ApplyQueue applies;

    /** When the first message in the processor's queue arrived, and how many it has. */
    private long firstQueuedAt;

    private int queuedMessages;

    /** The messages behind the first. */
    private final WaitQueue queued = new WaitQueue();

    /** The steps whose writes are not durable. */
    private final WaitQueue writes = new WaitQueue();

    /**
     * The oldest such step if it had not waited before, which is the usual case: the number of its write, when that began, and
     * what the step handled. It is kept outside the queue, which is slower to reach.
     */
    private long plainWrite = NONE;

    private long plainAt;
    private int plainFrom;
    private Object plainMessage;

    /** The number of entries in {@link #writes}. */
    private int queuedWrites;

    /** Null until a message has waited. */
    private SentWaits sent;

    private long resumedAt;

    /** Since when a blocking disk holds back what the node sends. */
    private long heldSince = NONE;

    /** For how long it did so before; null if it never has. */
    private Delays holds;

    /** How long ago the message that the node handles now arrived. */
    private long sinceArrival;

    NodeWaits(
            Simulation simulation,
            SimNode<?, ?> node,
            NodeProcessor cpu,
            ApplyQueue applies,
            RequestObserver observer) {
        this.applies = applies;
        this.simulation = simulation;
        this.node = node;
        this.cpu = cpu;
        this.observer = observer;
    }

    /** Returns the time since the nodes started, which may have been before the trial. */
    public long now() {
        return simulation.now();
    }

    /** Returns the index of the node. */
    public int node() {
        return node.index();
    }

    /** Returns how long ago the message that the node handles now arrived. */
    public long sinceArrival() {
        return sinceArrival;
    }

    /** Returns the time until the processor has done all work so far, if it always had a core of its own. */
    public long backlog() {
        return cpu.ownBacklog();
    }

    /** Returns the further time for the entries that it has yet to apply. Only replies wait for these. */
    public long unapplied() {
        return applies == null ? 0 : applies.backlog();
    }

    /** Returns by how much throttling or waiting for a core delays the node's work now, or has done within this time. */
    public long shortage(long withinNanos) {
        NodeThread thread = cpu.thread();
        if (!cpu.isHosted()) {
            return 0;
        }
        long present = Math.max(thread.overdue(), cpu.busyFor() - backlog());
        return Math.max(present, thread.shortages.longestSince(simulation.now() - withinNanos));
    }

    /** Returns how long the node's work waits now, or has done within this time, apart from any {@link #shortage}. */
    public long ownWait(long withinNanos) {
        NodeThread thread = cpu.thread();
        return !cpu.isHosted()
                ? backlog()
                : Math.max(thread.ownWaitOfOverdue(), thread.ownWaits.longestSince(simulation.now() - withinNanos));
    }

    /** Returns the time that the node has lost so far because it was throttled or waited for a core. */
    public long lost() {
        return cpu.lost();
    }

    /** Returns the share of the time last lost in its container that was due to throttling, and not to waiting for a core. */
    public double throttledShare() {
        return cpu.thread().lost.throttledShare();
    }

    /** Returns true if it shares a machine with the replicas of other shards. */
    public boolean sharesMachine() {
        return node.nodesOnMachine() > 1;
    }

    /** Returns the main reason for its {@link #shortage}. */
    public OperationCause lack() {
        return throttledShare() > 0.5 ? OperationCause.THROTTLED : OperationCause.CORES_SHARED;
    }

    /** Returns for how long the processor has been busy so far. */
    public long worked() {
        return cpu.worked();
    }

    /** Returns the time for which a snapshot still blocks the node. */
    public long blocked() {
        return cpu.blockedFor();
    }

    /** Returns about the longest that a backlog of the state machine has blocked the node within this time. */
    public long longestBlock(long withinNanos) {
        return cpu.longestBlock(withinNanos);
    }

    /** Returns for how long the oldest write that is not durable has waited; 0 while it waits for the processor. */
    public long unwritten() {
        if (!node.disk().isWriting() && cpu.costs != null) {
            return 0;
        } else if (plainWrite != NONE) {
            return simulation.now() - plainAt;
        }
        return queuedWrites == 0 ? 0 : simulation.now() - writes.first().at;
    }

    /** Returns for how long a blocking disk has held back what the node sends, now or within this time. */
    public long held(long withinNanos) {
        long present = heldSince == NONE ? 0 : simulation.now() - heldSince;
        return holds == null ? present : Math.max(present, holds.longestSince(simulation.now() - withinNanos));
    }

    /** Returns the mean time in which a write becomes durable now. */
    public long meanWrite() {
        return node.disk().meanNanos();
    }

    /** Returns the waits before the node sent a message; null if it had none, or did not send it within this time. */
    public Wait before(Object message, int to, long withinNanos) {
        return sent == null ? null : sent.before(message, to, withinNanos, simulation.now());
    }

    /** Notes that a message enters the processor's queue, this long after its arrival. */
    void queues(long waited) {
        if (queuedMessages++ == 0) {
            firstQueuedAt = simulation.now() - waited;
        } else {
            queued.add().at = simulation.now() - waited;
        }
    }

    /** Takes the first message from the processor's queue, and returns how long ago it arrived. */
    long dequeue() {
        long waited = simulation.now() - firstQueuedAt;
        if (--queuedMessages > 0) {
            firstQueuedAt = queued.remove().at;
        }
        return waited;
    }

    /**
     * Begins the work on a message that arrived this long ago.
     *
     * @param lost see {@link Wait#processorLost}
     */
    void handles(int from, Object message, long waited, long lost) {
        begins(from, message);
        sinceArrival = waited;
        arrived -= waited;
        if (waited > 0) {
            processor = Math.min(waited, simulation.now() - resumedAt);
            processorLost = Math.min(lost, processor);
        }
    }

    /** Continues earlier work, whose message has been in the processor's queue since this time. */
    void continues(Wait earlier, long since, long lost) {
        set(earlier);
        long waited = simulation.now() - Math.max(since, resumedAt);
        processor += waited;
        processorLost += Math.min(lost, waited);
    }

    /** Begins work that has not waited. */
    void begins(int from, Object message) {
        if (processor + disk > 0) {
            processor = 0;
            disk = 0;
            processorLost = 0;
            diskLost = 0;
        }
        arrived = simulation.now();
        this.from = from;
        this.message = message;
    }

    /** Notes that the current step waits for the write with this number. */
    void writes(long number) {
        if (plainWrite == NONE && queuedWrites == 0 && processor + disk == 0) {
            plainWrite = number;
            plainAt = simulation.now();
            plainFrom = from;
            plainMessage = message;
            return;
        }
        queuedWrites++;
        Wait wait = writes.add();
        wait.set(this);
        wait.at = simulation.now();
        wait.write = number;
    }

    /**
     * Continues the work of the oldest write up to this number and returns its number; -1 if there is none.
     *
     * @param lost see {@link Wait#diskLost}
     */
    long nextDurable(long durable, long lost) {
        long number = plainWrite;
        long began = plainAt;
        if (number != NONE && number <= durable) {
            plainWrite = NONE;
            begins(plainFrom, plainMessage);
            arrived = plainAt;
        } else if (queuedWrites > 0 && writes.first().write <= durable) {
            queuedWrites--;
            Wait wait = writes.remove();
            set(wait);
            number = wait.write;
            began = wait.at;
        } else {
            return NONE;
        }
        disk += Math.max(0, simulation.now() - Math.max(began, resumedAt));
        diskLost = Math.min(diskLost + lost, disk);
        return number;
    }

    /** Notes that a blocking disk holds back what the current step sends. */
    void holds() {
        heldSince = heldSince == NONE ? simulation.now() : heldSince;
    }

    /** Notes that a write has become durable. */
    void releases() {
        if (heldSince != NONE) {
            holds = holds == null ? new Delays() : holds;
            holds.add(simulation.now() - Math.max(heldSince, resumedAt), simulation.now());
            heldSince = NONE;
        }
    }

    /** Notes a message that has just been sent; see {@link Wait#unsent}. */
    void sends(Object message, int to, long leaving) {
        if (processor + disk + leaving > 0) {
            sent = sent == null ? new SentWaits(node.nodesOnMachine()) : sent;
            sent.add(message, to, this, leaving, simulation.now());
        }
    }

    void resumes() {
        resumedAt = simulation.now();
    }

    void goesDown() {
        heldSince = NONE;
        queued.clear();
        queuedMessages = 0;
        writes.clear();
        queuedWrites = 0;
        plainWrite = NONE;
    }
}
