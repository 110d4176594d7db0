package dev.drydock.cli.bench;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Verdict.Status;
import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.regression.comparison.BenchmarkOutcome;
import dev.drydock.regression.comparison.BenchmarkOutcome.Broken;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.BenchmarkOutcome.NotChecked;
import dev.drydock.report.text.TextStyle;
import dev.drydock.scenario.text.Visible;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Answers of a comparison: one line for each benchmark, with details indented below it. */
final class BenchText {
    private static final String GAP = "  ";
    private static final String INDENT = "    ";

    /** Minimum width of an answer; next to longer names, answers go on a separate line. */
    private static final int ANSWER_WIDTH = 42;

    /** Lines that JMH and Java always print. */
    private static final Pattern USUAL =
            Pattern.compile("\\s*(#|WARNING: |<|at (java\\.base|org\\.openjdk\\.jmh)|at .*\\.jmh_generated\\.)");

    private static final int MAX_LINES = 8;

    private final BenchLabels labels;
    private final TextStyle style;
    private final boolean wraps;

    /**
     * @param wraps whether long lines are broken; not for output that programs read
     */
    BenchText(Collection<Benchmark> all, TextStyle style, boolean wraps) {
        this.labels = new BenchLabels(all);
        this.style = style;
        this.wraps = wraps;
    }

    BenchLabels labels() {
        return labels;
    }

    /** Text for one benchmark. */
    String of(BenchmarkOutcome outcome) {
        StringBuilder text = new StringBuilder();
        String label = labels.of(outcome.benchmark());
        int before = labels.width() + GAP.length();
        if (before + ANSWER_WIDTH > style.width()) {
            text.append(label).append('\n').append(INDENT);
            before = INDENT.length();
        } else {
            text.append(label).append(" ".repeat(before - label.length()));
        }
        switch (outcome) {
            case Compared compared -> {
                text.append(line(compared, before));
                remarks(compared).forEach(remark -> text.append(indented(remark)));
                compared.reasons().forEach(reason -> text.append(indented(reason)));
            }
            case NotChecked unchecked ->
                text.append(style.of(Status.UNDECIDED, "not checked"))
                        .append(": ")
                        .append(unchecked.reason())
                        .append('\n');
            case Broken broken -> {
                text.append(style.of(Status.BROKEN, "failed")).append('\n');
                relevantLines(broken.message()).forEach(line -> text.append(indented(line)));
            }
        }
        return text.toString();
    }

    /** First relevant lines of a failed process's output, without those that every process prints. */
    private static List<String> relevantLines(String message) {
        return message.lines()
                .filter(line -> !line.isBlank() && !USUAL.matcher(line).lookingAt())
                .map(line -> Visible.of(line.replace("\t", "  ")))
                .limit(MAX_LINES)
                .toList();
    }

    private String line(Compared compared, int before) {
        String answer = answer(compared);
        String effort = CountText.of(compared.pairs(), "pair") + ", "
                + BenchWords.time(compared.result().seconds());
        String lines = wraps ? TextStyle.wrap(answer, style.width() - before, " ".repeat(before)) : answer;
        int column = Math.min(style.width() - before - effort.length(), ANSWER_WIDTH + GAP.length());
        boolean fits = answer.length() + GAP.length() <= column;
        return painted(compared.result().verdict(), lines)
                + (fits ? " ".repeat(column - answer.length()) + style.faint(effort) : "") + "\n";
    }

    private static String answer(Compared compared) {
        ComparedBenchmark result = compared.result();
        if (result.verdict() == BuildVerdict.OTHER_WORK) {
            List<String> counts = new ArrayList<>();
            compared.changed().forEach((name, count) -> {
                if (!name.equals(AllocatedBytes.NAME)) {
                    counts.add(BenchWords.count(name, count));
                }
            });
            return "different work: " + String.join("; ", counts);
        }
        if (result.time().isEmpty()) {
            return "time not checked"
                    + (result.counts().isEmpty()
                                    || !compared.changed().isEmpty()
                                    || !compared.reasons().isEmpty()
                            ? ""
                            : "; no difference in counts");
        }
        return decidingPart(result)
                .map(name -> part(compared, name))
                .orElseGet(() -> BenchWords.change(result.time().get(), compared.pairSeconds()));
    }

    /** Returns the part that has the verdict of the whole, unless the score has it. */
    private static Optional<String> decidingPart(ComparedBenchmark result) {
        return result.parts().keySet().stream()
                .filter(name -> result.parts().get(name).verdict() == result.verdict())
                .filter(name -> result.time().orElseThrow().verdict() != result.verdict())
                .findFirst();
    }

    private static String part(Compared compared, String name) {
        Change change = compared.result().parts().get(name);
        // A method has a time in every turn of a build that has it; a tail needs many samples.
        String why = name.endsWith("p99") ? "too few operations; a larger -i gives more" : "only one build has it";
        return Visible.of(name) + ": "
                + (change.verdict() == BuildVerdict.NOT_CHECKED
                        ? "not checked, " + why
                        : BenchWords.change(change, compared.pairSeconds()));
    }

    /** Colours the answer up to the numbers in brackets. */
    private String painted(BuildVerdict verdict, String answer) {
        int bracket = answer.indexOf(" (");
        int end = bracket < 0 ? answer.length() : bracket;
        String words = answer.substring(0, end);
        return switch (verdict) {
                    case NO_DIFFERENCE -> words;
                    case FASTER -> style.of(Status.HELD, words);
                    case UNCLEAR, NOT_CHECKED -> style.of(Status.UNDECIDED, words);
                    case SLOWER, OTHER_WORK -> style.of(Status.BROKEN, words);
                }
                + answer.substring(end);
    }

    private List<String> remarks(Compared compared) {
        List<String> remarks = new ArrayList<>();
        ComparedBenchmark result = compared.result();
        if (result.verdict() == BuildVerdict.OTHER_WORK) {
            result.time()
                    .ifPresent(
                            time -> remarks.add("time per event: " + BenchWords.change(time, compared.pairSeconds())));
        }
        Optional<String> deciding = decidingPart(result);
        deciding.ifPresent(
                any -> remarks.add("score: " + BenchWords.change(result.time().orElseThrow(), compared.pairSeconds())));
        result.typical()
                .filter(typical -> typical.verdict() != BuildVerdict.UNCLEAR)
                .ifPresent(typical -> remarks.add("most turns: " + BenchWords.change(typical, 0)
                        + "; the total includes waiting, and costs that come now and then"));
        result.parts().keySet().stream()
                .filter(name -> !deciding.equals(Optional.of(name)))
                .forEach(name -> remarks.add(part(compared, name)));
        compared.refuted().ifPresent(first -> remarks.add(refuted(first)));
        // An unclear answer next to a clear one would only confuse.
        result.otherClock()
                .filter(other -> other.verdict() == BuildVerdict.SLOWER || other.verdict() == BuildVerdict.FASTER)
                .ifPresent(other -> remarks.add((other.clock().equals("wall") ? "by wall time: " : "by CPU time: ")
                        + BenchWords.change(other, compared.pairSeconds())));
        if (compared.changed().get(AllocatedBytes.NAME) != null) {
            remarks.add(BenchWords.bytes(compared.changed().get(AllocatedBytes.NAME)));
        }
        return remarks;
    }

    private static String refuted(Change first) {
        return "the first "
                + (first.pairs().size() == 1 ? "pair" : first.pairs().size() + " pairs") + " seemed "
                + BenchWords.change(first, 0) + "; further ones did not confirm it";
    }

    private String indented(String line) {
        int width = style.width() - INDENT.length();
        return INDENT + (wraps && line.length() > width ? TextStyle.wrap(line, width, INDENT) : line) + "\n";
    }
}
