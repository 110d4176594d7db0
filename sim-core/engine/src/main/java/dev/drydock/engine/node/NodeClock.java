package dev.drydock.engine.node;

/**
 * A node's own clock. Drift affects the duration of timers; offset and jumps only affect readings.
 */
public final class NodeClock {
    private long trueNanos;
    private long shownNanos;
    private double driftPpm;
    private double rate = 1;
    private long jumpedNanos;

    /**
     * The state of a clock.
     *
     * @param trueNanos a point in true time
     * @param shownNanos the clock's reading at that time
     * @param driftPpm its drift since then in parts per million; positive if it runs fast
     */
    public record Setting(long trueNanos, long shownNanos, double driftPpm) {}

    /** Creates a clock that is ahead by this offset at time 0. */
    public NodeClock(long offsetNanos, double driftPpm) {
        set(new Setting(0, offsetNanos, driftPpm));
    }

    /** Returns the clock's state, for {@link #set}. */
    public Setting setting() {
        return new Setting(trueNanos, shownNanos, driftPpm);
    }

    /** Sets the clock's state, at the start of a run or after a restart of the node. */
    public void set(Setting setting) {
        trueNanos = setting.trueNanos;
        shownNanos = setting.shownNanos;
        driftPpm = setting.driftPpm;
        rate = 1 + driftPpm * 1e-6;
    }

    /** Returns a copy for a driver whose time 0 is at this true time. */
    public NodeClock countingFrom(long nanos) {
        NodeClock copy = new NodeClock(0, 0);
        copy.set(new Setting(trueNanos - nanos, shownNanos, driftPpm));
        return copy;
    }

    /** Returns the clock's reading at this time. */
    public long read(long now) {
        long passed = now - trueNanos;
        return shownNanos + (rate == 1 ? passed : (long) (passed * rate));
    }

    /** Returns the reading that the clock would have without its jumps. */
    public long readSteady(long now) {
        return read(now) - jumpedNanos;
    }

    /** Moves the clock forward, or back if {@code nanos} is negative. */
    public void jump(long now, long nanos) {
        set(new Setting(now, read(now) + nanos, driftPpm));
        jumpedNanos += nanos;
    }

    /** Changes the drift, in parts per million. */
    public void drift(long now, double ppm) {
        set(new Setting(now, read(now), ppm));
    }

    /** Returns the nanoseconds that it counts in a true one. */
    public double rate() {
        return rate;
    }

    /** Converts a duration on this clock to true time. */
    public long trueNanos(long nanos) {
        return rate == 1 ? nanos : (long) (nanos / rate);
    }
}
