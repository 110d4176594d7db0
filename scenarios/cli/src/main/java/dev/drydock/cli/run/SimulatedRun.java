package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.RunNames;
import dev.drydock.cli.given.RunPlugins;
import dev.drydock.cli.given.Warnings;
import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.PendingRun;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.report.wording.Words;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.RunIdentity;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.Shard;
import dev.drydock.scenario.run.TrialEngine;
import dev.drydock.scenario.search.BoundarySearch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a scenario in the simulator, saves its record and prints the results. */
final class SimulatedRun {
    private final CommandSpec spec;
    private final RunOptions options;
    private final SearchOptions searching;
    private final RunResults results;
    private RunOrigin origin;

    SimulatedRun(CommandSpec spec, RunOptions options) {
        this(spec, options, null);
    }

    /** @param searching null for a command that does not search */
    SimulatedRun(CommandSpec spec, RunOptions options, SearchOptions searching) {
        this.searching = searching;
        this.spec = spec;
        this.options = options;
        this.results = new RunResults(spec, options.results.json(), options.results.quiet());
    }

    /**
     * Runs the scenario and returns the exit status.
     *
     * @param ranking adds what the command ranks
     */
    int run(BiFunction<GivenScenario, ScenarioRun, ScenarioRun> ranking) {
        return Interruption.during(
                spec, "Stopped before the first trial began.", interruption -> run(ranking, interruption));
    }

    private int run(BiFunction<GivenScenario, ScenarioRun, ScenarioRun> ranking, Interruption interruption) {
        options.check();
        GivenScenario named = GivenScenario.named(options.file);
        Optional<SearchRun> search = Optional.ofNullable(searching).flatMap(asked -> asked.search(named, options));
        GivenScenario given = search.map(SearchRun::given).orElse(named);
        Protocols protocols = RunPlugins.load(given, options.scenario, spec.commandLine());
        given.trialWith(options.seed, new ScenarioLoader(protocols)).ifPresent(number -> {
            throw new InputException("--seed needs the seed of a run, and " + options.seed + " is that of its trial "
                    + number + ": drydock " + spec.name() + " " + CommandLineText.quoted(options.file) + " --trial "
                    + number
                    + " runs that trial again");
        });
        GivenOptions typed = new GivenOptions(spec);
        String command = typed.repeatingCommand(given);
        ScenarioRun run = ranking.apply(given, given.toRun(options.scenario.parsed(options.settings()), protocols))
                .repeatedBy(search.map(each -> each.command(command)).orElse(command));
        Optional<BoundarySearch> boundary = search.map(each -> new BoundarySearch(run, each.goal()));
        Loaded loaded = boundary.map(BoundarySearch::loaded).orElse(run.loaded());
        options.store.check(loaded.scenario());
        if (!options.results.quiet()) {
            Warnings.print(spec.commandLine().getErr(), loaded);
        }
        List<String> differences = differences(typed, given, protocols);
        List<String> parts = RunIdentity.parts(run);
        search.ifPresent(each -> {
            differences.addFirst(each.name());
            parts.addAll(each.options());
        });
        RunIdentity identity =
                RunIdentity.of(RunNames.of(given.file(), loaded.scenario().seed(), differences), parts);
        RunPlace place = RunPlace.of(identity, options.out, given.run().map(GivenRun::folder));
        if (options.trial != null) {
            TrialReplay replay = new TrialReplay(
                    options.variant,
                    options.trial,
                    new TraceFilter(),
                    spec.commandLine().getOut());
            given.run().map(GivenRun::record).ifPresent(replay::checkIsIn);
            return replay.run(loaded.variants(), protocols, place.home(), place.record(), interruption);
        }
        Optional<Monitoring> monitoring = loaded.scenario()
                .monitor()
                .or(() -> Optional.of(Monitoring.DEFAULTS).filter(usual -> options.monitor));
        monitoring.ifPresent(wanted -> MonitorOutput.checkFree(place.home()));
        boolean again = isRepetition(given) && !typed.names().contains("--find");
        origin = new RunOrigin(given, run, again, options, results);
        List<RunFolder> others = new ArrayList<>(
                place.related(RunNames.of(given.file(), loaded.scenario().seed(), List.of())));
        given.run().map(GivenRun::folder).ifPresent(others::add);
        Optional<TrialEngine> engine = options.engine.open(run, results::note);
        try (RunStore store =
                new RunStore(run, place.home(), again ? null : others, engine, options, results, interruption)) {
            if (boundary.isPresent()) {
                return closing(engine, () -> SearchRun.run(boundary.get(), store, results))
                        .map(done -> keep(done.record(), done.runner(), done.reused(), store, place, monitoring))
                        .orElse(Exit.FAILED);
            }
            Runner runner = closing(engine, () -> store.run(run));
            Optional<Shard> shard = options.store.shard();
            if (shard.isPresent()) {
                return keep(shard.get(), runner, store, run.command(), place.home());
            }
            return runner.done() == 0
                    ? nothing()
                    : keep(run.record(runner), runner, store.reused(), store, place, monitoring);
        }
    }

    /** Closes the engine after the trials, so that a cluster is free while the results are written. */
    private static <T> T closing(Optional<TrialEngine> engine, Supplier<T> trials) {
        try {
            return trials.get();
        } finally {
            engine.ifPresent(TrialEngine::close);
        }
    }

    /** Returns true if a complete run is to be repeated as it was, which shows whether it comes out the same. */
    private boolean isRepetition(GivenScenario given) {
        return given.run().filter(run -> !run.record().interrupted()).isPresent()
                && !options.scenario.changesScenario()
                && options.settings().isEmpty()
                && !options.store.isSharded();
    }

    /** Differences from a plain run of the scenario, as parts of a name. */
    private List<String> differences(GivenOptions typed, GivenScenario given, Protocols protocols) {
        List<String> words = new ArrayList<>();
        if (!spec.name().equals("run")) {
            words.add("--" + spec.name());
        }
        words.addAll(typed.exceptScenario("--trials", "--find", "--over"));
        List<String> parts = RunNames.ofOptions(words);
        parts.addAll(options.scenario.differences(given, protocols, options.settings()));
        return parts;
    }

    private int keep(Shard shard, Runner runner, RunStore store, String command, RunFolder home) {
        if (runner.isInterrupted()) {
            results.note("Shard " + shard + " is not complete; " + store.goesOn() + ".");
            return Exit.FAILED;
        }
        Path file = store.write(shard);
        store.dropUnfinished();
        String folder = CommandLineText.quoted(home.path().toString());
        results.print("Shard " + shard + " is complete: " + Words.counted(runner.done(), "trial") + " in " + file
                + "\nThe results and verdicts come when all shards are merged:\n  "
                + command + " --merge " + folder + (options.out == null ? "" : " --out " + folder) + "\n");
        return Exit.OK;
    }

    private int nothing() {
        String sentence = "No trial finished, so nothing was written. Let it run longer, or shorten the trials, for"
                + " example with --set duration=10s.";
        Console.note(spec.commandLine(), sentence);
        JunitOption.problem(spec.commandLine(), sentence);
        return Exit.FAILED;
    }

    private int keep(
            RunRecord record,
            Runner runner,
            int reused,
            RunStore store,
            RunPlace place,
            Optional<Monitoring> monitoring) {
        Optional<MonitorOutput> monitor = monitoring.map(wanted -> new MonitorOutput(record, Optional.empty(), wanted));
        List<RecordFileException> missing = new ArrayList<>();
        RunFolder folder;
        try (PendingRun files = place.begin()) {
            missing.addAll(Records.write(
                    record,
                    place.fingerprint(),
                    runner.firstHistory(),
                    files.files(),
                    options.results.withReport(),
                    results::warn));
            missing.addAll(Records.tables(record, runner, files.files()));
            if (!record.interrupted()) {
                store.write(files.files());
            }
            monitor.ifPresent(output -> missing.addAll(output.write(files.files())));
            RunFolder home = place.home();
            folder = origin.complete(record, files.files(), place).keep(files, record.interrupted());
            if (!folder.equals(home)) {
                results.note("The complete run in " + home.path() + " was kept.");
            }
        } catch (RecordFileException e) {
            results.print(record, null);
            throw new EnvironmentException(e.getMessage() + "; " + store.goesOn(), e);
        }
        if (!record.interrupted() && missing.isEmpty()) {
            store.dropUnfinished();
        }
        origin.print(record, folder);
        if (!missing.isEmpty()) {
            throw Records.incomplete(folder, missing);
        }
        options.results.junit().write(() -> origin.tests(record));
        results.speed(record, runner, reused);
        if (record.interrupted()) {
            results.note("The same command goes on from here.");
        }
        if (record.interrupted() && options.results.withReport()) {
            results.withoutFigures(folder);
        }
        if (monitor.isPresent()) {
            monitor.get().report(results, folder);
        }
        return origin.exitStatus(record);
    }
}
