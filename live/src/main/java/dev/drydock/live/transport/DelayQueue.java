package dev.drydock.live.transport;

import java.util.List;
import java.util.PriorityQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** The bounded queue of delayed messages to one peer. Any thread adds; one thread takes. */
final class DelayQueue {
    static final int MOST_MESSAGES = 1 << 16;
    static final long MOST_BYTES = 32L << 20;
    private static final int BATCH_BYTES = 1 << 16;

    private final ReentrantLock lock = new ReentrantLock();
    private final PriorityQueue<DelayedMessage> queue = new PriorityQueue<>();
    private final PreciseTimer timer = new PreciseTimer();
    private long bytes;
    private volatile Thread taker;
    private volatile boolean early;

    /** True while the taker is busy with the messages that it took last. */
    private boolean busy;

    /** Adds a message; returns false when the queue is full. */
    boolean add(DelayedMessage departure) {
        boolean isNext;
        lock.lock();
        try {
            boolean tooMany = queue.size() >= MOST_MESSAGES || bytes + departure.bytes().length > MOST_BYTES;
            if (tooMany && !queue.isEmpty()) {
                return false;
            }
            queue.add(departure);
            bytes += departure.bytes().length;
            isNext = queue.peek().sequence() == departure.sequence();
        } finally {
            lock.unlock();
        }
        if (isNext) {
            LockSupport.unpark(taker);
        }
        return true;
    }

    /** Sets whether messages are taken at once, although they are not due. */
    void takeEarly(boolean isEarly) {
        early = isEarly;
        LockSupport.unpark(taker);
    }

    /** Returns true if no message waits, and the taker has come back for more. */
    boolean isDrained() {
        lock.lock();
        try {
            return queue.isEmpty() && !busy;
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until the next message is due, and moves it, with others that are due by then, up to a limit of bytes.
     * Moves nothing if no message is due within this time.
     */
    void take(List<DelayedMessage> into, long patienceNanos) {
        taker = Thread.currentThread();
        long end = System.nanoTime() + patienceNanos;
        while (true) {
            long next = moveDue(into, end);
            if (!into.isEmpty()
                    || end - System.nanoTime() <= 0
                    || Thread.currentThread().isInterrupted()) {
                return;
            }
            timer.await(next);
        }
    }

    /** Moves the messages that are due. Returns when the next one is, at the latest {@code end}. */
    private long moveDue(List<DelayedMessage> into, long end) {
        lock.lock();
        try {
            long now = System.nanoTime();
            int moved = 0;
            while (!queue.isEmpty() && (early || queue.peek().isDue(now)) && moved < BATCH_BYTES) {
                DelayedMessage due = queue.poll();
                bytes -= due.bytes().length;
                moved += due.bytes().length;
                into.add(due);
            }
            busy = !into.isEmpty();
            return queue.isEmpty() || queue.peek().dueNanos() - end > 0
                    ? end
                    : queue.peek().dueNanos();
        } finally {
            lock.unlock();
        }
    }
}
