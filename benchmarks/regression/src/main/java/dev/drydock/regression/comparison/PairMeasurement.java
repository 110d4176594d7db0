package dev.drydock.regression.comparison;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ComparedForks;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.Round;
import dev.drydock.regression.RoundState;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.decision.Series;
import dev.drydock.regression.decision.Series.Answer;
import dev.drydock.regression.decision.ShortPair;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.apache.commons.math3.util.FastMath;

/**
 * Measures one benchmark in two builds: times and exact counts. Fresh pairs must confirm a slowdown, and any
 * answer that rests on few pairs.
 */
final class PairMeasurement implements Measurement {
    private static final double NANOS = 1e9;

    /** A single pair makes a benchmark suspect if it is slower by this many margins. */
    private static final int ALARMING = 3;

    private final Race race;
    private final Benchmark benchmark;
    private final int number;
    private final DecisionRule rule;
    private final ComparisonProgress progress;
    private final LongSupplier clock;

    /** Those of the pairs that counted; until one has, those of the {@link #glimpse}. */
    private ExactCounts counts;

    /** The rounds that the answer is based on: the first ones, or the fresh ones. */
    private final List<List<ProcessTurn>> measured = new ArrayList<>();

    private final RoundTimes times = new RoundTimes();
    private Series series;
    private boolean perEvent;
    private Optional<Answer> suspected = Optional.empty();
    private Optional<Answer> answer = Optional.empty();

    /** What a pair that did not count suggests; it is shown as long as no pair has counted. */
    private Optional<Answer> glimpse = Optional.empty();

    private Optional<String> unfinished = Optional.empty();
    private boolean cutInWarmup;

    /** @param clock in nanoseconds */
    PairMeasurement(
            Race race,
            Benchmark benchmark,
            int number,
            DecisionRule rule,
            ComparisonProgress progress,
            LongSupplier clock) {
        this.race = race;
        this.benchmark = benchmark;
        this.number = number;
        this.rule = rule;
        this.progress = progress;
        this.clock = clock;
        this.counts = new ExactCounts(benchmark);
        this.series = noRounds();
    }

    private Series noRounds() {
        return new Series(rule, !benchmark.isScenario());
    }

    @Override
    public boolean isOpen() {
        return isTimeOpen() || ((hasUnclearBytes() || counts.bytes().isUnsettled()) && measured.size() < rule.most());
    }

    /** Bytes are not worth further pairs if the benchmark fails anyway. */
    private boolean hasUnclearBytes() {
        return counts.bytes().isUnclear()
                && answer.filter(this::isSlower).isEmpty()
                && !ExactCounts.isDifferentWork(counts.changed());
    }

    private boolean isTimeOpen() {
        return answer.map(now -> isComparable() ? now.needsMore(rule) : times.counted() < rule.fewest())
                .orElse(true);
    }

    @Override
    public void measure(RoundLimit limit) {
        progress.pair(benchmark, number, measured.size() + 1, answer.map(Answer::deciding));
        long began = clock.getAsLong();
        Round round = race.round(benchmark, limit);
        Optional<List<ProcessTurn>> counted =
                round.cut().isEmpty() ? Optional.of(round.turns()) : ofShortPair(round, limit);
        times.add(round, (double) (clock.getAsLong() - began) / NANOS, counted.isPresent());
        counted.ifPresent(this::add);
    }

    /**
     * Returns the turns of a pair that was cut short, if it counts.
     *
     * @throws BrokenBenchmark if the new build hangs
     */
    private Optional<List<ProcessTurn>> ofShortPair(Round round, RoundLimit limit) {
        RoundState state = round.cut().orElseThrow();
        ShortPair pair = ShortPair.of(round.turns());
        if (limit.hangs(state, 1) && !(pair.counts() && pair.isFarSlower(1))) {
            throw new BrokenBenchmark(RoundLimit.hanging(state, 1) + ".\nIt hangs, or is far slower."
                    + (state.sides().get(1).turns() == 0
                            ? " If its setup needs that long, give a larger --budget."
                            : ""));
        }
        if (pair.counts()) {
            cutInWarmup |= !pair.warm();
            return Optional.of(pair.turns());
        }
        unfinished = RoundLimit.unfinished(state);
        Optional<Answer> estimate = pair.estimate(rule);
        if (estimate.isPresent() && !limit.hangs(state, 0)) {
            glimpse = estimate;
            if (times.counted() == 0) {
                counts = new ExactCounts(benchmark);
                counts.add(pair.turns(), 0);
            }
        }
        return Optional.empty();
    }

    private void add(List<ProcessTurn> round) {
        if (count(round)) {
            series = noRounds();
            measured.forEach(earlier -> series.add(comparable(earlier)));
        }
        measured.add(round);
        answer = Optional.of(series.add(comparable(round)));
        if (needsFreshPairs(answer.get())) {
            suspected = answer;
            answer = Optional.empty();
            measured.clear();
            series = noRounds();
            progress.again(benchmark, suspected.get().deciding());
        }
    }

    private boolean needsFreshPairs(Answer found) {
        return isSlower(found)
                ? suspected.filter(this::isSlower).isEmpty()
                : suspected.isEmpty() && isComparable() && DecisionRule.isOverwhelming(found.deciding());
    }

    /** Adds the exact counts of a round. Returns true if times must be compared in another way from now on. */
    private boolean count(List<ProcessTurn> round) {
        if (times.counted() == 1) {
            counts = new ExactCounts(benchmark);
        }
        counts.add(round, 0);
        Map<String, Count> changed = counts.changed();
        if (times.counted() == 1 && !changed.isEmpty()) {
            progress.countsChanged(benchmark, changed);
        }
        boolean before = perEvent;
        Count events = changed.get(ProcessTurn.EVENTS);
        perEvent = events != null && events.before() > 0 && events.after() > 0;
        return perEvent != before;
    }

    private List<ProcessTurn> comparable(List<ProcessTurn> round) {
        return perEvent ? round.stream().map(PairMeasurement::perEvent).toList() : round;
    }

    private static ProcessTurn perEvent(ProcessTurn turn) {
        double events = turn.counts().getOrDefault(ProcessTurn.EVENTS, 0.0);
        return new ProcessTurn(
                turn.side(),
                turn.warmup(),
                turn.operations(),
                turn.cpuNanos() / events,
                turn.wallNanos() / events,
                turn.queuedNanos() / events,
                turn.bytes(),
                turn.counts(),
                turn.withFixtures(),
                Map.of(),
                turn.pageFaults(),
                turn.threads(),
                turn.bytesOfAllCalls());
    }

    /** Returns true if times can be compared: for the same work, or per event. */
    private boolean isComparable() {
        return perEvent || !ExactCounts.isDifferentWork(counts.changed());
    }

    private boolean isSlower(Answer found) {
        return isComparable() && found.deciding().verdict() == BuildVerdict.SLOWER;
    }

    @Override
    public RoundTimes times() {
        return times;
    }

    @Override
    public String whyNotChecked() {
        return unfinished.orElseGet(Measurement.super::whyNotChecked);
    }

    @Override
    public int roundsLeft() {
        return answer.map(now -> now.changes().mapToInt(Change::morePairs).max().orElseThrow())
                .orElse(rule.fewest());
    }

    @Override
    public boolean isSuspect() {
        int rounds = times.counted();
        int margins = rounds == 1 ? ALARMING : 1;
        return suspected.filter(this::isSlower).isPresent()
                || (hasUnconfirmedCounts() && ExactCounts.isWorse(counts.changed()))
                || answer.stream()
                        .flatMap(Answer::changes)
                        .anyMatch(change -> change.value() > margins * change.margin()
                                && (rounds < rule.fewest() || change.morePairs() <= rule.fewest()));
    }

    /** A single process may have been cold, and a counter with few values may be the same in several by chance. */
    private boolean hasUnconfirmedCounts() {
        return times.counted() < (isComparable() ? ComparedForks.FEWEST : DecisionRule.DEFAULT_MIN_PAIRS)
                && !counts.changed().isEmpty();
    }

    @Override
    public Optional<Compared> outcome(ComparisonOrigin origin) {
        // If the fresh pairs were cut short, they are less reliable than the first ones.
        boolean unconfirmed = suspected.filter(this::stillStands).isPresent() && isTimeOpen();
        boolean otherWork = ExactCounts.isDifferentWork(counts.changed());
        return (unconfirmed ? suspected : answer.or(() -> glimpse))
                .map(found -> new Compared(
                        new ComparedBenchmark(
                                benchmark,
                                otherWork
                                        ? BuildVerdict.OTHER_WORK
                                        : found.deciding().verdict(),
                                Optional.of(found.score().time()).filter(any -> isComparable()),
                                found.score().otherClock().filter(any -> isComparable()),
                                counts.all(),
                                origin.oldBuild(),
                                origin.newBuild(),
                                times.seconds(),
                                ComparisonOrigin.now(),
                                origin.machine(),
                                found.score().typical().filter(any -> isComparable()),
                                otherWork ? new TreeMap<>() : found.parts(),
                                origin.newFiles(),
                                isComparable() ? 0 : Math.max(1, times.counted()),
                                counts.onlyNew(),
                                origin.flags()),
                        counts.changed(),
                        Math.max(1, times.counted()),
                        suspected
                                .filter(any -> isComparable())
                                .map(Answer::deciding)
                                .filter(first ->
                                        first.verdict() != found.deciding().verdict()),
                        remarks(unconfirmed),
                        times.whole(),
                        hasUnclearBytes()
                                || !counts.remarks().isEmpty()
                                || !counts.all().containsKey(AllocatedBytes.NAME)));
    }

    /** Returns false if the first answer rests on few pairs, and the fresh ones so far show less than half of it. */
    private boolean stillStands(Answer first) {
        double size = FastMath.log1p(first.deciding().value());
        return !DecisionRule.isOverwhelming(first.deciding())
                || answer.isEmpty()
                || answer.get().changes().anyMatch(fresh -> FastMath.log1p(fresh.value()) / size >= 0.5);
    }

    private List<String> remarks(boolean unconfirmed) {
        List<String> remarks = new ArrayList<>(counts.remarks());
        remarks.addAll(counts.neverExact());
        counts.added().forEach(name -> remarks.add(name + ": not checked, because the old build lacks it"));
        if (!counts.all().containsKey(AllocatedBytes.NAME)) {
            remarks.add("bytes: not checked, because they could not be counted in both builds");
        }
        if (hasUnclearBytes()) {
            remarks.add("bytes: unclear, the new build seems to allocate more, but more pairs must confirm that");
        }
        if (times.counted() == 0) {
            remarks.add("the budget had no time for a whole pair");
        } else if (cutInWarmup) {
            remarks.add("its operations are so long that the warm-up was cut short");
        }
        if (unconfirmed) {
            remarks.add("there was no time for fresh pairs to confirm it");
        }
        if (hasUnconfirmedCounts()) {
            remarks.add("too few pairs to confirm the counts");
        }
        return remarks;
    }
}
