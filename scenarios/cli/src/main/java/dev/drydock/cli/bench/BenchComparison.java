package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.regression.comparison.BuildComparison;
import dev.drydock.regression.comparison.TimeBudget;
import dev.drydock.regression.history.ResultFile;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.report.text.TextStyle;
import java.io.PrintWriter;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * One comparison with everything it prints, from the notes before it to the summary.
 *
 * @param mostPairs maximum number of pairs of processes for each benchmark
 * @param again builds the command line that compares some benchmarks again
 * @param strict whether unclear answers fail too
 * @param json whether results are printed as JSON
 * @param file where results are saved
 * @param java that runs the benchmarks
 */
record BenchComparison(
        int mostPairs,
        BenchSummary.Again again,
        boolean strict,
        boolean json,
        Optional<ResultFile> file,
        BenchmarkJava java) {

    /**
     * Result of the comparison.
     *
     * @param exitStatus ignoring any signal
     * @param anyFailed whether a benchmark did not finish
     */
    record Ended(int exitStatus, boolean anyFailed) {}

    /** Measures all benchmarks and prints their results. */
    Ended run(
            BuildComparison comparison,
            TimeBudget budget,
            PrintWriter out,
            PrintWriter err,
            Interruption interruption) {
        Set<String> notes = new LinkedHashSet<>(comparison.notes());
        notes.forEach(err::println);
        err.flush();
        int benchmarks = comparison.benchmarks().size();
        BenchText text = new BenchText(comparison.benchmarks(), Console.style(), Console.wraps());
        BenchResults results = new BenchResults(out, err, text, json, file, comparison.origin());
        interruption.stopping(
                "Stopping: the result is based on the measurements so far. Press Ctrl-C again to exit"
                        + " immediately.",
                comparison::stop);
        long began = System.nanoTime();
        BenchSummary summary = new BenchSummary(
                comparison.run(
                        new BenchProgress(
                                err, Console.showsProgress(), text.labels(), benchmarks, mostPairs, budget, results),
                        budget),
                comparison.unmatched().size(),
                comparison.isLeftToOtherShards(),
                text.labels(),
                strict);
        PrintWriter last = results.textStream();
        comparison.notes().stream()
                .filter(notes::add)
                .map(note -> Console.wraps() ? TextStyle.wrap(note, Console.width(), "") : note)
                .forEach(last::println);
        summary.lines(benchmarks, (System.nanoTime() - began) / 1e9, java, interruption.isAsked(), again)
                .forEach(last::println);
        last.flush();
        return new Ended(results.exitStatus(summary.exitStatus()), summary.anyFailed());
    }
}
