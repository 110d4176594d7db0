package dev.drydock.sim.node;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Queue;

/**
 * The committed entries that a node has yet to apply, and the replies that wait for them.
 *
 * <p>Applying shares the core with the node's other work, as a second thread would. Each turn joins the processor's queue with one entry, or
 * with as much work as is ahead of it. So a long backlog holds up neither acknowledgements nor heartbeats, and messages cannot starve it.
 */
final class ApplyQueue {
    private static final long NO_ENTRY = -1;

    private record Entry(long index, ClientRequest request, long nanos) {}

    /** @param after the number of entries that must be done first */
    private record Held(ClientReply reply, long after, long since, long idealAt, Wait origin) {}

    private final Simulation simulation;
    private final NodeSteps<?, ?> steps;
    private final NodeProcessor processor;

    private final Queue<Entry> waiting = new ArrayDeque<>(0);
    private final Queue<Entry> inTurn = new ArrayDeque<>(0);
    private final Queue<Held> replies = new ArrayDeque<>(0);

    /** What the last crash interrupted, until the node has booted. */
    private final Queue<Entry> interrupted = new ArrayDeque<>(0);

    private long added;
    private long done;
    private long waitingNanos;
    /** When all entries would be done on a core of their own. */
    private long idealAt;

    ApplyQueue(Simulation simulation, NodeSteps<?, ?> steps, NodeProcessor processor) {
        this.simulation = simulation;
        this.steps = steps;
        this.processor = processor;
    }

    void add(long index, ClientRequest request, long nanos) {
        added++;
        waiting.add(new Entry(index, request, nanos));
        waitingNanos = Math.min(waitingNanos + nanos, Distribution.LONGEST);
        idealAt = simulation.now() + Math.min(ownBacklog() + processor.durationOf(nanos), Distribution.LONGEST);
    }

    /** Keeps a reply until the state machine has done its work so far. Returns false instead if it has none. */
    boolean holds(ClientReply reply) {
        if (added == done && processor.blockedFor() > 0) {
            add(NO_ENTRY, null, 0);
            beginTurn();
        }
        if (added == done) {
            return false;
        }
        Wait origin = new Wait();
        if (steps.waits != null) {
            origin.set(steps.waits);
        }
        replies.add(new Held(reply, added, simulation.now(), idealAt, origin));
        return true;
    }

    /** Queues the next turn, unless one is under way. */
    void beginTurn() {
        if (waiting.isEmpty() || !inTurn.isEmpty()) {
            return;
        }
        long ahead = processor.workLeft();
        do {
            Entry entry = waiting.remove();
            waitingNanos = Math.max(0, waitingNanos - entry.nanos());
            inTurn.add(entry);
            processor.enqueue(entry.nanos(), NodeInbox.APPLY);
        } while (!waiting.isEmpty() && processor.workLeft() - ahead < ahead);
    }

    /** Ends the oldest entry, and sends the replies that waited for it. */
    void finish() {
        Entry entry = inTurn.remove();
        done++;
        if (entry.index() != NO_ENTRY) {
            steps.world.applied(entry.index(), entry.request());
        }
        while (!replies.isEmpty() && replies.peek().after() <= done) {
            Held held = replies.remove();
            if (steps.waits != null) {
                long lost = processor.isHosted() ? processor.thread().lost.since(held.idealAt()) : 0;
                steps.waits.continues(held.origin(), held.since(), lost);
            }
            steps.world.replyNow(held.reply());
        }
        idealAt = added == done ? 0 : idealAt;
        beginTurn();
    }

    /** Returns the processor time for the entries that have not had their turn, as far as a lack of cores does not explain them. */
    long backlog() {
        return Math.min(processor.durationOf(waitingNanos), processor.isHosted() ? ownBacklog() : Long.MAX_VALUE);
    }

    /** Returns how long the rest would take if the node had always had a core of its own. */
    private long ownBacklog() {
        return Math.max(0, idealAt - simulation.now());
    }

    int heldReplies() {
        return replies.size();
    }

    /** Skips the work that waits, because the snapshot of another node replaces it. */
    void skipAll() {
        int count = waiting.size();
        waiting.clear();
        waiting.addAll(Collections.nCopies(count, new Entry(NO_ENTRY, null, 0)));
        waitingNanos = 0;
        idealAt = 0;
    }

    /** Queues the interrupted entries up to the index of the node's own snapshot, which was taken before their work was done. */
    void resumeUpTo(long index) {
        for (Entry entry : interrupted) {
            if (entry.index() <= index) {
                add(entry.index(), entry.request(), entry.nanos());
            }
        }
        interrupted.clear();
    }

    void booted() {
        interrupted.clear();
    }

    /** Drops everything, because the node has gone down. */
    void clear() {
        interrupted.addAll(inTurn);
        interrupted.addAll(waiting);
        waiting.clear();
        inTurn.clear();
        replies.clear();
        done = added;
        waitingNanos = 0;
        idealAt = 0;
    }
}
