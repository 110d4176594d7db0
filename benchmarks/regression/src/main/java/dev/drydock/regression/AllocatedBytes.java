package dev.drydock.regression;

/** Bytes allocated by an operation, one of the counts of a {@link ComparedBenchmark}. */
public final class AllocatedBytes {
    /** Name of this count. */
    public static final String NAME = "bytes";

    /** Bytes per operation that the measurement itself may allocate. */
    public static final double LEAST = 1;

    /** The mean bytes of all turns vary by about a tenth between processes of the same build. */
    public static final double MARGIN_OF_MEANS = 0.1;

    private static final double MARGIN = 0.005;
    private static final double SCENARIO_MARGIN = 0.04;

    /** The bytes of two results may differ by this many times the scatter of their few forks. */
    private static final int SCATTERS = 3;

    private AllocatedBytes() {}

    /**
     * Relative change below which a difference is considered random. It is larger for scenarios: depending on how they
     * were compiled, they allocate at one of two levels, and the paths of the files that they read and write have a
     * small influence.
     */
    public static double margin(Benchmark benchmark) {
        return benchmark.isScenario() ? SCENARIO_MARGIN : MARGIN;
    }

    /** Relative change below which a difference in these bytes is considered random. */
    public static double margin(Benchmark benchmark, ComparedBenchmark.Count bytes) {
        // The margin of a scenario already allows for its forks.
        double scatter = benchmark.isScenario() ? 0 : SCATTERS * bytes.scatter();
        return bytes.mean() ? MARGIN_OF_MEANS : Math.min(MARGIN_OF_MEANS, margin(benchmark) + scatter);
    }
}
