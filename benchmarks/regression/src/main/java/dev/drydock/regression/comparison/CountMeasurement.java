package dev.drydock.regression.comparison;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.Race;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** Compares the exact counts of one benchmark with saved ones. */
final class CountMeasurement implements Measurement {
    /** A change must occur in each of this many processes, otherwise it is considered random. */
    private static final int PROCESSES = 3;

    private final Race race;
    private final Benchmark benchmark;
    private final int number;
    private final ComparisonProgress progress;
    private final ExactCounts counts;
    private long nanos;
    private int rounds;

    /**
     * @param race with one side, the new build
     * @param saved counts of the old build
     */
    CountMeasurement(
            Race race, Benchmark benchmark, int number, Map<String, Double> saved, ComparisonProgress progress) {
        this.race = race;
        this.benchmark = benchmark;
        this.number = number;
        this.progress = progress;
        this.counts = new ExactCounts(benchmark);
        saved.forEach((name, value) -> counts.add(0, name, value));
    }

    @Override
    public boolean isOpen() {
        return rounds == 0 || (rounds < PROCESSES && isSuspect());
    }

    @Override
    public void measure() {
        progress.pair(benchmark, number, rounds + 1, Optional.empty());
        long began = System.nanoTime();
        counts.add(race.round(benchmark), 1);
        nanos += System.nanoTime() - began;
        rounds++;
    }

    @Override
    public int rounds() {
        return rounds;
    }

    @Override
    public double seconds() {
        return (double) nanos / 1e9;
    }

    @Override
    public int roundsLeft() {
        return PROCESSES - rounds;
    }

    @Override
    public boolean isSuspect() {
        return !counts.changed().isEmpty();
    }

    @Override
    public Optional<Compared> outcome(ComparisonOrigin origin) {
        SortedMap<String, Count> changed = counts.changed();
        return rounds == 0
                ? Optional.empty()
                : Optional.of(new Compared(
                        origin.untimed(
                                benchmark,
                                ExactCounts.isDifferentWork(changed)
                                        ? BuildVerdict.OTHER_WORK
                                        : BuildVerdict.NOT_CHECKED,
                                counts.all(),
                                seconds()),
                        changed,
                        rounds,
                        Optional.empty(),
                        List.of()));
    }
}
