package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.text.CountText;
import dev.drydock.protocol.text.ListText;
import dev.drydock.record.CommandLineText;
import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.CountFinding.Broken;
import dev.drydock.regression.counts.CountFinding.Changed;
import dev.drydock.regression.counts.CountFinding.Gone;
import dev.drydock.regression.counts.CountFinding.New;
import dev.drydock.regression.counts.CountFinding.NotChecked;
import dev.drydock.regression.counts.CountFinding.Same;
import dev.drydock.regression.counts.Counts;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.text.Visible;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Report on exact counts: one sentence for each benchmark whose counts differ, and how to accept the new ones. */
final class BenchCountsText {
    private static final int EXAMPLES = 5;

    private final PrintWriter out;
    private final PrintWriter err;
    private final List<String> command;
    private BenchLabels labels = new BenchLabels(List.of());
    private List<List<String>> arguments = List.of(List.of());

    /**
     * @param command the start of a command line that accepts counts
     */
    BenchCountsText(PrintWriter out, PrintWriter err, List<String> command) {
        this.out = out;
        this.err = err;
        this.command = List.copyOf(command);
    }

    void labels(Collection<Benchmark> benchmarks) {
        labels = new BenchLabels(benchmarks);
    }

    /** Sets the rest of each command line that is needed to accept the counts. */
    void acceptWith(List<List<String>> arguments) {
        this.arguments = List.copyOf(arguments);
    }

    void note(String sentence) {
        err.println(sentence);
        err.flush();
    }

    /** Prints what changed for a benchmark; prints nothing if its counts are the accepted ones. */
    void print(CountFinding finding) {
        String label = labels.of(finding.benchmark()) + ": ";
        switch (finding) {
            case Same same -> {}
            case NotChecked unchecked -> out.println(label + "not checked, no exact counts to compare");
            case Changed changed -> changed.names().forEach(name -> out.println(label + change(changed, name)));
            case New fresh -> out.println(label + "new, with " + all(fresh.now()));
            case Gone gone -> out.println(label + "removed; it had " + all(gone.before()));
            case Broken broken -> {
                out.println(label + "failed");
                broken.message()
                        .lines()
                        .map(line -> Visible.of(line.strip()))
                        .forEach(line -> out.println("    " + line));
            }
        }
        out.flush();
    }

    private static String change(Changed changed, String name) {
        Double before = changed.before().exact().get(name);
        Double now = changed.now().exact().get(name);
        // A benchmark's own counter may have that name too.
        if (name.equals(Counts.MEAN_BYTES) && Objects.equals(before, now)) {
            double was = changed.before().meanBytes().orElseThrow();
            double is = changed.now().meanBytes().orElseThrow();
            return "allocates " + (is > was ? "more" : "less") + " on average: about " + Quantities.count(was)
                    + " bytes before, " + Quantities.count(is) + " now";
        }
        if (before != null && now != null) {
            Count count = new Count(before, now);
            return name.equals(AllocatedBytes.NAME) ? BenchWords.bytes(count) : BenchWords.count(name, count);
        }
        return (changed.before().varying().contains(name) ? "different in each run" : value(name, before))
                + " before, "
                + (now == null && changed.now().varying().contains(name) ? "different in each run" : value(name, now))
                + " now";
    }

    private static String value(String name, Double value) {
        return value == null ? "no count of " + Visible.of(name) : Quantities.count(value) + " " + Visible.of(name);
    }

    /** All exact counts of an operation, such as {@code 216 bytes, 17 events}. */
    private static String all(Counts counts) {
        List<String> values = new ArrayList<>();
        counts.exact().forEach((name, value) -> values.add(value(name, value)));
        return values.isEmpty() ? "no exact counts" : String.join(", ", values);
    }

    /** Returns the counts that the file has for a finding, or would have once it is accepted. */
    private static Stream<Counts> guarded(CountFinding finding) {
        return switch (finding) {
            case Same same -> Stream.of(same.before());
            case New fresh -> Stream.of(fresh.now());
            case Changed changed -> Stream.of(changed.now());
            default -> Stream.empty();
        };
    }

    /** Returns the counts that a finding leaves out in silence. */
    private static Stream<String> varying(CountFinding finding) {
        return guarded(finding)
                .flatMap(counts -> counts.varying().stream())
                .filter(name ->
                        !(finding instanceof Changed changed && changed.names().contains(name)));
    }

    private static boolean lacksBytes(Counts counts) {
        return !counts.exact().containsKey(AllocatedBytes.NAME)
                && !counts.varying().contains(AllocatedBytes.NAME);
    }

    /** Returns true if the accepted counts have bytes, but no mean that could be compared. Scenarios need none. */
    private static boolean lacksMean(CountFinding finding) {
        Stream<Counts> before = switch (finding) {
            case Same same -> Stream.of(same.before());
            case Changed changed -> Stream.of(changed.before());
            default -> Stream.empty();
        };
        return !finding.benchmark().isScenario()
                && before.anyMatch(
                        counts -> !lacksBytes(counts) && counts.meanBytes().isEmpty());
    }

    /**
     * Prints the number of benchmarks that differ, and returns the exit status.
     *
     * @param jdk the version of Java for which the file had counts
     */
    int summary(List<CountFinding> findings, Path file, boolean accepted, BenchmarkJava java, int jdk) {
        long same = findings.stream().filter(Same.class::isInstance).count();
        long broken = findings.stream().filter(Broken.class::isInstance).count();
        long unchecked = findings.stream().filter(NotChecked.class::isInstance).count();
        long others = findings.size() - same - broken - unchecked;
        String rest = (broken == 0 ? "" : ", " + broken + " failed")
                + (unchecked == 0 ? "" : ", " + unchecked + " not checked")
                + " (JDK " + java.version() + ")";
        boolean otherJdk = !accepted && jdk != java.feature();
        if (accepted) {
            out.println(file + ": " + others + " accepted, " + same + " unchanged" + rest);
        } else if (same + others == 0) {
            out.println("Nothing was compared with " + file + rest);
        } else if (others == 0) {
            out.println(CountText.of(same, "benchmark matches", "benchmarks match") + " "
                    + file
                    + (otherJdk ? " in all but bytes" : "")
                    + rest);
        } else {
            out.println(others + " of " + findings.size() + " differ from " + file + rest + ". If that is intended:");
            arguments.forEach(words -> out.println(Stream.concat(command.stream(), words.stream())
                    .map(CommandLineText::quoted)
                    .collect(Collectors.joining(" ", "    ", ""))));
        }
        List<String> varying = findings.stream()
                .flatMap(finding -> varying(finding)
                        .filter(name -> !(otherJdk && name.equals(AllocatedBytes.NAME)))
                        .map(name -> Visible.of(name) + " of " + labels.of(finding.benchmark())))
                .toList();
        if (!varying.isEmpty()) {
            out.println("Counts that vary are not checked: " + ListText.first(varying, EXAMPLES, ", "));
        }
        List<String> uncounted = findings.stream()
                .filter(finding -> guarded(finding).anyMatch(BenchCountsText::lacksBytes))
                .map(finding -> labels.of(finding.benchmark()))
                .toList();
        if (!otherJdk && !uncounted.isEmpty()) {
            out.println(
                    "Bytes are not checked if other threads work for a fixture or a group, or end on a Java before 21: "
                            + ListText.first(uncounted, EXAMPLES, ", "));
        }
        List<String> withoutMean = findings.stream()
                .filter(BenchCountsText::lacksMean)
                .map(finding -> labels.of(finding.benchmark()))
                .toList();
        if (!otherJdk && !withoutMean.isEmpty()) {
            out.println("Occasional allocations are not checked until --accept writes a comparable " + Counts.MEAN_BYTES
                    + ": " + ListText.first(withoutMean, EXAMPLES, ", "));
        }
        if (accepted && broken > 0 && jdk > 0 && jdk != java.feature()) {
            out.println(
                    "The bytes of JDK " + jdk + " were removed for failed benchmarks too: accept again once they run.");
        }
        if (otherJdk) {
            out.println("Allocated bytes were not checked, because the file has those of JDK " + jdk
                    + ": set JAVA_HOME to that, or accept the counts again.");
        }
        out.flush();
        if (broken > 0 || (!accepted && others > 0)) {
            return Exit.FAILED;
        }
        return accepted || same > 0 ? Exit.OK : Exit.ENVIRONMENT;
    }
}
