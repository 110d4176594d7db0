package dev.drydock.record.course;

import dev.drydock.record.Measure;
import dev.drydock.record.Track;
import java.util.List;

/** A number that changes in steps: its mean in each interval, and its mean and maximum in the measured part of a trial. */
final class Gauge {
    private final long warmup;
    private final long end;
    private final long interval;
    private final IntervalMeans means;
    private long value;
    private long changed;
    private double area;
    /** The part of the area between the end of the warm-up and the end of the load. */
    private double measured;

    private long max;

    Gauge(Window window) {
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
        this.interval = window.intervalNanos();
        this.means = new IntervalMeans(0, interval, end);
    }

    /** Changes the number. Adding 0 brings the results up to date. */
    void add(long more, long now) {
        if (now != changed) {
            means.advance(now, value, changed, area);
            area += (double) value * (now - changed);
            long span = Math.min(now, end) - Math.max(changed, warmup);
            if (span > 0) {
                measured += (double) value * span;
                max = Math.max(max, value);
            }
            changed = now;
        }
        value += more;
    }

    long value() {
        return value;
    }

    /** Returns the integral over the measured time. */
    double measured() {
        return measured;
    }

    double mean() {
        return measured / (end - warmup);
    }

    /** Returns the largest value that lasted for some time. */
    long max() {
        return max;
    }

    Track track(String name, String title, String owner) {
        List<Double> rounded =
                means.means().stream().map(mean -> Math.round(mean * 1e3) / 1e3).toList();
        return new Track(name, title, Measure.Unit.COUNT, owner, interval, rounded);
    }
}
