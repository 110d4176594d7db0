package dev.drydock.cli.terminal;

import java.time.Duration;
import java.util.Optional;

/**
 * Estimates when a falling count reaches 0. It goes by the more recent half to three quarters of the time, because the
 * first trials of a process are several times slower than the later ones.
 */
final class Countdown {
    private Moment older;
    private Moment newer;
    private Moment first;
    private Moment last;

    private record Moment(long nanos, int left) {}

    /** Notes the count at a time; one that has risen starts a new estimate. */
    synchronized void note(long nanos, int left) {
        Moment now = new Moment(nanos, left);
        if (last == null || left > last.left()) {
            first = now;
            older = now;
            newer = now;
        } else if (nanos - first.nanos() >= 2 * (newer.nanos() - first.nanos()) && left <= newer.left() - 2) {
            older = newer;
            newer = now;
        }
        last = now;
    }

    /** Returns true if something is left. */
    synchronized boolean isRunning() {
        return last != null && last.left() > 0;
    }

    /** Returns the time that is left; empty while the start, which may include that of a cluster, would dominate it. */
    synchronized Optional<Duration> left() {
        return last == null || older.equals(first) || last.left() == older.left()
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(
                        (long) ((double) (last.nanos() - older.nanos()) / (older.left() - last.left()) * last.left())));
    }
}
