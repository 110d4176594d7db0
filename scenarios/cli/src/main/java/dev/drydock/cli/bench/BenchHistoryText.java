package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict.Status;
import dev.drydock.regression.history.BenchmarkHistory;
import dev.drydock.regression.history.Curve;
import dev.drydock.regression.history.Curve.Point;
import dev.drydock.report.block.Listing;
import dev.drydock.report.block.Screen;
import dev.drydock.report.block.Screen.Need;
import dev.drydock.report.text.TextStyle;
import dev.drydock.stats.Steps.Step;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * History for a terminal: a small curve for each benchmark, with its steps below. The newest steps are printed last.
 */
record BenchHistoryText(BenchHistoryCurves history, TextStyle style, boolean wraps) {
    private static final String GAP = "  ";
    private static final String INDENT = "    ";
    private static final String FLAT = "no step";
    private static final String FEW = "too few";
    private static final int MAX_CURVE_LENGTH = 48;
    private static final int SHORTEST_CURVE = 24;

    /** Adds the history; a short screen begins with the benchmarks that have steps, then those that may. */
    void describe(Screen screen) {
        List<String> stepped = history.benchmarks().stream()
                .filter(BenchmarkHistory::hasSteps)
                .map(this::lines)
                .toList();
        List<String> flat = history.benchmarks().stream()
                .filter(own -> !own.hasSteps())
                .sorted(Comparator.comparing(own -> !own.hasTooFew()))
                .map(this::lines)
                .toList();
        long few = history.benchmarks().stream()
                .filter(BenchmarkHistory::hasTooFew)
                .count();
        screen.add(Need.ESSENTIAL, heading())
                .shortly(Listing.lines(
                        heading() + "; "
                                + (stepped.isEmpty()
                                        ? "no step found"
                                        : CountText.of(stepped.size(), "has", "have") + " a step")
                                + (few == 0 ? "." : "; " + CountText.of(few, "has", "have") + " too few results."),
                        style))
                .last();
        Listing.of(
                screen,
                Need.MAIN,
                "",
                Stream.concat(flat.stream(), stepped.reversed().stream()).toList(),
                Stream.concat(stepped.stream(), flat.stream()).toList());
        if (history.benchmarks().stream().anyMatch(BenchmarkHistory::needsMoreTimes)) {
            screen.add(Need.MAIN, Console.wrapped(BenchHistoryWords.MORE_TIMES, ""));
        }
    }

    private String heading() {
        int benchmarks = history.benchmarks().size();
        List<String> dates = history.benchmarks().stream()
                .flatMap(own -> own.curves().stream())
                .flatMap(curve -> curve.points().stream())
                .map(Point::at)
                .filter(at -> !at.isEmpty())
                .toList();
        String first =
                BenchHistoryCurves.date(dates.stream().min(String::compareTo).orElse(""));
        String last =
                BenchHistoryCurves.date(dates.stream().max(String::compareTo).orElse(""));
        String span = first.isEmpty() ? "" : ", " + first + (last.equals(first) ? "" : " to " + last);
        return CountText.grouped(history.results(), "result") + " of " + CountText.grouped(benchmarks, "benchmark")
                + span;
    }

    private String lines(BenchmarkHistory own) {
        int room = style.width() - history.labelWidth() - 2 * GAP.length() - FLAT.length();
        boolean beside = room >= SHORTEST_CURVE;
        int width = Math.min(
                MAX_CURVE_LENGTH, beside ? room : style.width() - INDENT.length() - GAP.length() - FLAT.length());
        int longest = history.benchmarks().stream()
                .mapToInt(each -> each.main().points().size())
                .max()
                .orElse(0);
        width = Math.min(width, longest);
        StringBuilder text = new StringBuilder(history.label(own));
        text.append(
                beside ? " ".repeat(history.labelWidth() - history.label(own).length()) + GAP : "\n" + INDENT);
        String curve = BenchHistoryCurve.of(
                own.main().points().stream().mapToDouble(Point::value).toArray(), width, style.blocks());
        text.append(curve);
        if (!own.hasSteps() || own.hasTooFew()) {
            text.append(" ".repeat(width - curve.length())).append(GAP).append(own.hasTooFew() ? FEW : FLAT);
        }
        text.append('\n');
        for (Curve each : own.curves()) {
            each.steps()
                    .forEach(step -> text.append(INDENT)
                            .append(sentence(own, each, step))
                            .append('\n'));
        }
        BenchHistoryWords.doubts(own)
                .forEach(doubt -> text.append(INDENT).append(wrapped(doubt)).append('\n'));
        return text.toString();
    }

    private String sentence(BenchmarkHistory own, Curve curve, Step step) {
        String lines = wrapped(BenchHistoryWords.of(own, curve, step));
        int end = wrapped(BenchHistoryWords.change(curve, step)).length();
        return style.of(step.after() > step.before() ? Status.BROKEN : Status.HELD, lines.substring(0, end))
                + lines.substring(end);
    }

    private String wrapped(String words) {
        return wraps ? TextStyle.wrap(words, style.width() - INDENT.length(), INDENT) : words;
    }
}
