package dev.example.kraft;

import dev.drydock.protocol.guest.Host;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * Replaces a thread that loops around a blocking queue. This queue returns at once and remembers the timeout. The
 * next turn of the loop is a task, which runs when the timeout ends or something is added.
 *
 * @param <E> what the queue holds
 */
class PollLoop<E> {
    /** A loop that never waits would stop simulated time, so this many turns without input take a millisecond. */
    private static final int SPINS = 5;

    private final Host host;
    private final Runnable turn;
    private final Queue<E> queue = new ArrayDeque<>();
    private Host.Scheduled next = () -> {};
    private boolean woken;
    private long waitMs;

    /** Creates a loop whose {@code turn} calls {@link #take} once. It starts at the first {@link #wakeup}. */
    PollLoop(Host host, Runnable turn) {
        this.host = host;
        this.turn = turn;
    }

    final Optional<E> take(long timeoutMs) {
        waitMs = timeoutMs;
        woken |= !queue.isEmpty();
        return Optional.ofNullable(queue.poll());
    }

    final void put(E element) {
        queue.add(element);
        wakeup();
    }

    /** Returns true if nothing waits to be taken. */
    public final boolean isEmpty() {
        return queue.isEmpty();
    }

    /** Ends the wait. */
    public final void wakeup() {
        woken = true;
        runIn(0);
    }

    private void run() {
        int spins = 0;
        do {
            woken = false;
            turn.run();
        } while (woken || (waitMs <= 0 && ++spins < SPINS));
        runIn(Math.max(1, waitMs));
    }

    private void runIn(long ms) {
        next.cancel();
        next = host.schedule(TimeUnit.MILLISECONDS.toNanos(ms), this::run);
    }
}
