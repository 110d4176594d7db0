package dev.drydock.cli.bench;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ListText;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildFiles;
import dev.drydock.regression.build.Baseline;
import dev.drydock.regression.build.Builds;
import dev.drydock.regression.comparison.BuildComparison;
import dev.drydock.regression.comparison.ComparisonOrigin;
import dev.drydock.regression.comparison.TimeBudget;
import dev.drydock.regression.decision.DecisionRule;
import dev.drydock.regression.history.ResultFile;
import dev.drydock.regression.profile.Reasons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Prepares the two builds of a comparison, and compares them. */
final class BenchSession {
    private static final Duration LONG_TURN = Duration.ofMillis(100);

    /** Number of benchmarks above which an estimate of the duration is printed first. */
    private static final int FEW = 3;

    /** JMH flags for forks and warm-up, which a comparison plans itself. */
    private static final List<String> WITHOUT_EFFECT = List.of("wf", "wm", "wmb");

    /** Options that would keep another run from measuring what this one has left. */
    private static final List<String> LIMITS = List.of("--shard", "--budget");

    private final CommandLine command;
    private final BenchFlags flags;
    private final List<String> options;
    private final BenchAnswerOptions answers;

    /**
     * @param options the command-line words that are neither JMH flags nor patterns
     */
    BenchSession(CommandLine command, BenchFlags flags, List<String> options, BenchAnswerOptions answers) {
        this.command = command;
        this.flags = flags;
        this.options = options;
        this.answers = answers;
    }

    private void note(String sentence) {
        Console.note(command, sentence);
    }

    /**
     * Measures both builds and prints the answers.
     *
     * @param against the value of {@code --against}
     * @return the exit status, ignoring any signal
     */
    int compare(BenchSubject subject, Builds builds, String against, TimeBudget budget, Interruption interruption)
            throws IOException {
        DecisionRule rule = rule();
        warn();
        Optional<ResultFile> file = answers.file();
        Baseline named = builds.baseline(against);
        Build after = builds.current();
        Baseline baseline = builds.baselineOf(after, named, file.map(ResultFile::path), subject.benchmarksOf(after));
        if (baseline.build()
                .filter(before -> new BuildFiles(before).checksum().equals(new BuildFiles(after).checksum()))
                .isPresent()) {
            note("Both builds are identical, so every difference is noise.");
        }
        baseline.build()
                .filter(after::hasOtherPluginThan)
                .ifPresent(before -> note("warning: " + before.name() + " and " + after.name()
                        + " have no class in common. Check that both are versions of the plug-in."));
        boolean keepsLog = false;
        Path log = Files.createTempFile("drydock-bench", ".log");
        List<Build> sides =
                Stream.concat(baseline.build().stream(), Stream.of(after)).toList();
        try (BenchSubject.Started started = subject.start(sides, log)) {
            BuildComparison comparison = comparison(started, baseline, after, rule);
            forecast(comparison.benchmarks().size(), rule, subject.pairSeconds())
                    .filter(any -> budget.limit().isEmpty())
                    .ifPresent(this::note);
            BenchComparison.Ended ended = new BenchComparison(
                            rule.most(), this::again, answers.strict(), answers.json(), file, started.java())
                    .run(comparison, budget, command.getOut(), command.getErr(), interruption);
            if (!interruption.isAsked()) {
                subject.finish(started).forEach(this::note);
            }
            keepsLog = ended.anyFailed();
            return ended.exitStatus();
        } finally {
            if (keepsLog) {
                note("Output of the measured processes: " + log);
            } else {
                Files.deleteIfExists(log);
            }
        }
    }

    private BuildComparison comparison(
            BenchSubject.Started started, Baseline baseline, Build after, DecisionRule rule) {
        String machine = BenchMachine.name(started.java());
        String files = new BuildFiles(after).checksum();
        if (baseline.build().isEmpty()) {
            if (rule.most() != DecisionRule.DEFAULT_MAX_PAIRS) {
                note("warning: -f has no effect when only saved counts are compared; --budget limits the time");
            }
            return new BuildComparison(
                    started.race(),
                    answers.shard(),
                    baseline.saved(),
                    new ComparisonOrigin(baseline.name(), after.name(), machine, files, flags.ofWork()));
        }
        Build before = baseline.build().get();
        Reasons reasons = new Reasons(before, after, started.profiled());
        return new BuildComparison(
                started.race(),
                answers.shard(),
                rule,
                new ComparisonOrigin(before.name(), after.name(), machine, files, flags.ofWork()),
                result -> answers.withProfile() ? reasons.of(result) : List.of());
    }

    private DecisionRule rule() {
        int most = flags.count("f").orElse(DecisionRule.DEFAULT_MAX_PAIRS);
        if (most < 1) {
            throw new InputException(
                    "-f must be at least 1 in a comparison, which runs each build in separate" + " processes");
        }
        return DecisionRule.of(answers.margin(), most);
    }

    private void warn() {
        flags.time("r")
                .filter(turn -> turn.compareTo(LONG_TURN) > 0)
                .ifPresent(
                        turn -> note(
                                "warning: -r " + flags.value("r").get() + " makes turns so long that other load on"
                                        + " the machine can affect one build more than the other; use at most 100ms, ideally 20ms"));
        for (String flag : WITHOUT_EFFECT) {
            if (flags.has(flag)) {
                note("warning: -" + flag + " has no effect in a comparison");
            }
        }
    }

    /** Estimate for many benchmarks, with ways to reduce the time. */
    private Optional<String> forecast(int benchmarks, DecisionRule rule, double pairSeconds) {
        if (benchmarks <= FEW) {
            return Optional.empty();
        }
        int pairs = Math.min(BenchProgress.DEFAULT_PAIRS, rule.most());
        List<String> shorter = new ArrayList<>();
        if (flags.patterns().isEmpty()) {
            shorter.add("a pattern that selects some of them");
        }
        if (rule.most() > DecisionRule.DEFAULT_MIN_PAIRS) {
            shorter.add("-f " + DecisionRule.DEFAULT_MIN_PAIRS);
        }
        shorter.add("--budget");
        String hint = "; " + ListText.of(shorter, "or") + " reduces that";
        return Optional.of(
                benchmarks + " benchmarks take about " + BenchWords.roughly(benchmarks * pairs * pairSeconds) + hint);
    }

    /** Returns this command line for some benchmarks only, with more pairs. */
    private List<String> again(List<String> benchmarks, int mostPairs) {
        List<String> words = new ArrayList<>(List.of("drydock", "bench"));
        words.addAll(benchmarks);
        for (int i = 0; i < options.size(); i++) {
            if (LIMITS.contains(options.get(i))) {
                i++;
            } else if (!LIMITS.contains(options.get(i).replaceFirst("=.*", ""))) {
                words.add(options.get(i));
            }
        }
        // JMH's results of all benchmarks are not to be overwritten by those of some.
        words.addAll(flags.without("f", "rf", "rff"));
        words.addAll(List.of("-f", String.valueOf(mostPairs)));
        return words;
    }
}
