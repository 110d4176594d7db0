package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Track;
import java.util.ArrayList;
import java.util.List;

/** Counts events of one kind: in each interval of the load, and all of them after the warm-up. */
final class Tallies {
    private final Window window;
    /** Null until the first event. */
    private long[] counts;

    private long total;

    Tallies(Window window) {
        this.window = window;
    }

    static int intervals(Window window) {
        return (int) ((window.endNanos() - 1) / window.intervalNanos() + 1);
    }

    void add(long now) {
        total += now >= window.warmupNanos() ? 1 : 0;
        if (now < window.endNanos()) {
            if (counts == null) {
                counts = new long[intervals(window)];
            }
            counts[(int) (now / window.intervalNanos())]++;
        }
    }

    long total() {
        return total;
    }

    /** Returns the events per second in each interval. */
    Track track(String name, String title, String owner) {
        List<Double> rates = new ArrayList<>();
        long interval = window.intervalNanos();
        for (int i = 0; i < intervals(window); i++) {
            long span = Math.min(interval, window.endNanos() - i * interval);
            rates.add(counts == null ? 0 : counts[i] * 1e9 / span);
        }
        return new Track(name, title, Measure.Unit.PER_SECOND, owner, interval, rates);
    }
}
