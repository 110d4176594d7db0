package dev.drydock.regression.counts;

import dev.drydock.regression.Benchmark;
import java.util.SortedSet;

/** Comparison of a benchmark's counts with the accepted ones. */
public sealed interface CountFinding {
    Benchmark benchmark();

    /** The counts are unchanged. */
    record Same(Benchmark benchmark, Counts before) implements CountFinding {}

    /**
     * Some counts have changed.
     *
     * @param names of these counts
     */
    record Changed(Benchmark benchmark, Counts before, Counts now, SortedSet<String> names) implements CountFinding {}

    /** None of the accepted counts can be compared: they vary, or are for another version of Java. */
    record NotChecked(Benchmark benchmark) implements CountFinding {}

    /** There are no accepted counts for this benchmark. */
    record New(Benchmark benchmark, Counts now) implements CountFinding {}

    /** There are accepted counts, but the benchmark does not exist. */
    record Gone(Benchmark benchmark, Counts before) implements CountFinding {}

    /**
     * The benchmark did not finish.
     *
     * @param message for the user
     */
    record Broken(Benchmark benchmark, String message) implements CountFinding {}
}
