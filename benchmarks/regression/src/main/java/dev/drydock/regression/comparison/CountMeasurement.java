package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ComparedForks;
import dev.drydock.regression.Race;
import dev.drydock.regression.Round;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.decision.DecisionRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Compares the exact counts of one benchmark with saved ones. */
final class CountMeasurement implements Measurement {
    private final Race race;
    private final Benchmark benchmark;
    private final int number;
    private final ComparedBenchmark saved;
    private final ComparisonProgress progress;
    private final ExactCounts counts;
    private final RoundTimes times = new RoundTimes();

    /**
     * @param race with one side, the new build
     * @param saved the result whose new build is now the old one
     */
    CountMeasurement(
            Race race,
            Benchmark benchmark,
            int number,
            ComparedBenchmark saved,
            ComparisonOrigin origin,
            ComparisonProgress progress) {
        this.race = race;
        this.benchmark = benchmark;
        this.number = number;
        this.saved = saved;
        this.progress = progress;
        this.counts = new ExactCounts(benchmark);
        counts.addSaved(saved, origin);
    }

    @Override
    public boolean isOpen() {
        return times.counted() < ComparedForks.FEWEST
                || (times.counted() < DecisionRule.DEFAULT_MAX_PAIRS
                        && (counts.bytes().isUnsettled() || counts.bytes().isUnclear()));
    }

    @Override
    public void measure(RoundLimit limit) {
        progress.pair(benchmark, number, times.counted() + 1, Optional.empty());
        long began = System.nanoTime();
        Round round = race.round(benchmark, limit);
        times.add(round, (double) (System.nanoTime() - began) / 1e9, round.cut().isEmpty());
        if (round.cut().isEmpty()) {
            counts.add(round.turns(), 1);
        }
    }

    @Override
    public RoundTimes times() {
        return times;
    }

    @Override
    public int roundsLeft() {
        return Math.max(1, ComparedForks.FEWEST - times.counted());
    }

    @Override
    public boolean isSuspect() {
        return !counts.changed().isEmpty();
    }

    @Override
    public Optional<Compared> outcome(ComparisonOrigin origin) {
        SortedMap<String, Count> changed = counts.changed();
        List<String> remarks = new ArrayList<>(counts.remarks());
        remarks.addAll(counts.neverExact());
        counts.added().forEach(name -> remarks.add(name + ": not checked, because the last saved result lacks it"));
        if (!counts.all().containsKey(AllocatedBytes.NAME)) {
            remarks.add("bytes: not checked, because that needs both builds' counts on the same JDK");
        }
        if (counts.bytes().isUnclear()) {
            remarks.add("bytes: unclear, the new build seems to allocate more, but too few forks confirm that");
        }
        if (isOpen() && isSuspect()) {
            remarks.add("there was no time for further forks to confirm it");
        } else if (saved.hasFewPairs() && isSuspect()) {
            remarks.add("the saved result has too few pairs to confirm it");
        }
        return times.counted() == 0
                ? Optional.empty()
                : Optional.of(new Compared(
                        new ComparisonOrigin(
                                        saved.newBuild(),
                                        origin.newBuild(),
                                        origin.machine(),
                                        origin.newFiles(),
                                        origin.flags())
                                .untimed(
                                        benchmark,
                                        ExactCounts.isDifferentWork(changed)
                                                ? BuildVerdict.OTHER_WORK
                                                : BuildVerdict.NOT_CHECKED,
                                        counts.all(),
                                        counts.onlyNew(),
                                        times.seconds(),
                                        times.counted()),
                        changed,
                        times.counted(),
                        Optional.empty(),
                        remarks,
                        times.seconds() / times.counted(),
                        !counts.remarks().isEmpty()));
    }
}
