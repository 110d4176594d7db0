package dev.drydock.sim.network;

import dev.drydock.record.MessageLoss;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;

/**
 * The network card of a node. At every moment, the links that have something to send share its bandwidth equally, and
 * each sends its messages in order. The work for a message grows with the number of busy links, not with their queues.
 */
final class Card extends Entity {

    /** A message in a queue; it is used again once it has left. */
    private static final class Unsent {
        private Object message;
        private int size;
        private long delayNanos;
        private Unsent next;
    }

    /** What waits for one link. */
    static final class Queue {
        private Unsent first;
        private Unsent last;

        /** The time that the rest of the first message would take with the whole card. */
        private long firstNanos;

        private long laterBytes;
    }

    private final Simulation simulation;
    private final Network network;
    private final long bitsPerSecond;
    private final SimTimer timer;
    private final Link[] busy;
    private int busyCount;
    private Unsent unused;

    /** The card's time until then has been divided among the links. */
    private long sharedUntil;

    private long busyNanos;
    long sentBytes;

    /** The longest time that a message would have taken with the whole card. */
    long longestNanos;

    Card(Simulation simulation, Network network, long bitsPerSecond, int links) {
        super(simulation);
        this.simulation = simulation;
        this.network = network;
        this.bitsPerSecond = bitsPerSecond;
        this.timer = simulation.timer(this, 0, 0);
        this.busy = new Link[links];
    }

    /** Queues a message, which goes to {@link Network#leave} with its last bit. */
    void send(Link link, int size, Object message, long delayNanos) {
        Unsent added = unused == null ? new Unsent() : unused;
        unused = added.next;
        added.next = null;
        added.message = message;
        added.size = size;
        added.delayNanos = delayNanos;
        if (link.unsent == null) {
            link.unsent = new Queue();
        }
        Queue queue = link.unsent;
        queue.laterBytes += size;
        if (queue.first == null) {
            share();
            busy[busyCount++] = link;
            begin(queue, added);
            setTimer();
        } else {
            queue.last.next = added;
        }
        queue.last = added;
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        share();
        int kept = 0;
        for (int i = 0; i < busyCount; i++) {
            Link link = busy[i];
            if (link.unsent.firstNanos <= 0) {
                Unsent done = link.unsent.first;
                begin(link.unsent, done.next);
                sentBytes += done.size;
                network.leave(link, done.size, done.message, done.delayNanos);
                done.message = null;
                done.next = unused;
                unused = done;
            }
            if (link.unsent.first != null) {
                busy[kept++] = link;
            }
        }
        busyCount = kept;
        setTimer();
    }

    /** Loses all that has not left. */
    void clear() {
        share();
        for (int i = 0; i < busyCount; i++) {
            for (Unsent each = busy[i].unsent.first; each != null; each = each.next) {
                network.report(busy[i], each.message, MessageLoss.SENDER_DOWN);
            }
            busy[i].unsent = null;
        }
        busyNanos = busyNanos();
        busyCount = 0;
        timer.cancel();
    }

    long busyNanos() {
        return busyNanos + (busyCount == 0 ? 0 : simulation.now() - sharedUntil);
    }

    /** Returns the time until the queue of a link is empty if nothing more is sent; for null, until all are. */
    long backlog(Link link) {
        double own = link == null ? Double.MAX_VALUE : work(link.unsent);
        double nanos = 0;
        for (int i = 0; i < busyCount; i++) {
            nanos += Math.min(own, work(busy[i].unsent));
        }
        return Math.max(0, (long) nanos - (simulation.now() - sharedUntil));
    }

    private double work(Queue queue) {
        return queue == null || queue.first == null ? 0 : queue.firstNanos + queue.laterBytes * 8e9 / bitsPerSecond;
    }

    private void begin(Queue queue, Unsent next) {
        queue.first = next;
        if (next != null) {
            queue.laterBytes -= next.size;
            // Rounded up, so that the card never exceeds its bandwidth.
            queue.firstNanos = Math.max(1, (long) Math.ceil(next.size * 8e9 / bitsPerSecond));
            longestNanos = Math.max(longestNanos, queue.firstNanos);
        }
    }

    /** Divides the time that has passed; nanoseconds that do not divide evenly are kept for the next call. */
    private void share() {
        if (busyCount == 0) {
            sharedUntil = simulation.now();
            return;
        }
        long each = (simulation.now() - sharedUntil) / busyCount;
        for (int i = 0; i < busyCount; i++) {
            busy[i].unsent.firstNanos -= each;
        }
        sharedUntil += each * busyCount;
        busyNanos += each * busyCount;
    }

    private void setTimer() {
        if (busyCount > 0) {
            long least = Long.MAX_VALUE / 2 / busyCount;
            for (int i = 0; i < busyCount; i++) {
                least = Math.min(least, busy[i].unsent.firstNanos);
            }
            timer.arm(Math.max(0, sharedUntil - simulation.now() + least * busyCount));
        }
    }
}
