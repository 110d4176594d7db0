package dev.drydock.sim.node;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.Disk;

/**
 * The messages and the batch of writes that wait for a node's processor before they go to the network or the disk.
 *
 * <p>Their work joins the processor's queue. A busy node so handles all inputs that wait before it writes, and its batches grow
 * with the load.
 * An acknowledgement that costs less than a message goes first, and so does a sync that is too cheap to batch.
 * Otherwise a follower would answer a burst only at its end, while the leader idles.
 */
final class NodeOutbox {
    /** Batches save nothing if this many cost less than a message. */
    private static final int CHEAP_SYNCS = 10;

    private final Simulation simulation;
    private final NodeSteps<?, ?> steps;
    private final NodeProcessor processor;
    private final Disk disk;
    private final boolean chargesBatches;

    /** Each message with its receiver, and the waits of the step that sent it. */
    private final WaitQueue messages = new WaitQueue();

    private final WaitQueue origins = new WaitQueue();
    private int unsent;
    /** How many of them, from the oldest, have gone ahead of the queue. */
    private int ahead;

    /** Whether a batch is with the processor or the disk. */
    private boolean writing;

    /** When the last batch joined the processor's queue, when it went to the disk, and the lost time between these. */
    private long queuedAt;

    private long flushedAt;
    private long batchLost;

    NodeOutbox(Simulation simulation, NodeSteps<?, ?> steps, NodeProcessor processor, Disk disk) {
        this.simulation = simulation;
        this.steps = steps;
        this.processor = processor;
        this.disk = disk;
        this.chargesBatches = processor.costs.cpu().batchesTakeTime();
        if (chargesBatches) {
            disk.writeOnlyOnFlush();
        }
    }

    /** Queues a message or a reply. Returns false instead if it costs nothing and would overtake no other. */
    boolean add(int to, Object message, int bytes, int entries) {
        long nanos = processor.costs.ofSending(bytes, entries);
        if (nanos == 0 && unsent == 0) {
            return false;
        }
        unsent++;
        Wait entry = messages.add();
        entry.at = simulation.now();
        entry.from = to;
        entry.message = message;
        if (steps.waits != null) {
            origins.add().set(steps.waits);
        }
        if (entries == 0
                && !(message instanceof ClientReply)
                && ahead == unsent - 1
                && processor.mayGoFirst((double) nanos)) {
            ahead++;
            processor.enqueueFirst(nanos, NodeInbox.SEND);
        } else {
            processor.enqueue(nanos, NodeInbox.SEND);
        }
        return true;
    }

    /** Sends the oldest message, which a lack of processor time has delayed by this much. */
    void send(long lost) {
        ahead = Math.max(0, ahead - 1);
        unsent--;
        Wait entry = messages.remove();
        if (steps.waits != null) {
            steps.waits.continues(origins.remove(), entry.at, lost);
        }
        steps.world.sendQueued(entry.from, entry.message);
    }

    /** Begins the next batch, if records wait and none is under way. */
    void flush() {
        if (!chargesBatches) {
            disk.flush();
        } else if (!writing && disk.durable() < disk.appended()) {
            writing = true;
            queuedAt = simulation.now();
            long nanos = processor.costs.ofBatch();
            if (processor.mayGoFirst(CHEAP_SYNCS * (double) nanos)) {
                processor.enqueueFirst(nanos, NodeInbox.WRITE);
            } else {
                processor.enqueue(nanos, NodeInbox.WRITE);
            }
        }
    }

    /** Hands the batch to the disk, with all that was appended while it waited. */
    void write(long lost) {
        flushedAt = simulation.now();
        batchLost = lost;
        disk.flush();
    }

    /** Counts the part of a wait for the last batch in which the disk did not have it yet as a wait for the processor. */
    void reassign(Wait wait) {
        long nanos = Math.max(0, Math.min(wait.disk - (simulation.now() - flushedAt), flushedAt - queuedAt));
        wait.disk -= nanos;
        wait.diskLost = Math.min(wait.diskLost, wait.disk);
        wait.processor += nanos;
        wait.processorLost += Math.min(batchLost, nanos);
    }

    /** Goes on after a batch has become durable. */
    void written() {
        writing = false;
        flush();
    }

    /** Drops everything, because the node has gone down. */
    void clear() {
        for (; unsent > 0; unsent--) {
            Wait entry = messages.remove();
            steps.world.dropQueued(entry.from, entry.message);
        }
        origins.clear();
        ahead = 0;
        writing = false;
    }
}
