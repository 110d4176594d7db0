package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.record.BlockStore;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Comparing;
import dev.drydock.record.Machine;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialCommand;
import dev.drydock.scenario.Measuring;
import dev.drydock.scenario.Precision;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.CompletedScenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.program.ProgramProvider;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The way from a scenario's text, settings and plug-ins to the record of its run. The commands, the lab page and JUnit all
 * take it, so they get the same results.
 *
 * <pre>{@code
 * RunRecord record = ScenarioRun.of(ScenarioText.read(file), "measure.trials=5").run();
 * }</pre>
 *
 * <p>An instance is a scenario that has been read without errors. It is immutable and can be run any number of times. A host
 * that shows progress or stops a run early takes a {@link #runner}, and then asks for its {@link #record}.
 */
public final class ScenarioRun {
    private final ScenarioText text;
    private final List<Setting> settings;
    private final Protocols protocols;
    private final Loaded loaded;
    private final Labels labels;

    /** Number of trials of each variant; empty if all have the scenario's. */
    private final List<Integer> ownTrials;

    /** True if a pilot gives each variant its own warm-up, and not all the longest. */
    private final boolean ownWarmups;

    /** Printed when it is first needed, which takes as much memory as a short trial. */
    private volatile String resolved;

    /**
     * What the record says about the run; none of it changes a trial.
     *
     * @param command null for {@code drydock run} with the settings, or {@code drydock compare}
     */
    private record Labels(ScenarioText source, Ranking ranking, String command, boolean withRemarks) {}

    /**
     * What is ranked.
     *
     * @param comparing null if nothing is
     * @param options of {@code drydock compare}, including the settings; null if it was not set up as by that command
     */
    private record Ranking(
            Comparing comparing,
            List<String> options,
            AddedReferences added,
            Optional<ComparisonSetup.Current> current) {
        Ranking(Comparing comparing, List<String> options, AddedReferences added) {
            this(comparing, options, added, Optional.empty());
        }
    }

    private ScenarioRun(ScenarioText text, List<Setting> settings, Protocols protocols, Loaded loaded, Labels labels) {
        this(text, settings, protocols, loaded, labels, List.of(), false);
    }

    private ScenarioRun(
            ScenarioText text,
            List<Setting> settings,
            Protocols protocols,
            Loaded loaded,
            Labels labels,
            List<Integer> ownTrials,
            boolean ownWarmups) {
        this.ownWarmups = ownWarmups;
        this.ownTrials = List.copyOf(ownTrials);
        this.text = text;
        this.settings = List.copyOf(settings);
        this.protocols = protocols;
        this.loaded = labels.withRemarks() ? loaded : new Loaded(loaded.scenario(), loaded.variants(), List.of());
        this.labels = labels;
    }

    /**
     * Reads a scenario, with the protocols and policies on the class path.
     *
     * @param settings each {@code key=value}, as after {@code --set}
     * @throws Mistakes with every error in the file and the settings
     */
    public static ScenarioRun of(ScenarioText text, String... settings) {
        return of(text, List.of(settings), List.<Path>of());
    }

    /**
     * Reads a scenario that needs plug-ins.
     *
     * @param settings each {@code key=value}, as after {@code --set}
     * @param plugins jars, as after {@code --plugin}
     * @throws InputException if a jar cannot be used, or {@link Mistakes} with every error in the file and the settings
     */
    public static ScenarioRun of(ScenarioText text, List<String> settings, List<Path> plugins) {
        return of(text, settings.stream().map(Setting::parse).toList(), Protocols.with(plugins));
    }

    /**
     * Reads a scenario for a host that names settings in its own way, or finds providers itself.
     *
     * @throws Mistakes with every error in the file and the settings
     */
    public static ScenarioRun of(ScenarioText text, List<Setting> settings, Protocols protocols) {
        ScenarioText noting = NotedFiles.noting(text);
        CompletedScenario read = CompletedScenario.of(new ScenarioLoader(protocols), noting, settings);
        return new ScenarioRun(
                noting,
                read.settings(),
                protocols,
                read.loaded(),
                new Labels(text, new Ranking(null, null, AddedReferences.NONE), null, true));
    }

    /** Returns the scenario without the model that it or a setting names, for the machine that the model describes. */
    public ScenarioRun unmodelled() {
        return new ScenarioRun(
                text, settings, protocols, new ScenarioLoader(protocols).loadUnmodelled(text, settings), labels);
    }

    /**
     * Returns the run that ranks the scenario's policies or protocols, as {@code drydock compare} does.
     *
     * @throws InputException if the choices do not fit the scenario, or there is nothing to compare
     */
    public ScenarioRun compared(ComparisonChoices choices) {
        ComparisonSetup setup = new ComparisonSetup(this, choices);
        List<String> options = settingWords();
        addOption(options, "--by", choices.by());
        addOption(options, "--policies", choices.policies());
        addOption(options, "--measure", choices.measure());
        addOption(options, "--baseline", choices.baseline());
        if (trials() == 1 && choices.trials() != ComparisonChoices.USUAL.trials()) {
            addOption(options, "--trials", Integer.toString(choices.trials()));
        }
        if (!choices.withReferences()) {
            options.add("--no-references");
        }
        return new ScenarioRun(text, setup.settings(), protocols, setup.loaded(), labels)
                .ranked(new Ranking(setup.comparing(), options, setup.added(), setup.current()));
    }

    private List<String> settingWords() {
        List<String> words = new ArrayList<>();
        settings.forEach(setting -> addOption(words, "--set", setting.text()));
        return words;
    }

    private static void addOption(List<String> words, String option, String value) {
        if (value != null) {
            words.addAll(List.of(option, value));
        }
    }

    /** Returns this run with the variants as they are, ranked as an earlier record says; null for no ranking. */
    public ScenarioRun ranking(Comparing comparing) {
        return ranked(new Ranking(comparing, null, AddedReferences.NONE));
    }

    /** Returns this run ranked as an earlier run of it was, with expectations for the same reference policies. */
    public ScenarioRun rankedAs(RunRecord earlier) {
        return ranked(new Ranking(earlier.comparing(), null, AddedReferences.of(earlier)));
    }

    private ScenarioRun ranked(Ranking ranking) {
        return with(new Labels(labels.source(), ranking, labels.command(), labels.withRemarks()));
    }

    /** Returns this run with the command that its record and messages give for repeating it. */
    public ScenarioRun repeatedBy(String command) {
        return with(new Labels(labels.source(), labels.ranking(), command, labels.withRemarks()));
    }

    /** Returns this run with another name and text of its file in the record. */
    public ScenarioRun writtenAs(ScenarioText source) {
        // A run that is repeated from its source needs the text to which its settings were applied.
        String kept = RunInputs.needsSource(this) ? text.text() : source.text();
        return with(new Labels(
                new ScenarioText(source.name(), kept, source.files()),
                labels.ranking(),
                labels.command(),
                labels.withRemarks()));
    }

    /** Returns this run without warnings about keys that have no effect, for a text that lists every key. */
    public ScenarioRun withoutRemarks() {
        return with(new Labels(labels.source(), labels.ranking(), labels.command(), false));
    }

    private ScenarioRun with(Labels others) {
        return new ScenarioRun(text, settings, protocols, loaded, others, ownTrials, ownWarmups);
    }

    /** See {@link PointRuns#of}. */
    ScenarioRun ofPoints(List<Setting> all, Loaded points) {
        return new ScenarioRun(text, all, protocols, points, labels, List.of(), true).ranking(null);
    }

    /**
     * Returns this run with its own number of trials for each variant.
     *
     * @throws IllegalArgumentException unless there is a number of at least 1 for each variant
     */
    public ScenarioRun withTrials(List<Integer> byVariant) {
        if (byVariant.size() != loaded.variants().size() || Collections.min(byVariant) < 1) {
            throw new IllegalArgumentException("each of the "
                    + loaded.variants().size() + " variants must have at least 1 trial, not " + byVariant);
        }
        return new ScenarioRun(text, settings, protocols, loaded, labels, byVariant, ownWarmups);
    }

    /** Simulates and checks all trials, with a thread for each processor. */
    public RunRecord run() {
        Runner runner = runner(RunProgress.SILENT);
        runner.run();
        return record(runner);
    }

    /**
     * Merges the trials that a source supplies. The results equal those of {@link #run()}.
     *
     * @param jobs max number of trials that are ordered at once
     */
    public RunRecord run(TrialSource source, int jobs) {
        Runner runner = runner(Shard.WHOLE, BlockStore.inMemory(), new OrderedTrials(this, source), RunProgress.SILENT);
        runner.run(jobs);
        return record(runner);
    }

    /** Returns a runner that simulates all trials on several threads; it has not started. */
    public Runner runner(RunProgress progress) {
        return runner(Shard.WHOLE, BlockStore.inMemory(), Runner::simulate, progress);
    }

    /** Like the other method, with this number of trials of each variant in place of the scenario's. */
    public Runner runner(int trials, RunProgress progress) {
        return withTrials(each(trials)).runner(progress);
    }

    /** Returns a runner whose trials take place in another way, such as live. No precision adds to their number. */
    public Runner runnerOn(TrialRunner world, int trials) {
        // Live trials are compared in turns, so all variants go on together.
        RunPlan plan =
                new RunPlan(Schedule.interleaved(each(trials), Shard.WHOLE), true, BlockStore.inMemory(), false, false);
        List<Variant> variants =
                loaded.variants().stream().map(ScenarioRun::withoutPrecision).toList();
        return new Runner(variants, protocols, plan, Runner.checking(world), RunProgress.SILENT);
    }

    private static Variant withoutPrecision(Variant variant) {
        Measuring measure = variant.scenario().measure();
        Measuring fixed = new Measuring(
                measure.warmupNanos(),
                measure.trials(),
                measure.intervalNanos(),
                measure.confidence(),
                measure.untilLeader(),
                Precision.NONE,
                measure.start());
        return new Variant(variant.settings(), variant.scenario().measured(fixed), variant.refused());
    }

    Runner runner(Shard shard, BlockStore blocks, Runner.Finishing finishing, RunProgress progress) {
        return repeatable(new Runner(loaded.variants(), protocols, plan(shard, blocks), finishing, progress));
    }

    /** A ranking compares trials in pairs, so with a precision its variants go on together. */
    private RunPlan plan(Shard shard, BlockStore blocks) {
        return new RunPlan(
                Schedule.interleaved(trialsByVariant(), shard), comparing().isPresent(), blocks, false, ownWarmups);
    }

    List<Integer> trialsByVariant() {
        return ownTrials.isEmpty() ? each(trials()) : ownTrials;
    }

    private List<Integer> each(int trials) {
        return Collections.nCopies(loaded.variants().size(), trials);
    }

    /** Returns a runner that simulates only the trial with this number, from 1, of each variant. */
    public Runner runnerOfTrial(int number) {
        long seed = TrialSeeds.of(loaded.scenario().seed(), number);
        return repeatable(new Runner(
                loaded.variants().stream().map(ScenarioRun::once).toList(),
                protocols,
                1,
                (spec, first, one) -> TrialChecks.prepare(spec, seed, true, protocols.measureProviders())
                        .run(seed, number, () -> false),
                RunProgress.SILENT));
    }

    /** Returns a variant of which one trial says everything; a single trial cannot determine the warm-up. */
    private static Variant once(Variant variant) {
        Measuring measure = variant.scenario().measure();
        return new Variant(
                variant.settings(),
                variant.scenario().measured(measure.fixed(measure.warmupNanos().orElse(0), measure.intervalNanos(), 1)),
                variant.refused());
    }

    /** Returns a runner for a host with one thread, such as a web page. */
    public SlicedRunner slicedRunner() {
        return repeatable(new SlicedRunner(loaded.variants(), protocols, plan(Shard.WHOLE, BlockStore.inMemory())));
    }

    private <R extends Run> R repeatable(R run) {
        RunPrograms.requireConsent(this);
        String command = command();
        if (TrialCommand.repeatsTrials(command)) {
            run.repeatedBy(command);
        }
        return run;
    }

    /** Returns the record of one of its runners that has just ended or was stopped. */
    public RunRecord record(Run run) {
        return record(run, RunRecords.machine(run.startedAt()));
    }

    /** Like the other method, for a host that describes its machine itself. */
    public RunRecord record(Run run, Machine machine) {
        return ProvidedSections.added(
                new RunRecords(this).of(run, machine), protocols.sections().values());
    }

    /** Returns the scenario, its variants, and the warnings about it. */
    public Loaded loaded() {
        return loaded;
    }

    /** Returns the protocols, policies and other providers that the scenario can name. */
    public Protocols protocols() {
        return protocols;
    }

    /** Returns the number of trials of each variant; the minimum if a precision is set. */
    public int trials() {
        return loaded.scenario().measure().trials();
    }

    /** Returns the scenario as YAML, with the settings applied and every default filled in. */
    public String resolved() {
        if (resolved == null) {
            resolved = new ScenarioLoader(protocols).print(loaded);
        }
        return resolved;
    }

    /** Returns what is ranked; empty if nothing is. */
    public Optional<Comparing> comparing() {
        return Optional.ofNullable(labels.ranking().comparing());
    }

    /** Returns the command that repeats the run. */
    public String command() {
        if (labels.command() != null) {
            return labels.command();
        }
        List<String> words = new ArrayList<>(List.of(labels.source().name()));
        List<String> compared = labels.ranking().options();
        words.addAll(compared == null ? settingWords() : compared);
        protocols.jars().forEach(jar -> words.addAll(List.of("--plugin", jar.toString())));
        if (protocols.startsPrograms()) {
            words.add(ProgramProvider.CONSENT);
        }
        return Stream.concat(
                        Stream.of("drydock", compared == null ? "run" : "compare"),
                        words.stream().map(CommandLineText::quoted))
                .collect(Collectors.joining(" "));
    }

    Optional<ComparisonSetup.Current> currentPolicy() {
        return labels.ranking().current();
    }

    AddedReferences addedReferences() {
        return labels.ranking().added();
    }

    ScenarioText text() {
        return text;
    }

    ScenarioText source() {
        return labels.source();
    }

    List<Setting> settings() {
        return settings;
    }
}
