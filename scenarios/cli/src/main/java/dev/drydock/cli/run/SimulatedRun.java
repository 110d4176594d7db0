package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.RunNames;
import dev.drydock.cli.given.RunPlugins;
import dev.drydock.cli.given.Warnings;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.cli.watch.WatchOption;
import dev.drydock.protocol.InputException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.PolicyList;
import dev.drydock.scenario.run.RunIdentity;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.Shard;
import dev.drydock.scenario.run.StoppedTrial;
import dev.drydock.scenario.run.TrialEngine;
import dev.drydock.scenario.run.TrialException;
import dev.drydock.scenario.search.BoundarySearch;
import dev.drydock.scenario.text.Mistake;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;

/** Takes a command from its scenario through the trials, which a {@link RunEnding} then saves and prints. */
final class SimulatedRun {
    private final CommandSpec spec;
    private final RunOptions options;
    private final SearchOptions searching;
    private final CureOptions curing;
    private final RunResults results;
    private String policies;

    SimulatedRun(CommandSpec spec, RunOptions options) {
        this(spec, options, null, null);
    }

    /** The last two are null for a command that does not search. */
    SimulatedRun(CommandSpec spec, RunOptions options, SearchOptions searching, CureOptions curing) {
        this.curing = curing;
        this.searching = searching;
        this.spec = spec;
        this.options = options;
        this.results = new RunResults(spec, options.results.json(), options.results.quiet());
    }

    /** Gives the value of {@code --policies}, which may be null, to a service that has no policy. */
    SimulatedRun withPolicies(String list) {
        this.policies = list;
        return this;
    }

    private ScenarioRun read(GivenScenario given, Protocols protocols) {
        List<Setting> settings = new ArrayList<>(options.scenario.parsed(options.settings()));
        try {
            return given.toRun(settings, protocols);
        } catch (Mistakes wrong) {
            String service = wrong.all().stream()
                    .map(Mistake::path)
                    .filter(path -> policies != null && path.matches("services\\.[\\w-]+"))
                    .findFirst()
                    .orElseThrow(() -> wrong);
            List<String> all =
                    PolicyList.of(policies, protocols.policiesAndBrokers().keySet());
            settings.add(Setting.parse("--policies " + policies, service + ".balancer.policy=" + all));
            return given.toRun(settings, protocols);
        }
    }

    /**
     * Runs the scenario and returns the exit status.
     *
     * @param ranking adds what the command ranks
     */
    int run(BiFunction<GivenScenario, ScenarioRun, ScenarioRun> ranking) {
        return Interruption.during(spec, "Stopped before the first trial began.", interruption -> {
            options.check();
            return run(GivenScenario.named(options.file), ranking, interruption, Optional.empty());
        });
    }

    /** Like the other method, and again after each save if the option is given. */
    int run(WatchOption watch, BiFunction<GivenScenario, ScenarioRun, ScenarioRun> ranking) {
        if (!watch.isGiven()) {
            return run(ranking);
        }
        WatchedRun.check(watch, options);
        try (WatchedRun watched = new WatchedRun(options, results)) {
            return watch.repeat(pass ->
                    watched.during(pass, given -> run(given, ranking, pass.interruption(), Optional.of(watched))));
        }
    }

    private int run(
            GivenScenario named,
            BiFunction<GivenScenario, ScenarioRun, ScenarioRun> ranking,
            Interruption interruption,
            Optional<WatchedRun> watched) {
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
        ScenarioRun run = ranking.apply(given, read(given, protocols))
                .repeatedBy(search.map(each -> each.command(command)).orElse(command));
        Optional<BoundarySearch> boundary = search.map(each -> new BoundarySearch(run, each.goal()));
        Loaded loaded = boundary.map(BoundarySearch::loaded).orElse(run.loaded());
        watched.ifPresent(each -> each.starts(loaded.variants()));
        options.store.check(loaded.scenario());
        warn(loaded);
        List<String> differences = differences(typed, given, protocols);
        List<String> parts = RunIdentity.parts(run);
        search.ifPresent(each -> {
            differences.addFirst(each.name());
            parts.addAll(each.options());
        });
        RunIdentity identity =
                RunIdentity.of(RunNames.of(given.file(), loaded.scenario().seed(), differences), parts);
        RunPlace place = watched.map(each -> each.place(identity))
                .orElseGet(() -> RunPlace.of(identity, options.out, given.run().map(GivenRun::folder)));
        if (options.trial != null) {
            TrialReplay replay = new TrialReplay(
                    options.variant,
                    options.trial,
                    Optional.empty(),
                    TraceFilter.of(options.logStderr),
                    Optional.empty(),
                    spec.commandLine());
            given.run().map(GivenRun::record).ifPresent(replay::checkIsIn);
            TrialReplay.checkFree(place.home(), given, run);
            return replay.run(loaded.variants(), protocols, place.home(), place.record(), interruption);
        }
        Optional<Monitoring> monitoring = loaded.scenario()
                .monitor()
                .or(() -> Optional.of(Monitoring.DEFAULTS).filter(usual -> options.monitor));
        place.checkFree(given, run, monitoring.isPresent() ? List.of(RunFile.MONITOR) : List.of());
        watched.ifPresent(each -> each.trials().collect(place.home()));
        boolean again = isRepetition(given) && !typed.names().contains("--find");
        RunOrigin origin = new RunOrigin(given, run, again, options, results);
        watched.ifPresent(WatchedRun::hasRead);
        String plain = RunNames.of(given.file(), loaded.scenario().seed(), List.of());
        List<RunFolder> others = new ArrayList<>(options.out == null ? place.related(plain) : List.of());
        // A restart deletes what it contradicts, which it must not do in a folder that is only its input.
        given.run()
                .map(GivenRun::folder)
                .filter(input -> !options.store.restart)
                .ifPresent(others::add);
        Optional<TrialEngine> engine = options.engine.open(run, results::note);
        try (RunStore store = new RunStore(
                run,
                place.home(),
                again ? null : others,
                engine,
                watched.map(WatchedRun::trials),
                options,
                results,
                interruption)) {
            RunLogs logs = new RunLogs(options.logStderr, results);
            RunEnding ending = new RunEnding(options, results, place, store, origin, monitoring, logs);
            if (boundary.isPresent()) {
                return closing(engine, () -> SearchRun.run(boundary.get(), store, results))
                        .map(done -> watched.isPresent()
                                ? watched.get()
                                        .ending(ending)
                                        .keep(done.record(), done.run(), Optional.empty(), Optional.empty())
                                : ending.keep(done.record(), done.run()))
                        .orElse(Exit.FAILED);
            }
            RunStories stories = new RunStories(run, results, options.storyTime, interruption);
            Runner runner;
            try {
                runner = closing(engine, () -> store.run(run));
            } catch (TrialException failed) {
                throw watched.isPresent()
                        ? watched.get().await(() -> stories.tell(failed, place.home()))
                        : stories.tell(failed, place.home());
            } catch (InputException problem) {
                InputException end = store.logsBefore(problem)
                        .map(lines -> logs.stopped(problem, lines, loaded.variants(), place.home()))
                        .orElse(problem);
                Supplier<RuntimeException> telling = () -> {
                    if (problem instanceof StoppedTrial stopped) {
                        stories.tell(stopped, place.home());
                    }
                    return end;
                };
                throw watched.isPresent() ? watched.get().await(telling) : telling.get();
            }
            Optional<WatchedEnding> ofPass = watched.map(each -> each.ending(ending));
            Optional<Shard> shard = options.store.shard();
            if (shard.isPresent()) {
                return ending.keep(shard.get(), runner, run.command());
            } else if (runner.done() == 0) {
                return ending.nothing();
            }
            RunRecord record = curing == null ? run.record(runner) : curing.withSweptCure(run, run.record(runner));
            Optional<Supplier<RunRecord>> cure =
                    curing == null ? Optional.empty() : curing.searchFor(run, record, results, interruption);
            return ofPass.isPresent()
                    ? ofPass.get().keep(record, runner, Optional.of(stories), cure)
                    : ending.keep(record, runner, stories, cure);
        }
    }

    /** The text of the results has the warnings beside the answer, so only forecasts come before it; not on a short screen. */
    private void warn(Loaded loaded) {
        if (results.quiet()) {
            return;
        }
        if (results.json() || options.trial != null || options.store.shard().isPresent()) {
            Warnings.print(spec.commandLine().getErr(), loaded);
        } else if (!results.isShort()) {
            Warnings.printForecasts(spec.commandLine().getErr(), loaded);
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
}
