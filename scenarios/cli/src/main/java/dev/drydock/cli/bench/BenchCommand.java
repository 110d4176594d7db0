package dev.drydock.cli.bench;

import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.files.FileTree;
import dev.drydock.regression.BrokenBenchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.build.BuildOptions;
import dev.drydock.regression.build.Builds;
import dev.drydock.regression.build.SeveralJarsException;
import dev.drydock.regression.comparison.TimeBudget;
import dev.drydock.regression.scenario.MeasuredScenario;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.regression.turns.JmhRun;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs benchmarks, or compares those of two builds. */
@Command(
        name = "bench",
        preprocessor = BenchArguments.class,
        header = "Run JMH benchmarks and detect performance regressions.",
        description = {
            "",
            "Use --against to compare your build with a baseline. The two builds take turns running"
                    + " for 20 ms each, so background load affects them equally. Each benchmark is reported as"
                    + " 'no difference', 'slower', 'faster' or 'unclear'. A comparison takes one to three"
                    + " minutes. Without --against, JMH runs as usual.",
            "",
            "Standard JMH flags, such as -p size=10,1000, -t 4, -prof gc and -jvmArgs \"-Xmx1g\","
                    + " work as usual. Three flags have a different meaning when you compare builds. The -f"
                    + " flag sets the maximum number of JVM forks for each build (default: 40); confirming a slowdown can double it. The forks of the"
                    + " two builds take turns, and -i sets the number of turns (default: 100). The -r flag sets"
                    + " the length of each turn (default: 20ms).",
            "",
            "With scenarios, each --plugin must be a jar or a folder of jars. The baseline replaces only the first."
        },
        exitCodeList = {
            "0:performance is unchanged or has improved",
            "1:a benchmark got slower or failed, or its counts changed",
            "3:no comparison finished, or a build failed",
            "130:stopped by Ctrl-C (143 for SIGTERM); results so far are printed"
        },
        footer = {
            "  # is the working tree slower than the main branch?",
            "  drydock bench PickBenchmark --against main",
            "  # compare any two JMH benchmark jars",
            "  drydock bench --jar new.jar --against old.jar",
            "  # take a shorter measurement with a single parameter value",
            "  drydock bench Pick -f 6 -p policy=random --against main",
            "  # run shard 2 of 4 of a large suite for 20 minutes",
            "  drydock bench --against main --shard 2/4 --budget 20m",
            "  # benchmark a whole scenario",
            "  drydock bench leader-partition --against main",
            "  # find the commit that caused a slowdown",
            "  drydock bench --history results.jsonl",
            "  # run JMH without comparing builds",
            "  drydock bench --jar new.jar -wi 5 -i 5 -f 1 -prof gc"
        })
public final class BenchCommand implements Callable<Integer> {
    /** Drydock's options that only apply to a comparison. */
    private static final Set<String> COMPARING =
            Set.of("--margin", "--strict", "--save", "--json", "--no-profile", "--budget", "--shard");

    private static final Set<String> WITH_HISTORY = Set.of("--history", "--margin", "--json", "--full");

    /** JMH flags that print information and exit. */
    private static final String[] QUESTIONS = {"l", "lp", "lprof", "lrf"};

    @Parameters(
            arity = "0..*",
            paramLabel = "PATTERN",
            completionCandidates = Names.Scenarios.class,
            description = "Regular expressions that match benchmark names. You can also specify scenario files or"
                    + " names of ready-made scenarios. Default: all benchmarks.")
    private List<String> patterns = new ArrayList<>();

    @Option(
            names = "--jar",
            paramLabel = "JAR",
            description = "Jar with the benchmarks to measure, or a folder of jars, which are loaded in the order"
                    + " of their names. By default, the jar is built"
                    + " from the current checkout.")
    private Path jar;

    @Option(
            names = "--against",
            paramLabel = "BASELINE",
            completionCandidates = Names.OnlyFiles.class,
            description = "Baseline to compare against: a jar, a commit, a branch, or a file written by --save."
                    + " The ten most recent commits are cached in ~/.cache/drydock.")
    private String against;

    @Option(
            names = "--build",
            paramLabel = "COMMAND",
            description = "Shell command that builds a checkout. By default, the command is chosen based on"
                    + " whether the checkout contains pom.xml, mvnw or gradlew.")
    private String build;

    @Mixin
    private BenchAnswerOptions answers;

    @Option(
            names = "--counts",
            paramLabel = "FILE",
            description = "Compare exact counts, such as simulated events and allocated bytes, with the baseline in"
                    + " FILE. No second build is needed. Without a pattern, every benchmark in FILE is measured.")
    private Path counts;

    @Option(names = "--accept", description = "Save the measured counts to the --counts file as the new baseline.")
    private boolean accept;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Analyze a file written by --save to find the builds in which performance changed. No"
                    + " benchmarks are run. An HTML page with charts is also generated.")
    private Path history;

    @Option(
            names = "--peers",
            description = "Benchmark Drydock against similar projects. Requires a Drydock checkout. Use PATTERN to"
                    + " select tables by title or project.")
    private boolean peers;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    private BenchFlags flags = new BenchFlags();

    private List<String> options = List.of();

    /** Stores JMH's part of the command line, and all other options as typed. */
    void set(BenchFlags flags, List<String> options) {
        this.flags = flags;
        this.options = options;
    }

    @Override
    public Integer call() throws IOException {
        try {
            return answer();
        } catch (SeveralJarsException e) {
            StringBuilder text = new StringBuilder(e.getMessage())
                    .append(" Run one command for each")
                    .append(counts == null ? ":" : ", and give each its own file of counts:");
            for (List<String> choice : e.choices()) {
                text.append("\n  drydock bench");
                Stream.of(options, flags.words(), choice)
                        .flatMap(List::stream)
                        .forEach(word -> text.append(' ').append(CommandLineText.quoted(word)));
            }
            throw new InputException(text.toString());
        }
    }

    private int answer() throws IOException {
        if (history != null) {
            return showHistory();
        }
        checkOptions();
        boolean isScenario = patterns.stream().anyMatch(ScenarioBenchmarks::isScenario);
        if (scenario.changesScenario() && !isScenario) {
            note("warning: --model and --set have no effect, because the command names no scenario");
        }
        if (!isScenario && counts == null && !scenario.plugins().isEmpty()) {
            note("warning: --plugin has no effect, because the command names no scenario");
        }
        patterns.stream()
                .filter(ScenarioBenchmarks::mayNameMethod)
                .forEach(word -> note("'" + word + "' is a ready-made scenario; for a method, use '." + word + "'"));
        if (peers) {
            if (counts != null) {
                note("warning: --counts is not checked with --peers: run it as a separate command");
            }
            flags.check();
            return new BenchPeers(spec.commandLine(), flags).run(builds(false));
        }
        if (counts != null) {
            return counts();
        }
        if (!isScenario && (against == null || flags.has(QUESTIONS))) {
            Build built = builds(false).current();
            return JmhRun.run(
                    built, BenchmarkJava.ofProject(List.of(built), OptionalInt.empty(), this::note), flags.words());
        }
        flags.check();
        TimeBudget budget = answers.startBudget();
        Builds builds = builds(isScenario);
        if (against != null) {
            builds.makePlugins(Optional.of(against));
        }
        BenchSubject subject = isScenario ? scenarios() : new BenchSuites(flags, this::note);
        return Interruption.during(
                spec,
                "Stopped before anything was measured.",
                interruption -> new BenchSession(spec.commandLine(), flags, options, answers)
                        .compare(subject, builds, against, budget, interruption));
    }

    private int showHistory() {
        Stream.concat(options.stream().filter(word -> word.startsWith("--")), flags.without().stream())
                .map(word -> word.replaceFirst("=.*", ""))
                .filter(word -> !WITH_HISTORY.contains(word))
                .findFirst()
                .ifPresent(word -> {
                    throw new InputException("--history does not measure anything: remove " + word);
                });
        return new BenchHistory(history, patterns, answers.margin(), answers.json())
                .print(spec.commandLine(), Console.style(spec.commandLine()));
    }

    private void checkOptions() {
        patterns.stream().filter(word -> word.endsWith(".jar")).findFirst().ifPresent(word -> {
            throw new InputException(
                    "a jar must be given with --jar: drydock bench --jar " + CommandLineText.quoted(word)
                            + (against == null ? "" : " --against " + CommandLineText.quoted(against)));
        });
        if (accept && counts == null) {
            throw new InputException("--accept needs --counts FILE, the file to write to");
        }
        if (against != null && (counts != null || peers)) {
            throw new InputException((peers ? "--peers compares with other projects" : "--counts compares with a file")
                    + " and --against with a build: remove one of them");
        }
        answers.save().ifPresent(file -> protect("--save", file.toString()));
        Optional.ofNullable(against).ifPresent(words -> protect("--against", words));
        Optional.ofNullable(counts).ifPresent(file -> protect("--counts", file.toString()));
        Optional.ofNullable(jar).ifPresent(file -> protect("--jar", file.toString()));
        if (against != null) {
            return;
        }
        List<String> needless = options.stream()
                .map(word -> word.replaceFirst("=.*", ""))
                .filter(COMPARING::contains)
                .toList();
        if (!needless.isEmpty()) {
            String why = counts == null && !peers
                    ? " only applies to comparisons: name the older build with --against, or remove it"
                    : " does not apply to " + (peers ? "--peers" : "--counts") + ": remove it";
            throw new InputException(needless.getFirst() + why);
        }
    }

    /** Refuses to let JMH write to the file of an option. */
    private void protect(String option, String file) {
        for (String flag : List.of("o", "rff")) {
            Optional<String> unnamed = flags.value("rf")
                    .filter(any -> flag.equals("rff"))
                    .map(format -> "jmh-result." + format.toLowerCase(Locale.ROOT));
            if (flags.value(flag)
                    .or(() -> unnamed)
                    .filter(output -> isSame(output, file))
                    .isPresent()) {
                throw new InputException(
                        "-" + flag + " would overwrite the file of " + option + ": choose another name for -" + flag);
            }
        }
    }

    private static boolean isSame(String one, String other) {
        return path(one)
                .flatMap(first -> path(other).filter(second -> FileTree.isSame(first, second)))
                .isPresent();
    }

    private static Optional<Path> path(String text) {
        try {
            return Optional.of(Path.of(text).toAbsolutePath().normalize());
        } catch (InvalidPathException noFile) {
            return Optional.empty();
        }
    }

    private int counts() throws IOException {
        flags.check();
        List<String> command = new ArrayList<>(List.of("drydock", "bench"));
        command.addAll(options);
        command.add("--accept");
        PrintWriter err = spec.commandLine().getErr();
        try (Interruption interruption = new Interruption(err, "Stopped; no counts were written.")) {
            Builds ofScenarios = builds(true);
            ofScenarios.makePlugins(Optional.empty());
            Function<Boolean, Builds> builds = scenarios -> scenarios ? ofScenarios : builds(false);
            BenchCountsText text = new BenchCountsText(spec.commandLine().getOut(), err, command);
            BooleanSupplier isStoppedSoon = () -> {
                LockSupport.parkNanos(BrokenBenchmark.STOP_DELAY.toNanos());
                return interruption.isAsked();
            };
            try {
                return interruption.exitStatus(
                        new BenchCounts(counts, accept, flags, scenario, builds, text, isStoppedSoon).run());
            } catch (CancellationException stopped) {
                return interruption.exitStatus(Exit.FAILED);
            }
        }
    }

    private BenchSubject scenarios() {
        List<MeasuredScenario> measured = new ArrayList<>();
        for (String word : patterns) {
            if (!ScenarioBenchmarks.isScenario(word)) {
                throw new InputException("scenarios and JMH benchmarks must be compared in separate runs:"
                        + " remove "
                        + word + " or the scenario");
            }
            measured.add(ScenarioBenchmarks.of(word, scenario));
            ScenarioBenchmarks.unusedPlugins(word, scenario).ifPresent(this::note);
        }
        if (against == null) {
            throw new InputException("a scenario can only be compared with an older build: name it with"
                    + " --against, or use drydock run " + CommandLineText.quoted(patterns.getFirst()));
        }
        return new BenchScenario(flags, measured);
    }

    private Builds builds(boolean scenarios) {
        return new Builds(new BuildOptions(
                Path.of("").toAbsolutePath(),
                Optional.ofNullable(jar),
                Optional.ofNullable(build),
                scenarios,
                scenarios ? scenario.plugins() : List.of(),
                Stream.of(
                                answers.save(),
                                Optional.ofNullable(counts),
                                Optional.ofNullable(against).flatMap(BenchCommand::path))
                        .flatMap(Optional::stream)
                        .toList(),
                this::note));
    }

    private void note(String sentence) {
        Console.note(spec.commandLine(), sentence);
    }
}
