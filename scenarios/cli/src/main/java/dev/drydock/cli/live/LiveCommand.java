package dev.drydock.cli.live;

import dev.drydock.cli.given.GivenOptions;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.RunNames;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.given.Warnings;
import dev.drydock.cli.rollout.PlacedLive;
import dev.drydock.cli.run.ResultOptions;
import dev.drydock.cli.run.RunPlace;
import dev.drydock.cli.run.RunResults;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.RunFile;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.live.SystemChoice;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.RunIdentity;
import dev.drydock.scenario.run.ScenarioRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs a scenario in real containers. */
@Command(
        name = "live",
        header = "Run a scenario in real containers and compare it with the simulation.",
        description = {
            "",
            "Runs the scenario in Docker containers, using real processes, sockets, disks and fault"
                    + " injection. Drydock then simulates the same scenario and shows whether the live and"
                    + " simulated results agree within the allowed tolerances."
        },
        subcommands = LiveCleanCommand.class,
        customSynopsis = {"drydock live [OPTIONS] SCENARIO", "       drydock live clean [OPTIONS] [RUN]"},
        footer = {
            "  # run a ready-made scenario",
            "  drydock live raft-leader-kill",
            "  # run five live trials without a simulation",
            "  drydock live my.yaml --trials 5 --no-compare",
            "  # run the processes directly on this machine, without Docker",
            "  drydock live my.yaml --fleet local",
            "  # clean up after interrupted runs",
            "  drydock live clean"
        })
public final class LiveCommand implements Callable<Integer> {
    /** Options that also apply to containers placed by an orchestrator. */
    private static final Set<String> FOR_PLACED =
            Set.of("--seed", "--simulated-trials", "--json", "--set", "--plugin", "--model");

    @Parameters(
            paramLabel = "SCENARIO",
            completionCandidates = Names.Scenarios.class,
            arity = "0..1",
            description = "Scenario file, name of a ready-made scenario, or run folder.")
    private String file;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed; overrides the scenario's seed.")
    private Long seed;

    @Mixin
    private LiveRunOptions options;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "Output folder for the results and report. Default: runs/live-SCENARIO-SEED. If you"
                    + " override any settings, they are appended to the default folder name. The link"
                    + " runs/latest points to the most recent run.")
    private Path out;

    @Mixin
    private ResultOptions results;

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        return Interruption.during(spec, "Stopped before anything was measured.", this::call);
    }

    private int call(Interruption interruption) {
        if (file == null) {
            throw new InputException("name the scenario to run live; drydock list shows the ready-made ones");
        }
        options.check();
        results.junit().check();
        Protocols protocols = scenario.protocols();
        GivenScenario given = GivenScenario.named(file);
        List<String> more = new ArrayList<>(seed == null ? List.of() : List.of("seed=" + seed));
        Optional<SystemChoice> system = options.system(protocols);
        system.flatMap(SystemChoice::store)
                .flatMap(StoreSystem::preset)
                .filter(preset -> given.takesPreset(scenario.parsed(more)))
                .ifPresent(preset -> more.add("nodes.like=" + preset));
        GivenOptions typed = new GivenOptions(spec);
        ScenarioRun modelled = given.toRun(scenario.parsed(more), protocols).repeatedBy(typed.repeatingCommand(given));
        LiveRun.Sides sides = new LiveRun.Sides(modelled.unmodelled(), modelled);
        Loaded loaded = sides.live().loaded();
        if (!results.quiet()) {
            Warnings.print(spec.commandLine().getErr(), loaded);
        }
        if (PlacedLive.isFor(loaded)) {
            interruption.exiting(PlacedLive.STOPPING);
            return placed(loaded, protocols, typed);
        }
        RunPlace place = RunPlace.of(identity(given, sides, protocols, typed), out);
        Set<RunFile> written = EnumSet.of(RunFile.LIVE, RunFile.MONITOR, RunFile.COMPARISON, RunFile.SIMULATED);
        if (typed.names().contains("--trace")) {
            written.add(RunFile.TRACE);
        }
        place.checkFree(given, modelled, written);
        return new LiveRun(
                        given.file().toString(),
                        options,
                        system,
                        results.withReport(),
                        results.junit(),
                        new RunResults(spec, results.json(), results.quiet()),
                        sides,
                        place,
                        new LiveStop(interruption))
                .run();
    }

    private RunIdentity identity(GivenScenario given, LiveRun.Sides sides, Protocols protocols, GivenOptions typed) {
        List<String> words = typed.exceptScenario();
        List<String> others = RunNames.ofOptions(words);
        others.addAll(scenario.differences(given, protocols, List.of()));
        List<String> parts = new ArrayList<>(words);
        parts.add("live");
        parts.addAll(RunIdentity.parts(sides.live()));
        parts.add(sides.simulated().resolved());
        Path name = Path.of("live-" + given.file().getFileName());
        return RunIdentity.of(RunNames.of(name, sides.live().loaded().scenario().seed(), others), parts);
    }

    /**
     * Runs a scenario whose containers are placed by an orchestrator. It has its own comparison with the model, and
     * writes no record.
     */
    private int placed(Loaded loaded, Protocols protocols, GivenOptions typed) {
        List<String> idle = new ArrayList<>(typed.names());
        idle.removeAll(FOR_PLACED);
        if (loaded.scenario().live().isPresent()) {
            idle.add("live: of the scenario");
        }
        if (!idle.isEmpty()) {
            throw new InputException("containers placed by an orchestrator run once, in Docker, without a"
                    + " record: remove " + String.join(" ", idle));
        }
        if (loaded.scenario().monitor().isPresent()) {
            Console.warn(
                    spec.commandLine(),
                    "monitor has no effect here, because containers placed by an orchestrator run without a record; drydock run writes the simulation's");
        }
        return new PlacedLive(
                        loaded.scenario().seed(),
                        options.simulatedTrials == null ? PlacedLive.DEFAULT_TRIALS : options.simulatedTrials,
                        results.json(),
                        spec.commandLine())
                .run(loaded, protocols);
    }
}
