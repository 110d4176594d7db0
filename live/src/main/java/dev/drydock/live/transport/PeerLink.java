package dev.drydock.live.transport;

import dev.drydock.engine.node.ReliableLink;
import dev.drydock.live.process.Timings;
import dev.drydock.live.transport.Transport.Impairment;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends a node's messages to one peer: applies the planned loss and delay, and writes each message when it is due. */
final class PeerLink implements AutoCloseable {
    private static final long KEEP_ALIVE_NANOS = 500_000_000;
    private static final long HELD_NANOS = 100_000_000;

    private final Shaper shaper;
    private final MessageCounts traffic;
    private final Dialer dialer;
    private final DelayQueue queue = new DelayQueue();
    private final Resending resending = new Resending();
    private final Timings wanted;
    private final Timings added;
    private final Thread writing;
    private final Thread dialing;
    private long sequence;
    private boolean connectedBefore;
    private volatile Impairment impairment = Impairment.NONE;
    private volatile boolean cut;
    private volatile boolean closed;
    private volatile OutgoingConnection current;

    /**
     * Creates a link that is not started.
     *
     * @param name such as {@code n1->n2}
     */
    PeerLink(String name, Shaper shaper, Dialer dialer, MessageCounts traffic) {
        this.shaper = shaper;
        this.dialer = dialer;
        this.traffic = traffic;
        this.wanted = new Timings(Kind.DELAY_WANTED, name);
        this.added = new Timings(Kind.DELAY_ADDED, name);
        this.writing = Thread.ofPlatform().daemon().name(name).unstarted(this::write);
        this.dialing = Thread.ofVirtual().name("dial " + name).unstarted(() -> this.dialer.keep(this::connected));
    }

    void start() {
        writing.start();
        dialing.start();
    }

    /** Accepts a message without blocking. */
    synchronized void send(Class<?> type, byte[] bytes) {
        long now = System.nanoTime();
        traffic.handedOver(type, bytes.length);
        long left = shaper.leaves(now, bytes.length);
        if (!cut && shaper.isConnection()) {
            resending.send(new DelayedMessage(type, bytes, now, left, 0), left - resending.start);
            return;
        }
        if (cut || shaper.isLost(impairment)) {
            traffic.lost(type);
            return;
        }
        keep(type, bytes, now, shaper.due(left, impairment));
        if (shaper.isDuplicated(impairment)) {
            traffic.duplicated(type);
            keep(type, bytes, now, shaper.due(left, impairment));
        }
    }

    private void keep(Class<?> type, byte[] bytes, long now, long due) {
        if (queue.add(new DelayedMessage(type, bytes, now, due, sequence++))) {
            wanted.add(due - now);
        } else {
            traffic.overflowed(type);
        }
    }

    /** Sends again what the planned loss has dropped. Guarded by the link's lock. */
    private final class Resending extends ReliableLink<DelayedMessage> {
        private final long start = System.nanoTime();

        @Override
        protected long transmit() {
            long now = System.nanoTime();
            return shaper.isLost(impairment) ? LOST : shaper.due(now, impairment) - now;
        }

        @Override
        protected long roundTrip() {
            return shaper.roundTrip(impairment);
        }

        @Override
        protected void wakeAt(long time) {
            CompletableFuture.delayedExecutor(start + time - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .execute(PeerLink.this::resendDue);
        }

        @Override
        protected void deliver(DelayedMessage message, long arrival, long delay) {
            keep(message.type(), message.bytes(), message.handedOverNanos(), start + arrival);
        }

        @Override
        protected void giveUp(DelayedMessage message) {
            traffic.lost(message.type());
        }
    }

    private synchronized void resendDue() {
        resending.resend(System.nanoTime() - resending.start);
    }

    private synchronized void loseHeld() {
        resending.reset(resending::giveUp);
    }

    void cut(boolean nowCut) {
        cut = nowCut;
        if (nowCut) {
            loseHeld();
        }
    }

    void impair(Impairment now) {
        impairment = now;
    }

    /** Sets whether messages are written at once, for the peer to hold until they are due. */
    void writeEarly(boolean early) {
        queue.takeEarly(early);
    }

    /** Returns true if no message waits for a peer that is connected. */
    boolean hasWrittenAll() {
        return !isConnected() || queue.isDrained();
    }

    boolean isConnected() {
        return current != null;
    }

    void forget() {
        wanted.forget();
        added.forget();
    }

    List<Sampled> measured() {
        return List.of(wanted.sampled(), added.sampled());
    }

    private void connected(OutgoingConnection outgoing) {
        current = outgoing;
        if (outgoing != null) {
            if (connectedBefore) {
                traffic.reconnected();
            }
            connectedBefore = true;
            LockSupport.unpark(writing);
        } else {
            loseHeld();
        }
        if (closed && outgoing != null) {
            outgoing.abort();
        }
    }

    private void write() {
        List<DelayedMessage> batch = new ArrayList<>();
        while (!closed) {
            batch.clear();
            queue.take(batch, KEEP_ALIVE_NANOS);
            if (cut) {
                lose(batch);
            }
            OutgoingConnection outgoing =
                    batch.isEmpty() ? current : awaitConnection(batch.get(0).dueNanos() + HELD_NANOS);
            if (outgoing == null) {
                lose(batch);
            } else {
                write(batch, outgoing);
            }
        }
    }

    private void write(List<DelayedMessage> batch, OutgoingConnection outgoing) {
        try {
            outgoing.write(batch, added, traffic);
        } catch (IOException e) {
            lose(batch);
            outgoing.abort();
        }
    }

    /** Waits a short time for a connection. If there is none, the messages are lost, as on a real network. */
    private OutgoingConnection awaitConnection(long untilNanos) {
        long left = untilNanos - System.nanoTime();
        while (current == null && left > 0 && !closed) {
            LockSupport.parkNanos(this, left);
            left = untilNanos - System.nanoTime();
        }
        return current;
    }

    private void lose(List<DelayedMessage> batch) {
        batch.forEach(message -> traffic.lost(message.type()));
        batch.clear();
    }

    @Override
    public void close() {
        closed = true;
        loseHeld();
        dialing.interrupt();
        OutgoingConnection outgoing = current;
        if (outgoing != null) {
            outgoing.abort();
        }
        writing.interrupt();
    }
}
