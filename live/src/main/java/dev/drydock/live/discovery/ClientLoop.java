package dev.drydock.live.discovery;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The thread of a registry's client. It takes a step, waits, and takes the next, so steps may block. */
final class ClientLoop {
    /** The pause that only {@link #wake} ends. */
    static final long UNTIL_WOKEN = Long.MAX_VALUE;

    private final Semaphore woken = new Semaphore(0);
    private volatile boolean closed;

    /** Starts the thread. Each step returns the pause before the next, in nanoseconds. */
    void start(LongSupplier step) {
        Thread.ofPlatform().daemon().name("registry").start(() -> {
            try {
                while (!closed) {
                    var unused = woken.tryAcquire(step.getAsLong(), TimeUnit.NANOSECONDS);
                    woken.drainPermits();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Ends the current pause, or else the next. For any thread. */
    void wake() {
        woken.release();
    }

    /** Lets the thread end after its current step. */
    void close() {
        closed = true;
        wake();
    }
}
