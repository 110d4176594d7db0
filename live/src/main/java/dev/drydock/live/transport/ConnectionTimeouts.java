package dev.drydock.live.transport;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Closes connections that time out. It counts its own ticks instead of reading a clock, so that a process that was
 * paused does not mistake the pause for silence of its peers.
 */
final class ConnectionTimeouts implements AutoCloseable {
    static final long TICK_MILLIS = 50;

    final TimeLimits limits;

    private final Set<Timed> watched = ConcurrentHashMap.newKeySet();
    private final Thread thread = Thread.ofVirtual().name("watch").unstarted(this::run);

    /** A connection with a timeout. */
    static final class Timed {
        private final Runnable end;
        private volatile int left;

        private Timed(int ticks, Runnable end) {
            this.left = ticks;
            this.end = end;
        }

        /** Restarts the timeout. */
        void extend(long millis) {
            left = ticks(millis);
        }
    }

    ConnectionTimeouts(TimeLimits limits) {
        this.limits = limits;
    }

    void start() {
        thread.start();
    }

    /** Ends a connection after this time unless it is extended or forgotten before. */
    Timed add(long millis, Runnable end) {
        Timed timed = new Timed(ticks(millis), end);
        watched.add(timed);
        return timed;
    }

    void forget(Timed timed) {
        watched.remove(timed);
    }

    @Override
    public void close() {
        thread.interrupt();
    }

    private static int ticks(long millis) {
        return (int) (millis / TICK_MILLIS) + 1;
    }

    private void run() {
        try {
            while (true) {
                Thread.sleep(TICK_MILLIS);
                watched.forEach(this::tick);
            }
        } catch (InterruptedException e) {
            watched.clear();
        }
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // an extension that is overwritten comes again with the next bytes
    private void tick(Timed timed) {
        if (--timed.left <= 0) {
            watched.remove(timed);
            timed.end.run();
        }
    }
}
