package dev.drydock.regression;

import java.util.List;
import java.util.Optional;

/** Several builds that are measured side by side. Closing it ends their processes. */
public interface Race extends AutoCloseable {

    /** Benchmarks that all sides have, in the order in which to measure them. */
    List<Benchmark> benchmarks();

    /** All benchmarks of the last side, in its order, whichever the others have. */
    default List<Benchmark> newest() {
        return benchmarks();
    }

    /** Benchmarks that only some of the sides have. */
    default List<Benchmark> unmatched() {
        return List.of();
    }

    /** Sentences for the user about benchmarks that only some of the sides have. */
    List<String> notes();

    /**
     * Starts one process of each side and lets them take turns until all are done.
     *
     * @return all turns in chronological order, including the warm-up
     * @throws BrokenBenchmark if a side fails or takes too long
     */
    List<ProcessTurn> round(Benchmark benchmark);

    /** Measures a round that the watch may cut short. */
    default Round round(Benchmark benchmark, RoundWatch watch) {
        return new Round(round(benchmark), Optional.empty());
    }

    /** Returns true if the user asked for output that only processes that run to their end provide. */
    default boolean needsWholeRounds() {
        return false;
    }

    @Override
    void close();
}
