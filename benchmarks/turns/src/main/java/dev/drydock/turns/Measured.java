package dev.drydock.turns;

import java.util.List;
import java.util.Map;

/** Measurements of a process in one turn. */
public final class Measured {
    final boolean warmup;
    final double operations;
    final double cpuNanos;
    final double wallNanos;
    final double queuedNanos;
    final double bytes;
    final Map<String, Double> counts;

    /** True if the processor time includes that of fixtures. */
    boolean withFixtures;

    /** Differs from the bytes only in a group. */
    double bytesOfAllCalls;

    /** Pages of memory that the process used for the first time in the whole turn. */
    long pageFaults;

    /** Threads in which JMH calls the benchmark. */
    int threads = 1;

    List<Part> parts = List.of();

    /** A time besides the score. */
    static final class Part {
        final String name;
        final double nanos;

        /** The number of operations whose mean this is; 0 for a quantile. */
        final long operations;

        Part(String name, double nanos, long operations) {
            this.name = name;
            this.nanos = nanos;
            this.operations = operations;
        }
    }

    /**
     * @param warmup whether the turn belongs to the warm-up
     * @param operations number of operations
     * @param cpuNanos processor time of an operation
     * @param wallNanos time of an operation
     * @param queuedNanos time of an operation in which threads waited for a processor; NaN if unknown
     * @param bytes allocated by an operation
     * @param counts other exact counts of an operation by name, such as simulated events
     */
    public Measured(
            boolean warmup,
            double operations,
            double cpuNanos,
            double wallNanos,
            double queuedNanos,
            double bytes,
            Map<String, Double> counts) {
        this.warmup = warmup;
        this.operations = operations;
        this.cpuNanos = cpuNanos;
        this.wallNanos = wallNanos;
        this.queuedNanos = queuedNanos;
        this.bytes = bytes;
        this.bytesOfAllCalls = bytes;
        this.counts = counts;
    }
}
