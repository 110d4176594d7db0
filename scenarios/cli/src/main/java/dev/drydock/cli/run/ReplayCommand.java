package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.Names;
import dev.drydock.cli.given.RunNames;
import dev.drydock.cli.given.RunPlugins;
import dev.drydock.cli.given.ScenarioOptions;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.run.RunIdentity;
import dev.drydock.scenario.run.RunInputs;
import dev.drydock.scenario.run.ScenarioRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Runs one trial again and records every event. */
@Command(
        name = "replay",
        header = "Run one trial again and save every event.",
        description = {
            "",
            "A trial is exactly reproducible with the same scenario, seed and version of Drydock."
                    + " This command checks that the replayed events match the recorded run. The events are"
                    + " written to trace.jsonl, one per line. A trace larger than 16 MiB is compressed and"
                    + " saved as trace.jsonl.gz. By default, only the most important events are printed. If"
                    + " you specify a time range, all events in that range are printed."
        },
        exitCodeList = {Exit.SUCCESS, "1:an invariant or a check failed, or the events differ from the recorded run"},
        footer = {
            "  # replay the third trial of a run",
            "  drydock replay runs/leader-crash-five-regions-42 --trial 3",
            "  # show two seconds of events on one node",
            "  drydock replay runs/my-42 --trial 3 --from 20s --until 22s --node n1",
            "  # replay a scenario without running it first",
            "  drydock replay my.yaml --seed 42 --trial 3"
        })
public final class ReplayCommand implements Callable<Integer> {
    @Parameters(
            paramLabel = "RECORD|SCENARIO",
            completionCandidates = Names.Scenarios.class,
            description = "Run folder, scenario file, or name of a ready-made scenario.")
    private String source;

    @Option(names = "--trial", paramLabel = "N", defaultValue = "1", description = "Trial number. Default: 1.")
    private int trial;

    @Option(
            names = "--variant",
            paramLabel = "N",
            defaultValue = "1",
            description = "Variant number, if the scenario has a sweep. Default: 1.")
    private int variant;

    @Option(
            names = "--show-shard",
            paramLabel = "N",
            description = "Shard to trace, if the scenario sets 'nodes.group.shards'. Default: the shard that"
                    + " failed, or shard 1 if none failed.")
    private Integer shard;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description = "Random seed to use when replaying a scenario; overrides the scenario's seed.")
    private Long seed;

    @Option(names = "--out", paramLabel = "DIR", description = "Where to write trace.jsonl. Default: the run folder.")
    private Path out;

    @Option(
            names = "--history",
            paramLabel = "FILE",
            description = "Also write the trial's client history, for use with 'drydock check'.")
    private Path history;

    @ArgGroup(exclusive = false, heading = "%nPrint every event:%n")
    private TraceFilter filter = new TraceFilter();

    @Mixin
    private ScenarioOptions scenario;

    @Spec
    private CommandSpec spec;

    @Override
    public Integer call() {
        return Interruption.during(spec, "Stopped before the trial began.", this::call);
    }

    private int call(Interruption interruption) {
        GivenScenario given = GivenScenario.named(source);
        Protocols protocols = RunPlugins.load(given, scenario, spec.commandLine());
        given.trialWith(seed, new ScenarioLoader(protocols)).ifPresent(this::takeTrial);
        List<String> settings = seed == null ? List.of() : List.of("seed=" + seed);
        ScenarioRun read = given.toRun(scenario.parsed(settings), protocols);
        Loaded loaded = read.loaded();
        Optional<OutputFile> historyFile =
                Optional.ofNullable(history).map(file -> OutputFile.of(OutputKind.HISTORY, file, spec.commandLine()));
        historyFile.ifPresent(
                file -> RunInputs.paths(read).forEach(input -> file.checkApartFrom(input, "an input of the scenario")));
        TrialReplay replay =
                new TrialReplay(variant, trial, Optional.ofNullable(shard), filter, historyFile, spec.commandLine());
        boolean asItWas = given.run().isPresent() && seed == null && !scenario.changesScenario();
        if (asItWas) {
            GivenRun run = simulated(given.run().get());
            replay.checkIsIn(run.record());
            RunFolder folder = out == null ? run.folder() : RunFolder.open(out);
            TrialReplay.checkFree(folder, given, read);
            return replay.run(loaded.variants(), protocols, folder, Optional.of(run.record()), interruption);
        }
        RunIdentity run = RunIdentity.of(
                RunNames.of(given.file(), loaded.scenario().seed(), scenario.differences(given, protocols, settings)),
                RunIdentity.parts(read));
        RunPlace place = RunPlace.of(run, null);
        RunFolder folder = out == null ? place.home() : RunFolder.open(out);
        TrialReplay.checkFree(folder, given, read);
        return replay.run(loaded.variants(), protocols, folder, place.record(), interruption);
    }

    /** Accepts the seed of a trial, as found in records, in place of the seed of the run. */
    private void takeTrial(int number) {
        note(seed + " is the seed of trial " + number + ", not that of a run: this is --trial " + number);
        trial = number;
        seed = null;
    }

    private void note(String sentence) {
        Console.warn(spec.commandLine(), sentence);
    }

    /** Returns the simulation in the same folder, because a live trial cannot be repeated. */
    private GivenRun simulated(GivenRun run) {
        RunFolder simulated = new LiveFiles(run.folder()).simulated();
        if (!run.isLive() || !Files.exists(simulated.file(RunFolder.RUN))) {
            return run;
        }
        note("a live trial cannot be repeated; this is a trial of its simulation");
        return GivenRun.at(simulated.path());
    }
}
