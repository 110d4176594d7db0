package dev.drydock.cli.bench;

import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.history.BenchmarkHistory;
import dev.drydock.regression.history.ResultHistory;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.trend.TrendPage;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;

/**
 * Implements {@code bench --history}: prints the steps in a file of results, and writes a page with the curves next to
 * it.
 *
 * @param file written by {@code bench --save}
 * @param patterns regular expressions for names of benchmarks; empty for all
 * @param margin smaller steps of time are ignored
 * @param json whether to print the steps as lines of JSON, and write no page
 */
record BenchHistory(Path file, List<String> patterns, double margin, boolean json) {
    /** Prints the steps and returns the exit status. */
    int print(CommandLine command, TextStyle style) {
        PrintWriter out = command.getOut();
        PrintWriter err = command.getErr();
        ResultHistory history = read();
        history.warning().map(Visible::of).ifPresent(sentence -> err.println("warning: " + sentence));
        if (history.curves().isEmpty() && !history.unmeasured().isEmpty()) {
            throw new InputException(Visible.of("a history needs results with times or counts, but those in " + file
                    + " have none: save a comparison of two builds"));
        }
        if (history.curves().isEmpty()) {
            throw new InputException(Visible.of(
                    patterns.isEmpty()
                            ? file + " has no results yet: 'drydock bench --against BASELINE --save "
                                    + CommandLineText.quoted(file.toString()) + "' adds some"
                            : file + " has no results for benchmarks whose name matches "
                                    + String.join(" or ", patterns)));
        }
        warnings(history).forEach(sentence -> err.println("warning: " + Visible.of(sentence)));
        BenchHistoryCurves curves = new BenchHistoryCurves(history);
        if (json) {
            out.print(BenchHistoryJson.of(history));
            curves.benchmarks().stream()
                    .filter(own ->
                            own.hasTooFew() || !BenchHistoryWords.doubts(own).isEmpty())
                    .forEach(own -> {
                        err.println("warning: " + curves.label(own)
                                + (own.hasTooFew()
                                        ? " has too few results to show every step"
                                        : " is partly not checked"));
                        BenchHistoryWords.doubts(own).forEach(doubt -> err.println("    " + doubt));
                    });
        } else {
            Screen screen = new Screen(style);
            new BenchHistoryText(curves, style, Console.wraps()).describe(screen);
            writePage(curves, screen, command);
            out.print(screen.render());
        }
        out.flush();
        err.flush();
        return Exit.OK;
    }

    /** Names what was asked for, and has no curve. */
    private Stream<String> warnings(ResultHistory history) {
        List<Benchmark> all = Stream.concat(
                        history.benchmarks().stream().map(BenchmarkHistory::benchmark), history.unmeasured().stream())
                .toList();
        BenchLabels labels = new BenchLabels(all);
        return Stream.concat(
                history.unmeasured().stream()
                        .map(each -> labels.of(each) + " was not checked, because its results have no times or counts"),
                patterns.stream()
                        .filter(pattern -> all.stream().map(Benchmark::name).noneMatch(selectedBy(List.of(pattern))))
                        .map(pattern -> "no benchmark has a name that matches " + pattern));
    }

    /** A word is a regular expression, or a scenario. */
    private static Predicate<String> selectedBy(List<String> words) {
        List<String> names = words.stream().map(ScenarioBenchmarks::savedName).toList();
        return BenchPatterns.any(words).or(name -> names.contains(Benchmark.plain(name)));
    }

    private ResultHistory read() {
        try {
            Predicate<String> wanted = selectedBy(patterns);
            return ResultHistory.read(file, margin, each -> patterns.isEmpty() || wanted.test(each.name()));
        } catch (InputException e) {
            throw new InputException(Visible.of(e.getMessage()));
        }
    }

    /** Writes the page with the curves. A failure is only a warning, because the steps are printed anyway. */
    private void writePage(BenchHistoryCurves curves, Screen screen, CommandLine command) {
        Path page = page();
        String html = TrendPage.render(curves.trends(String.valueOf(file.getFileName())));
        try {
            OutputFile.of(OutputKind.BENCHMARK_PAGE, page, command).write(html);
            screen.add(Need.ESSENTIAL, "Curves: " + Visible.of(page.toString())).last(2);
        } catch (InputException taken) {
            command.getErr()
                    .println("warning: no page was written, because " + Visible.of(page.toString())
                            + " is needed for something else; move that file, or rename the results, to get a page");
        } catch (EnvironmentException e) {
            command.getErr().println("warning: no page was written: " + Visible.of(e.getMessage()));
        }
    }

    /** The page's file: next to the results, with the same name. */
    private Path page() {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.');
        return file.resolveSibling((dot > 0 ? name.substring(0, dot) : name) + ".html");
    }
}
