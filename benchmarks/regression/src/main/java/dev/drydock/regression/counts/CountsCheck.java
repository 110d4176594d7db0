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
import java.util.function.Supplier;

/** Measures benchmarks in short processes, and compares their counts with the accepted ones. */
public final class CountsCheck {
    /** A change must occur in each of this many processes, otherwise it is considered random. */
    private static final int PROCESSES = 3;

    private final AcceptedCounts accepted;
    private final boolean accepting;

    /**
     * @param jdk the major version of the Java that runs the benchmarks
     * @param accepting whether the measured counts will be accepted; a second process then shows which of them are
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
        Supplier<Counts> measure = () -> Counts.of(shortFork.run(benchmark), longFork.run(benchmark));
        Optional<Counts> before = accepted.of(benchmark);
        try {
            Counts now = measure.get();
            if (before.isPresent()) {
                return compared(measure, benchmark, completed(before.get(), now), now);
            }
            return new New(benchmark, accepting ? now.and(measure.get(), AllocatedBytes.margin(benchmark)) : now);
        } catch (BrokenBenchmark e) {
            return new Broken(benchmark, e.getMessage());
        }
    }

    /** Files of version 0.3.0 have no mean. */
    private Counts completed(Counts before, Counts now) {
        return accepting && before.meanBytes().isEmpty()
                ? new Counts(before.exact(), before.varying(), now.meanBytes())
                : before;
    }

    private CountFinding compared(Supplier<Counts> measure, Benchmark benchmark, Counts before, Counts first) {
        double margin = AllocatedBytes.margin(benchmark);
        Counts now = first;
        SortedSet<String> names = first.changesSince(before, margin);
        for (int i = 1; i < PROCESSES && !names.isEmpty(); i++) {
            Counts again = measure.get();
            names.retainAll(again.changesSince(before, margin));
            now = now.and(again, margin);
        }
        if (accepting && names.isEmpty()) {
            // An improvement passes the check, but must be accepted too, or its reversal would pass as well.
            names = before.changesSince(now, margin);
            for (int i = 1; i < PROCESSES && !names.isEmpty(); i++) {
                now = now.and(measure.get(), margin);
                names.retainAll(before.changesSince(now, margin));
            }
        }
        if (names.containsAll(List.of(AllocatedBytes.NAME, Counts.MEAN_BYTES)) && !now.hasMoreBurstsThan(before)) {
            names.remove(Counts.MEAN_BYTES);
        }
        if (!names.isEmpty()) {
            return new Changed(benchmark, before, now.keeping(before, names), names);
        }
        // A mean that has not doubled is no match.
        return before.exact().isEmpty() && !accepting ? new NotChecked(benchmark) : new Same(benchmark, before);
    }
}
