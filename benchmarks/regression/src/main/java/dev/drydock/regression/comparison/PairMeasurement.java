package dev.drydock.regression.comparison;

import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.Race;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.decision.Series;
import dev.drydock.regression.decision.Series.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Measures one benchmark in two builds: times and exact counts. Fresh pairs must confirm a slowdown. */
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
    private final ExactCounts counts;

    /** The rounds that the answer is based on: the first ones, or the fresh ones. */
    private final List<List<ProcessTurn>> measured = new ArrayList<>();

    private Series series;
    private long nanos;
    private int rounds;
    private boolean perEvent;
    private Optional<Answer> suspected = Optional.empty();
    private Optional<Answer> answer = Optional.empty();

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
        return answer.map(now -> now.needsMore(rule) && (isComparable() || rounds < 2))
                .orElse(true);
    }

    @Override
    public void measure() {
        progress.pair(benchmark, number, measured.size() + 1, answer.map(Answer::deciding));
        long began = clock.getAsLong();
        List<ProcessTurn> round = race.round(benchmark);
        nanos += clock.getAsLong() - began;
        rounds++;
        if (count(round)) {
            series = noRounds();
            measured.forEach(earlier -> series.add(comparable(earlier)));
        }
        measured.add(round);
        answer = Optional.of(series.add(comparable(round)));
        if (suspected.isEmpty() && isSlower(answer.get())) {
            suspected = answer;
            answer = Optional.empty();
            measured.clear();
            series = noRounds();
            progress.again(benchmark, suspected.get().deciding());
        }
    }

    /** Adds the exact counts of a round. Returns true if times must be compared in another way from now on. */
    private boolean count(List<ProcessTurn> round) {
        counts.add(round, 0);
        Map<String, Count> changed = counts.changed();
        if (rounds == 1 && !changed.isEmpty()) {
            progress.countsChanged(benchmark, changed);
        }
        boolean before = perEvent;
        perEvent = changed.containsKey(ProcessTurn.EVENTS);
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
                turn.counts());
    }

    /** Returns true if times can be compared: for the same work, or per event. */
    private boolean isComparable() {
        return perEvent || !ExactCounts.isDifferentWork(counts.changed());
    }

    private boolean isSlower(Answer found) {
        return isComparable() && found.deciding().verdict() == BuildVerdict.SLOWER;
    }

    @Override
    public int rounds() {
        return rounds;
    }

    @Override
    public double seconds() {
        return (double) nanos / NANOS;
    }

    @Override
    public int roundsLeft() {
        return answer.map(now -> now.changes().mapToInt(Change::morePairs).max().orElseThrow())
                .orElse(rule.fewest());
    }

    @Override
    public boolean isSuspect() {
        int margins = rounds == 1 ? ALARMING : 1;
        return suspected.isPresent()
                || answer.stream()
                        .flatMap(Answer::changes)
                        .anyMatch(change -> change.value() > margins * change.margin()
                                && (rounds < rule.fewest() || change.morePairs() <= rule.fewest()));
    }

    @Override
    public Optional<Compared> outcome(ComparisonOrigin origin) {
        // If the fresh pairs were cut short, they are less reliable than the first ones.
        boolean unconfirmed = suspected.isPresent() && isOpen();
        boolean otherWork = ExactCounts.isDifferentWork(counts.changed());
        return (unconfirmed ? suspected : answer)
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
                                seconds(),
                                ComparisonOrigin.now(),
                                origin.machine(),
                                found.score().typical().filter(any -> isComparable()),
                                otherWork ? new TreeMap<>() : found.parts()),
                        counts.changed(),
                        rounds,
                        suspected.filter(any -> !isSlower(found)).map(Answer::deciding),
                        unconfirmed ? List.of("there was no time for fresh pairs to confirm it") : List.of()));
    }
}
