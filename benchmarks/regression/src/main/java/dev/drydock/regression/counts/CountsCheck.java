package dev.drydock.regression.counts;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.counts.CountFinding.Broken;
import dev.drydock.regression.counts.CountFinding.Changed;
import dev.drydock.regression.counts.CountFinding.New;
import dev.drydock.regression.counts.CountFinding.NotChecked;
import dev.drydock.regression.counts.CountFinding.Same;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.BiFunction;
import java.util.function.IntFunction;

/** Measures benchmarks in short processes, and compares their counts with the accepted ones. */
public final class CountsCheck {
    /** Options that switch off the optimizing compiler. The limit of the level needs tiers, which a benchmark may have disabled. */
    public static final List<String> NOT_OPTIMIZED = List.of("-XX:+TieredCompilation", "-XX:TieredStopAtLevel=1");

    /** A change must occur in each of this many processes, otherwise it is considered random. */
    private static final int PROCESSES = 3;

    /** A count is accepted as exact if this many processes agree. Fewer often do by chance, and later checks would fail. */
    private static final int AGREEING = 6;

    private final AcceptedCounts accepted;
    private final boolean accepting;

    /**
     * @param jdk the major version of the Java that runs the benchmarks
     * @param accepting whether the measured counts will be accepted; further processes then show which of them are
     *     exact
     */
    public CountsCheck(AcceptedCounts accepted, int jdk, boolean accepting) {
        this.accepted = accepted.on(jdk, !accepting);
        this.accepting = accepting;
    }

    /** Runs a benchmark in a new process. */
    public interface Fork {
        List<ProcessTurn> run(Benchmark benchmark);
    }

    /** Measures the exact counts of a benchmark, without its mean bytes. */
    public CountFinding check(Benchmark benchmark, Fork shortFork) {
        return check(benchmark, shortFork, any -> List.of());
    }

    /**
     * Measures a benchmark.
     *
     * @param shortFork for the exact counts
     * @param longFork for the mean bytes, which are taken from its warm-up
     */
    public CountFinding check(Benchmark benchmark, Fork shortFork, Fork longFork) {
        Optional<Counts> before = accepted.of(benchmark);
        Optional<Counts> withJmh = before.filter(counts -> counts.withJmh() && !accepting);
        BiFunction<List<ProcessTurn>, List<ProcessTurn>, Counts> count = (turns, longTurns) ->
                withJmh.map(old -> OldCounts.asIn(old, turns, longTurns)).orElseGet(() -> counted(turns, longTurns));
        try {
            List<ProcessTurn> turns = shortFork.run(benchmark);
            List<ProcessTurn> longTurns = longFork.run(benchmark);
            Counts now = count.apply(turns, longTurns);
            // The last processes only show which counts are exact, so they need no mean of their own.
            IntFunction<Counts> measure = number ->
                    count.apply(shortFork.run(benchmark), number < PROCESSES ? longFork.run(benchmark) : longTurns);
            if (before.isPresent()) {
                Counts usable = before.get().withJmh() ? OldCounts.comparable(before.get(), turns) : before.get();
                return compared(measure, benchmark, completed(usable, now), now);
            }
            return new New(benchmark, accepting ? confirmed(now, 1, measure, AllocatedBytes.margin(benchmark)) : now);
        } catch (BrokenBenchmark e) {
            return new Broken(benchmark, e.getMessage());
        }
    }

    /** Short processes of a slow benchmark all see the same few calls, so a counter is only exact if long turns agree too. */
    private static Counts counted(List<ProcessTurn> turns, List<ProcessTurn> longTurns) {
        return Counts.of(turns, longTurns, ProcessTurn::bytes)
                .and(Counts.countersOf(longTurns.stream().skip(1).toList()), 0);
    }

    /** Adds the processes that accepting needs to those that were measured. */
    private static Counts confirmed(Counts counts, int measured, IntFunction<Counts> measure, double margin) {
        Counts all = counts;
        for (int i = measured; i < AGREEING; i++) {
            all = all.and(measure.apply(i), margin);
        }
        return all;
    }

    /** Accepting brings the counts of an earlier release up to date. Files of version 0.3.0 have no mean. */
    private Counts completed(Counts before, Counts now) {
        return accepting
                ? new Counts(
                        before.exact(), before.varying(), (before.meanBytes().isEmpty() ? now : before).meanBytes())
                : before;
    }

    private CountFinding compared(IntFunction<Counts> measure, Benchmark benchmark, Counts before, Counts first) {
        double margin = AllocatedBytes.margin(benchmark);
        Counts now = first;
        SortedSet<String> names = first.changesSince(before, margin);
        for (int i = 1; i < PROCESSES && !names.isEmpty(); i++) {
            Counts again = measure.apply(i);
            names.retainAll(again.changesSince(before, margin));
            now = now.and(again, margin);
        }
        if (accepting && !names.isEmpty()) {
            now = confirmed(now, PROCESSES, measure, margin);
        } else if (accepting) {
            // An improvement passes the check, but must be accepted too, or its reversal would pass as well.
            names = before.changesSince(now, margin);
            for (int i = 1; i < AGREEING && !names.isEmpty(); i++) {
                now = now.and(measure.apply(i), margin);
                names.retainAll(before.changesSince(now, margin));
            }
        }
        // A benchmark's own counter may have the name of the mean.
        if (names.containsAll(List.of(AllocatedBytes.NAME, Counts.MEAN_BYTES))
                && !before.exact().containsKey(Counts.MEAN_BYTES)
                && !now.exact().containsKey(Counts.MEAN_BYTES)
                && !now.hasMoreBurstsThan(before)) {
            names.remove(Counts.MEAN_BYTES);
        }
        if (!names.isEmpty()) {
            return new Changed(benchmark, before, now.keeping(before, names), names);
        }
        // A mean that has not doubled is no match.
        return before.exact().isEmpty() && !accepting ? new NotChecked(benchmark) : new Same(benchmark, before);
    }
}
