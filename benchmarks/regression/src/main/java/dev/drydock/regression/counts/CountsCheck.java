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

/** Measures benchmarks in short processes, and compares their counts with the accepted ones. */
public final class CountsCheck {
    /** A change must occur in each of this many processes, otherwise it is considered random. */
    private static final int PROCESSES = 3;

    private final AcceptedCounts accepted;
    private final boolean accepting;

    /**
     * @param accepting whether the measured counts will be accepted; a second process then shows which of them are
     *     exact
     */
    public CountsCheck(AcceptedCounts accepted, boolean accepting) {
        this.accepted = accepted;
        this.accepting = accepting;
    }

    /** Runs a benchmark in a new process. */
    public interface Fork {
        List<ProcessTurn> run(Benchmark benchmark);
    }

    /** Measures a benchmark. */
    public CountFinding check(Benchmark benchmark, Fork fork) {
        Optional<Counts> before = accepted.of(benchmark);
        if (!accepting && before.filter(Counts::isEmpty).isPresent()) {
            return new NotChecked(benchmark);
        }
        try {
            Counts now = Counts.of(fork.run(benchmark));
            if (before.isPresent() && !before.get().isEmpty()) {
                return compared(fork, benchmark, completed(before.get(), now), now);
            }
            return new New(
                    benchmark,
                    accepting ? now.and(Counts.of(fork.run(benchmark)), AllocatedBytes.margin(benchmark)) : now);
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

    private CountFinding compared(Fork fork, Benchmark benchmark, Counts before, Counts first) {
        Counts now = first;
        SortedSet<String> names = first.changesSince(before, AllocatedBytes.margin(benchmark));
        for (int i = 1; i < PROCESSES && !names.isEmpty(); i++) {
            Counts again = Counts.of(fork.run(benchmark));
            names.retainAll(again.changesSince(before, AllocatedBytes.margin(benchmark)));
            now = now.and(again, AllocatedBytes.margin(benchmark));
        }
        if (!names.isEmpty()) {
            return new Changed(benchmark, before, now, names);
        }
        // A mean that has not doubled is no match.
        return before.exact().isEmpty() && !accepting ? new NotChecked(benchmark) : new Same(benchmark, before);
    }
}
