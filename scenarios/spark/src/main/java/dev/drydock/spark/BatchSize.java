package dev.drydock.spark;

/**
 * Chooses the number of trials in a task from the time and the size of recent ones. A sweep may change from short trials
 * to long ones at any point, so a task also has limits, at twice what is expected of it.
 */
final class BatchSize {
    private static final long TASK_NANOS = 1_000_000_000;

    /** Tasks get longer beyond 200 cores, so that the driver schedules at most 200 a second. */
    private static final long TASK_NANOS_PER_CORE = 5_000_000;

    /** At the end of a round tasks get shorter, so that all cores finish together, but not below this. */
    private static final long SHORTEST_NANOS = 100_000_000;

    /** Spark needs a second round trip for a result above 1 MiB. */
    private static final long LARGEST_BYTES = 900_000;

    private static final int MOST_TRIALS = 5_000;

    /** Share of the sums that is kept when a task is added. */
    private static final double MEMORY = 0.75;

    private final long budgetBytes;
    private double trials;
    private double nanos;
    private double bytes;

    /** @param budgetBytes for the results of all tasks that are in flight together */
    BatchSize(long budgetBytes) {
        this.budgetBytes = budgetBytes;
    }

    /** Returns the number of tasks to keep in flight: one for each core, and one that waits for it. */
    static int tasks(int cores) {
        return 2 * cores;
    }

    void learn(Wire.Outcome outcome) {
        trials = trials * MEMORY + outcome.results().size();
        nanos = nanos * MEMORY + (double) outcome.nanos();
        bytes = bytes * MEMORY
                + (double) outcome.results().stream()
                        .mapToLong(result -> result.length)
                        .sum();
    }

    /** Returns the size of the next task, when this many trials of the round are in no task yet. */
    int next(int cores, int left) {
        if (trials == 0) {
            return 1;
        }
        double perNano = trials / Math.max(1, nanos);
        double fair = Math.max((double) left / tasks(cores), perNano * SHORTEST_NANOS);
        double full =
                Math.min(perNano * (double) maxNanos(cores), trials / Math.max(1, bytes) * (double) maxBytes(cores))
                        / 2;
        return Math.clamp((long) Math.min(fair, full), 1, MOST_TRIALS);
    }

    long maxNanos(int cores) {
        return 2 * Math.max(TASK_NANOS, cores * TASK_NANOS_PER_CORE);
    }

    long maxBytes(int cores) {
        return Math.min(LARGEST_BYTES, budgetBytes / tasks(cores));
    }
}
