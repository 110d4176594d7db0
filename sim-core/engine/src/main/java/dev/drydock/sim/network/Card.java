package dev.drydock.sim.network;

import dev.drydock.record.MessageLoss;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import java.util.Arrays;

/**
 * The network card of a node or a {@link Port}. At every moment, the {@linkplain Link#trunk trunks} that have something to send share
 * its bandwidth equally, and each sends its messages in order. The work for a message grows with the number of busy trunks, not
 * with their queues or the number of nodes.
 */
final class Card extends Entity {

    /** A message in a queue; it is used again once it has left. */
    static final class Unsent {
        /** Null if its sender has gone down. */
        private Object message;

        private Bandwidth sender;
        private Link link;
        private Unsent nextOfLink;
        private int size;
        private Unsent next;
    }

    /** What waits for one trunk. */
    static final class Queue {
        private Unsent first;
        private Unsent last;

        /** The time that the rest of the first message would take with the whole card. */
        private long firstNanos;

        private long laterBytes;
    }

    private final Simulation simulation;
    private final long bitsPerSecond;
    private final SimTimer timer;
    private Queue[] busy;
    private int busyCount;
    private Unsent unused;

    /** The card's time until then has been divided among the links. */
    private long sharedUntil;

    private long busyNanos;

    /** The longest time that a message would have taken with the whole card. */
    long longestNanos;

    Card(Simulation simulation, long bitsPerSecond, int links) {
        super(simulation);
        this.simulation = simulation;
        this.bitsPerSecond = bitsPerSecond;
        this.timer = simulation.timer(this, 0, 0);
        this.busy = new Queue[links];
    }

    /** Queues a message, which goes to {@link Bandwidth#left} with its last bit. */
    void send(Bandwidth sender, Link link, int size, Object message) {
        Unsent added = unused == null ? new Unsent() : unused;
        unused = added.next;
        added.next = null;
        added.message = message;
        added.size = size;

        added.sender = sender;
        added.link = link;
        added.nextOfLink = null;
        if (link.firstUnsent == null) {
            link.firstUnsent = added;
        } else {
            link.lastUnsent.nextOfLink = added;
        }
        link.lastUnsent = added;
        if (link.trunk.unsent == null) {
            link.trunk.unsent = new Queue();
        }
        Queue queue = link.trunk.unsent;
        queue.laterBytes += size;
        if (queue.first == null) {
            share();
            if (busyCount == busy.length) {
                busy = Arrays.copyOf(busy, 2 * busyCount);
            }
            busy[busyCount++] = queue;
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
            Queue queue = busy[i];
            if (queue.firstNanos <= 0) {
                Unsent done = queue.first;
                begin(queue, done.next);
                done.link.firstUnsent = done.nextOfLink;
                done.sender.left(done.link, done.size, done.message);
                done.message = null;
                done.next = unused;
                unused = done;
            }
            if (queue.first != null) {
                busy[kept++] = queue;
            }
        }
        busyCount = kept;
        setTimer();
    }

    /** Loses all that has not left for these links of a network, of which some may be null. */
    @SuppressWarnings("ReferenceEquality") // Queues have no other equality.
    void clear(Network network, Link[] links) {
        share();
        int kept = 0;
        for (int i = 0; i < busyCount; i++) {
            for (Link link : links) {
                if (link != null && link.trunk.unsent == busy[i]) {
                    drop(network, link);
                }
            }
            if (busy[i].first != null) {
                busy[kept++] = busy[i];
            }
        }
        if (kept == 0) {
            busyNanos = busyNanos();
            timer.cancel();
        }
        busyCount = kept;
        setTimer();
    }

    /** Empties the messages of a link, which stay in the queue until it reaches them. */
    @SuppressWarnings("ReferenceEquality") // Entries have no other equality.
    private void drop(Network network, Link link) {
        Queue queue = link.trunk.unsent;
        for (Unsent each = link.firstUnsent; each != null; each = each.nextOfLink) {
            network.report(link, each.message, MessageLoss.SENDER_DOWN);
            each.message = null;
            queue.laterBytes -= each == queue.first ? 0 : each.size;
        }
        link.firstUnsent = null;
        if (queue.first != null && queue.first.message == null) {
            begin(queue, queue.first.next);
        }
    }

    long busyNanos() {
        return busyNanos + (busyCount == 0 ? 0 : simulation.now() - sharedUntil);
    }

    /** Returns the time until the queue of a link is empty if nothing more is sent; for null, until all are. */
    long backlog(Link link) {
        double own = link == null ? Double.MAX_VALUE : work(link.trunk.unsent);
        double nanos = 0;
        for (int i = 0; i < busyCount; i++) {
            double other = work(busy[i]);
            nanos += other < own ? other : own;
        }
        return Math.max(0, (long) nanos - (simulation.now() - sharedUntil));
    }

    private double work(Queue queue) {
        if (queue == null || queue.first == null) {
            return 0;
        }
        return queue.firstNanos + (queue.laterBytes == 0 ? 0 : queue.laterBytes * 8e9 / bitsPerSecond);
    }

    private void begin(Queue queue, Unsent from) {
        Unsent next = from;
        while (next != null && next.message == null) {
            next = next.next;
        }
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
        long passed = simulation.now() - sharedUntil;
        if (busyCount == 0) {
            sharedUntil += passed;
        } else if (passed > 0) {
            // Dividing 32 bits is several times as fast.
            spend(passed <= Integer.MAX_VALUE ? (int) passed / busyCount : passed / busyCount);
        }
    }

    private void spend(long each) {
        for (int i = 0; i < busyCount; i++) {
            busy[i].firstNanos -= each;
        }
        sharedUntil += each * busyCount;
        busyNanos += each * busyCount;
    }

    private void setTimer() {
        if (busyCount > 0) {
            timer.arm(Math.max(0, sharedUntil - simulation.now() + shortest() * busyCount));
        }
    }

    /** Returns the least time that a first message needs with the whole card, capped so that sharing it cannot overflow. */
    private long shortest() {
        long least = busy[0].firstNanos;
        for (int i = 1; i < busyCount; i++) {
            least = Math.min(least, busy[i].firstNanos);
        }
        return least <= Integer.MAX_VALUE ? least : Math.min(least, Long.MAX_VALUE / 2 / busyCount);
    }
}
