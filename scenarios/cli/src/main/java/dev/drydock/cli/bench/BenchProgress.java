package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Console;
import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.comparison.BenchmarkOutcome;
import dev.drydock.regression.comparison.ComparisonProgress;
import dev.drydock.regression.comparison.ExactCounts;
import dev.drydock.regression.comparison.TimeBudget;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Progress of a comparison: one line on standard error that is redrawn and disappears when a result is printed. Draws
 * nothing if standard error is not a terminal.
 */
final class BenchProgress implements ComparisonProgress {
    /** Number of pairs after which most comparisons are decided. */
    static final int DEFAULT_PAIRS = 10;

    private static final String CLEAR = "\r\u001b[K";

    private final PrintWriter err;
    private final boolean terminal;
    private final BenchLabels labels;
    private final int benchmarks;
    private final int mostPairs;
    private final TimeBudget budget;
    private final Consumer<BenchmarkOutcome> results;
    private final long began = System.nanoTime();
    private int pairs;
    private final Set<Benchmark> checked = new HashSet<>();
    private final Map<Benchmark, String> counts = new HashMap<>();

    /**
     * @param terminal whether standard error is a terminal
     * @param results prints the result of each benchmark
     */
    BenchProgress(
            PrintWriter err,
            boolean terminal,
            BenchLabels labels,
            int benchmarks,
            int mostPairs,
            TimeBudget budget,
            Consumer<BenchmarkOutcome> results) {
        this.err = err;
        this.terminal = terminal;
        this.labels = labels;
        this.benchmarks = benchmarks;
        this.mostPairs = mostPairs;
        this.budget = budget;
        this.results = results;
    }

    @Override
    public void pair(Benchmark benchmark, int number, int pair, Optional<Change> soFar) {
        StringBuilder line = new StringBuilder();
        if (benchmarks > 1) {
            line.append(number).append(" of ").append(benchmarks).append(", ");
        }
        if (budget.limit().isPresent()) {
            line.append("at most ")
                    .append(BenchWords.roughly(budget.secondsLeft()))
                    .append(" left, ");
        } else if (pairs > 0) {
            int usual = Math.min(DEFAULT_PAIRS, mostPairs);
            int expected = Math.max(1, usual - pair + 1) + (benchmarks - number) * usual;
            double each = (System.nanoTime() - began) / 1e9 / pairs;
            line.append(BenchWords.roughly(expected * each)).append(" left, ");
        }
        line.append(checked.contains(benchmark) ? "checking with " : "")
                .append("pair ")
                .append(pair)
                .append(" of ")
                .append(labels.of(benchmark));
        soFar.ifPresent(change -> line.append(": ").append(BenchWords.estimate(change)));
        line.append(counts.getOrDefault(benchmark, ""));
        pairs++;
        draw(line.toString());
    }

    @Override
    public void countsChanged(Benchmark benchmark, Map<String, Count> changed) {
        Count bytes = changed.get(AllocatedBytes.NAME);
        counts.put(
                benchmark,
                ExactCounts.isDifferentWork(changed)
                        ? ", different work"
                        : ", " + BenchWords.bytes(bytes).replaceFirst(":.*", ""));
    }

    @Override
    public void again(Benchmark benchmark, Change slower) {
        checked.add(benchmark);
    }

    @Override
    public void lookingForReasons(Benchmark benchmark) {
        draw(labels.of(benchmark) + ": searching for the methods that changed");
    }

    @Override
    public void done(BenchmarkOutcome outcome) {
        draw("");
        results.accept(outcome);
    }

    private void draw(String line) {
        if (terminal) {
            int width = Console.width() - 1;
            err.print(CLEAR + (line.length() > width ? line.substring(0, width - 3) + "..." : line));
            err.flush();
        }
    }
}
