package dev.drydock.regression.comparison;

import dev.drydock.protocol.text.ListText;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.Race;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.BenchmarkOutcome.NotChecked;
import dev.drydock.regression.decision.DecisionRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Compares two builds, benchmark by benchmark. Each benchmark is measured in pairs of processes until the decision rule
 * has an answer. The answer "slower" must be confirmed by fresh pairs, because with many benchmarks false alarms would
 * be frequent.
 */
public final class BuildComparison {
    /** The search for the reason of a slowdown takes about as long as this many pairs. */
    private static final int PROFILED_PAIRS = 6;

    /** A benchmark whose pairs were cut short is not profiled if a whole pair takes more seconds than this. */
    private static final double LONGEST_PROFILED = 60;

    private final Race race;
    private final List<Benchmark> benchmarks;
    private final List<Benchmark> unmatched;
    private final boolean anyInCommon;
    private final Measuring measuring;
    private final ComparisonOrigin origin;
    private final Function<ComparedBenchmark, List<String>> reasons;
    private final List<String> notes = new ArrayList<>();
    private final CountDownLatch stop = new CountDownLatch(1);

    /** Creates the measurement of a benchmark. */
    @FunctionalInterface
    private interface Measuring {
        Measurement of(Benchmark benchmark, int number, ComparisonProgress progress, LongSupplier clock);
    }

    /**
     * @param race of the old and the new build, in this order
     * @param reasons explains why the new build is slower or allocates more, in lines for the user
     */
    public BuildComparison(
            Race race,
            Shard shard,
            DecisionRule rule,
            ComparisonOrigin origin,
            Function<ComparedBenchmark, List<String>> reasons) {
        this.race = race;
        // Runners may have different baselines, so only the new build says what belongs to each.
        Set<Benchmark> own = new HashSet<>(shard.of(Stream.concat(race.newest().stream(), race.unmatched().stream())
                .distinct()
                .toList()));
        this.benchmarks = race.benchmarks().stream().filter(own::contains).toList();
        this.unmatched = race.unmatched().stream().filter(own::contains).toList();
        this.anyInCommon = !race.benchmarks().isEmpty();
        this.measuring = (benchmark, number, progress, clock) ->
                new PairMeasurement(race, benchmark, number, rule, progress, clock);
        this.origin = origin;
        this.reasons = reasons;
    }

    /**
     * Creates a comparison of exact counts only, for an old build that cannot run again.
     *
     * @param race of the new build only
     * @param saved results whose newer side is the old build; benchmarks without one are not checked
     */
    public BuildComparison(Race race, Shard shard, List<ComparedBenchmark> saved, ComparisonOrigin origin) {
        Map<Benchmark, ComparedBenchmark> before = new HashMap<>();
        saved.forEach(result -> before.merge(result.benchmark().plain(), result, origin::closer));
        for (ComparedBenchmark result : race.benchmarks().stream()
                .map(each -> before.get(each.plain()))
                .filter(Objects::nonNull)
                .toList()) {
            if (!Build.isSameName(result.newBuild(), origin.oldBuild())) {
                notes.add("some counts are compared with those saved for " + result.newBuild());
            }
            if (origin.hasOtherJdkThan(result)) {
                notes.add("warning: bytes that were saved on another version of Java are not compared");
            }
            if (!result.flags().equals(origin.flags())) {
                notes.add("warning: " + result.newBuild()
                        + " was saved with other flags, so flags may explain or hide a difference");
            }
        }
        List<Benchmark> common = race.benchmarks().stream()
                .filter(each -> before.containsKey(each.plain()))
                .toList();
        this.race = race;
        // The saved results may be those of this shard alone, so they have no say in what belongs to it.
        List<Benchmark> own = shard.of(race.benchmarks());
        // An added or a removed benchmark moves others to other shards, which may not have these results.
        this.benchmarks = common.size() == race.benchmarks().size() ? own : common;
        this.anyInCommon = !common.isEmpty();
        this.unmatched = own.stream().filter(each -> !common.contains(each)).toList();
        this.measuring = (benchmark, number, progress, clock) ->
                new CountMeasurement(race, benchmark, number, before.get(benchmark.plain()), origin, progress);
        this.origin = origin;
        this.reasons = any -> List.of();
        note("no saved counts: ", unmatched.stream());
        note(
                "saved, but removed or not selected: ",
                saved.stream()
                        .map(ComparedBenchmark::benchmark)
                        .distinct()
                        .filter(each -> common.stream().map(Benchmark::plain).noneMatch(each.plain()::equals)));
    }

    private void note(String start, Stream<Benchmark> some) {
        List<String> names = some.map(each -> each.name() + (each.params().isEmpty() ? "" : " " + each.params()))
                .toList();
        if (!names.isEmpty()) {
            notes.add(start + ListText.first(names, 5, ", "));
        }
    }

    /** The builds and the machine. */
    public ComparisonOrigin origin() {
        return origin;
    }

    /** Benchmarks to compare, in order. */
    public List<Benchmark> benchmarks() {
        return benchmarks;
    }

    /** Benchmarks that cannot be compared, because only one build has them. */
    public List<Benchmark> unmatched() {
        return unmatched;
    }

    /** Returns true if the builds have benchmarks in common, but all of them belong to other shards. */
    public boolean isLeftToOtherShards() {
        return anyInCommon && benchmarks.isEmpty();
    }

    /** Notes for the user, such as benchmarks that only one build has; the list can grow during the measurement. */
    public List<String> notes() {
        return Stream.concat(notes.stream().distinct(), race.notes().stream()).toList();
    }

    /** Compares all benchmarks, as far as the budget allows; continues after one that fails. */
    public List<BenchmarkOutcome> run(ComparisonProgress progress, TimeBudget budget) {
        Map<Measurement, Benchmark> open = new LinkedHashMap<>();
        benchmarks.forEach(each -> open.put(measuring.of(each, open.size() + 1, progress, budget::nanoTime), each));
        List<BenchmarkOutcome> outcomes = new ArrayList<>();
        Consumer<BenchmarkOutcome> done = outcome -> {
            outcomes.add(outcome);
            progress.done(outcome);
        };
        List<RoundTimes> times = open.keySet().stream().map(Measurement::times).toList();
        while (!isStopped()) {
            Optional<Measurement> next = budget.next(open.keySet(), usualSeconds(times));
            if (next.isEmpty()) {
                break;
            }
            RoundLimit limit = budget.limit(next.get().times(), open.size(), race.needsWholeRounds());
            advance(next.get(), open.get(next.get()), limit, progress, budget).ifPresent(outcome -> {
                open.remove(next.get());
                done.accept(outcome);
            });
        }
        open.forEach((measurement, benchmark) -> measurement
                .outcome(origin)
                .map(BenchmarkOutcome.class::cast)
                .or(() -> isStopped()
                        ? Optional.empty()
                        : Optional.of(new NotChecked(benchmark, measurement.whyNotChecked())))
                .ifPresent(done));
        return outcomes;
    }

    /** Mean duration of a round, without benchmarks that are so slow that they were cut short. */
    private static double usualSeconds(List<RoundTimes> all) {
        List<RoundTimes> usual = all.stream().filter(times -> !times.wasCut()).toList();
        return usual.stream().mapToDouble(RoundTimes::seconds).sum()
                / Math.max(1, usual.stream().mapToInt(RoundTimes::rounds).sum());
    }

    /** Ends the measured processes and keeps the measurements so far. Can be called from any thread. */
    public void stop() {
        stop.countDown();
        race.close();
    }

    private boolean isStopped() {
        return stop.getCount() == 0;
    }

    /** Measures one round, and returns the outcome if that was the last. */
    private Optional<BenchmarkOutcome> advance(
            Measurement measurement,
            Benchmark benchmark,
            RoundLimit limit,
            ComparisonProgress progress,
            TimeBudget budget) {
        try {
            measurement.measure(limit);
        } catch (BrokenBenchmark e) {
            return isStoppedSoon() ? Optional.empty() : Optional.of(new Broken(benchmark, e.getMessage()));
        }
        return measurement.isOpen()
                ? Optional.empty()
                : measurement
                        .outcome(origin)
                        .map(compared -> budget.allows(PROFILED_PAIRS * compared.pairSeconds())
                                        && !(measurement.times().wasCut() && compared.pairSeconds() > LONGEST_PROFILED)
                                ? explained(compared, progress)
                                : compared);
    }

    private boolean isStoppedSoon() {
        try {
            return stop.await(BrokenBenchmark.STOP_DELAY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    private BenchmarkOutcome explained(Compared compared, ComparisonProgress progress) {
        ComparedBenchmark result = compared.result();
        boolean slower = result.time()
                .filter(time -> time.verdict() == BuildVerdict.SLOWER)
                .isPresent();
        if (isStopped() || !(slower || compared.hasWorseCounts())) {
            return compared;
        }
        progress.lookingForReasons(result.benchmark());
        List<String> why = reasons.apply(result);
        // An interrupted search has no useful result.
        return why.isEmpty() || isStoppedSoon() ? compared : compared.with(why);
    }
}
