package dev.drydock.cli.bench;

import static dev.drydock.regression.counts.CountsCheck.NOT_OPTIMIZED;
import static java.util.function.Predicate.not;

import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.build.Builds;
import dev.drydock.regression.counts.AcceptedCounts;
import dev.drydock.regression.counts.CountFinding;
import dev.drydock.regression.counts.Counted;
import dev.drydock.regression.counts.CountsCheck;
import dev.drydock.regression.scenario.MeasuredScenario;
import dev.drydock.regression.scenario.ScenarioRace;
import dev.drydock.regression.turns.BenchmarkJava;
import dev.drydock.regression.turns.JmhCommand;
import dev.drydock.regression.turns.JmhRace;
import dev.drydock.regression.turns.Side;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Visible;
import dev.drydock.turns.ScenarioPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Compares exact counts with accepted ones, or accepts them. Benchmarks run in short processes without the JVM's
 * optimizing compiler, because that compiler removes some allocations at unpredictable times. An operation then
 * allocates what its code says, however busy the machine is.
 */
final class BenchCounts {
    /** Many benchmarks allocate more as their state grows, so changing these would change accepted counts. */
    private static final List<String> SHORT = List.of("-f", "1", "-wi", "1", "-w", "20ms", "-i", "2", "-r", "20ms");

    /** For the mean: a warm-up that is long enough to show allocations that come a few times a second. */
    private static final List<String> LONG = List.of("-f", "1", "-wi", "5", "-w", "300ms", "-i", "1", "-r", "1ms");

    private static final String[] FIXED = {"f", "wi", "w", "i", "r"};

    private static final String[] NOT_PASSED =
            Stream.concat(Stream.of(FIXED), BenchFlags.OF_PLAIN_RUNS.stream()).toArray(String[]::new);

    /** Flags that apply to scenarios, or have a warning of their own. */
    private static final List<String> WITHOUT_METHODS = Stream.concat(
                    Stream.of(NOT_PASSED), Stream.of("e", "jvmArgs", "jvmArgsAppend", "jvmArgsPrepend"))
            .toList();

    private static final ScenarioPlan ONE_RUN =
            new ScenarioPlan(1, 1, Duration.ZERO, Duration.ofHours(1), Duration.ofHours(1));

    private final Path file;
    private final boolean accept;
    private final BenchFlags flags;
    private final ScenarioOptions scenario;
    private final Function<Boolean, Builds> builds;
    private final BenchCountsText text;
    private final BooleanSupplier isStoppedSoon;
    private final AcceptedCounts accepted;
    private final BenchSelection selection;

    /** Names that have further lines in the file with other counts, as after a merge. */
    private final List<String> conflicting;

    private final List<CountFinding> findings = new ArrayList<>();

    /**
     * Reads the accepted counts.
     *
     * @param file with the accepted counts
     * @param accept whether to write the measured counts to the file
     * @param flags JMH's part of the command line, with patterns and scenarios; without any of these, everything in the
     *     file is measured
     * @param builds provides those for scenarios if given true, or else those with JMH benchmarks
     * @param isStoppedSoon asked after a failure; if the user has caused it, the run ends with a {@link CancellationException}
     * @throws InputException if the file cannot be used
     */
    BenchCounts(
            Path file,
            boolean accept,
            BenchFlags flags,
            ScenarioOptions scenario,
            Function<Boolean, Builds> builds,
            BenchCountsText text,
            BooleanSupplier isStoppedSoon) {
        this.file = file;
        this.accept = accept;
        this.flags = flags;
        this.scenario = scenario;
        this.builds = builds;
        this.text = text;
        this.isStoppedSoon = isStoppedSoon;
        AcceptedCounts lines = read();
        this.accepted = lines.accepting(List.of(), lines.jdk());
        this.selection = new BenchSelection(accepted, accept, flags);
        this.conflicting = lines.all().stream()
                .filter(not(accepted.all()::contains))
                .map(each -> Visible.of(each.benchmark().name()))
                .distinct()
                .toList();
    }

    private AcceptedCounts read() {
        Path folder = file.toAbsolutePath().getParent();
        if (accept && !Files.isWritable(folder)) {
            throw new InputException("cannot write " + file + ": " + folder
                    + (Files.exists(folder) ? " is not writable" : " does not exist"));
        }
        if (!Files.exists(file)) {
            if (accept) {
                return new AcceptedCounts(0, List.of());
            }
            throw new InputException("there is no file " + file + " with accepted counts; --accept creates it");
        }
        return AcceptedCounts.read(file);
    }

    /** Measures, reports changes, and returns the exit status. */
    int run() throws Mistakes, IOException {
        Stream.concat(Stream.of(FIXED), selection.isWholeFile() ? Stream.of("p") : Stream.empty())
                .filter(flags::has)
                .forEach(flag -> text.note("warning: --counts overrides -" + flag));
        BenchFlags.OF_PLAIN_RUNS.stream()
                .filter(flags::has)
                .forEach(flag -> text.note("warning: -" + flag + " has no effect with --counts"));
        if (flags.has("e") && selection.isWholeFile() && accepted.all().stream().anyMatch(Counted::isScenario)) {
            text.note("warning: -e does not exclude scenarios; name those to check instead");
        }
        if (!flags.ofWork(FIXED).isEmpty()) {
            text.note("warning: " + file
                    + " does not record flags such as -t or -jvmArgs, so accept and check it with the same ones");
        }
        conflicting.forEach(name -> text.note("warning: " + file + " has conflicting lines for " + name
                + ", and only the first counts; --accept removes the others"));
        List<MeasuredScenario> scenarios = scenarios();
        if (scenarios.isEmpty() && !scenario.plugins().isEmpty()) {
            text.note("warning: --plugin has no effect, because no scenario is measured");
        }
        if (accepted.all().isEmpty() && !accept && flags.patterns().isEmpty()) {
            text.note("warning: " + file + " has no counts, so every benchmark is measured, and is new");
        }
        List<String> patterns = selection.patterns();
        boolean hasMethods = !patterns.isEmpty() || (flags.patterns().isEmpty() && !selection.isWholeFile());
        Optional<Build> build = hasMethods ? Optional.of(buildOfMethods()) : Optional.empty();
        if (!hasMethods) {
            flags.others(WITHOUT_METHODS)
                    .forEach(flag -> text.note("warning: -" + flag + " does not apply to scenarios"));
        }
        BenchmarkJava java = build.map(
                        each -> BenchMachine.java(flags, List.of(each), wantedJdk(scenarios), text::note))
                .orElseGet(BenchmarkJava::own);
        CountsCheck check = checkOn(java.feature(), !scenarios.isEmpty());
        Path log = Files.createTempFile("drydock-counts", ".log");
        try {
            build.ifPresent(each -> selection
                    .removed(measureMethods(each, java, patterns, check, log))
                    .forEach(gone -> add(new CountFinding.Gone(gone.benchmark(), gone.counts()))));
            measureScenarios(scenarios, build, check, log);
        } finally {
            Files.deleteIfExists(log);
        }
        if (accept) {
            accepted.accept(file, findings, java.feature());
        }
        text.acceptWith(selection.accepting(findings, java.feature()));
        return text.summary(findings, file, accept, java, accepted.jdk());
    }

    private Build buildOfMethods() {
        Builds available = builds.apply(false);
        if (available.fallsBackOnDrydock()
                && selection.methods().stream()
                        .anyMatch(each -> !each.benchmark().name().startsWith("dev.drydock."))) {
            throw new InputException(file + " has counts of your own benchmarks, but this folder has no pom.xml or"
                    + " build.gradle: run the command in your project, or use --jar or --build");
        }
        available.noteFallback();
        return available.current();
    }

    /** A file is for one version of Java, and scenarios run on Drydock's own. */
    private OptionalInt wantedJdk(List<MeasuredScenario> scenarios) {
        if (!scenarios.isEmpty()) {
            return OptionalInt.of(BenchmarkJava.own().feature());
        }
        return accept && selection.isWholeFile() ? OptionalInt.empty() : OptionalInt.of(accepted.jdk());
    }

    private CountsCheck checkOn(int jdk, boolean hasScenarios) {
        int own = BenchmarkJava.own().feature();
        if (hasScenarios && jdk != own && (accept || jdk == accepted.jdk())) {
            text.note("warning: scenarios run on JDK " + own + " and the benchmarks on JDK " + jdk
                    + ", but a file of counts is for one JDK: use a separate file for the scenarios");
        }
        if (accept
                && accepted.jdk() != jdk
                && !accepted.all().isEmpty()
                && (!selection.isWholeFile() || flags.has("e"))) {
            throw new InputException(file + " has counts for JDK " + accepted.jdk() + ", and this is JDK " + jdk
                    + ": remove the pattern or -e to accept all counts again");
        }
        return new CountsCheck(accepted, jdk, accept);
    }

    private void add(CountFinding finding) {
        if (finding instanceof CountFinding.Broken && isStoppedSoon.getAsBoolean()) {
            throw new CancellationException();
        }
        findings.add(finding);
        text.print(finding);
    }

    /** Returns the benchmarks that were measured. */
    private List<Benchmark> measureMethods(
            Build build, BenchmarkJava java, List<String> patterns, CountsCheck check, Path log) {
        List<Counted> methods = selection.methods();
        text.labels(methods.stream().map(Counted::benchmark).toList());
        if (BenchPatterns.mismatch(patterns, List.of(build)).isPresent()
                && !selection.removed(List.of()).isEmpty()) {
            return List.of();
        }
        if (!selection.isWholeFile()) {
            BenchPatterns.unused(patterns, List.of(build)).forEach(text::note);
        }
        Function<List<String>, JmhRace> start = length -> {
            List<String> words = Stream.of(length, flags.without(NOT_PASSED), List.of("--"), patterns)
                    .flatMap(List::stream)
                    .toList();
            JmhCommand command = new JmhCommand(java, words, selection.values());
            return JmhRace.start(List.of(Side.of(build)), command, log, new Random());
        };
        boolean withMeans = accept
                || methods.stream().anyMatch(each -> each.counts().meanBytes().isPresent());
        List<Benchmark> there = new ArrayList<>();
        try (JmhRace race = start.apply(SHORT);
                JmhRace longer = withMeans ? start.apply(LONG) : null) {
            if (!selection.isWholeFile()) {
                BenchPatterns.unusedParams(flags, race.benchmarks()).forEach(text::note);
            }
            text.labels(
                    Stream.concat(race.benchmarks().stream(), methods.stream().map(Counted::benchmark))
                            .map(Counted::withoutMode)
                            .distinct()
                            .toList());
            for (Benchmark benchmark : race.benchmarks()) {
                Benchmark any = Counted.withoutMode(benchmark);
                if (!there.contains(any) && selection.isWanted(any)) {
                    there.add(any);
                    add(check.check(
                            any,
                            ignored -> turns(race, benchmark),
                            ignored -> withMeans ? turns(longer, benchmark) : List.of()));
                }
            }
        }
        return there;
    }

    private static List<ProcessTurn> turns(JmhRace race, Benchmark benchmark) {
        return race.round(benchmark, List.of(NOT_OPTIMIZED));
    }

    /** Scenarios named on the command line, or else in the file. */
    private List<MeasuredScenario> scenarios() {
        List<MeasuredScenario> scenarios = new ArrayList<>();
        if (selection.isWholeFile()) {
            for (Counted each : accepted.all()) {
                if (each.isScenario()) {
                    String name = each.benchmark().name();
                    if (ScenarioBenchmarks.exists(name)) {
                        scenarios.add(
                                measured(name, scenario.with(each.benchmark().params())));
                    } else {
                        add(new CountFinding.Gone(each.benchmark(), each.counts()));
                    }
                }
            }
        }
        for (String word : flags.patterns()) {
            if (ScenarioBenchmarks.isScenario(word)) {
                Map<String, String> keys = selection.spelling(word, scenario.changedKeys());
                scenarios.add(measured(
                        selection.spelling(word),
                        keys.equals(scenario.changedKeys()) ? scenario : scenario.with(keys)));
            }
        }
        return scenarios;
    }

    private MeasuredScenario measured(String name, ScenarioOptions options) {
        MeasuredScenario measured = ScenarioBenchmarks.of(name, options);
        ScenarioBenchmarks.unusedPlugins(name, options).ifPresent(text::note);
        return measured;
    }

    private void measureScenarios(
            List<MeasuredScenario> scenarios, Optional<Build> ofMethods, CountsCheck check, Path log) {
        if (scenarios.isEmpty()) {
            return;
        }
        text.labels(scenarios.stream().map(MeasuredScenario::benchmark).toList());
        List<String> java = Stream.concat(NOT_OPTIMIZED.stream(), flags.jvmArguments().stream())
                .toList();
        Builds available = builds.apply(true);
        Build build = ofMethods.map(available::beside).orElseGet(available::current);
        try (ScenarioRace race = new ScenarioRace(List.of(build), scenarios, ONE_RUN, java, log, new Random())) {
            for (Benchmark benchmark : race.benchmarks()) {
                add(check.check(benchmark, race::round));
            }
            race.notes().forEach(text::note);
        }
    }
}
