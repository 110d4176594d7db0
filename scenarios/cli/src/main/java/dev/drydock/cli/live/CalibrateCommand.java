package dev.drydock.cli.live;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.RecordedScenario;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.output.OutputKind;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.StopsImmediately;
import dev.drydock.live.calibration.Calibration;
import dev.drydock.live.calibration.GroupCalibration;
import dev.drydock.live.calibration.ModelText;
import dev.drydock.live.calibration.PooledDurations;
import dev.drydock.live.comparison.UnlikeRuns;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Circumstance;
import dev.drydock.record.LiveOverheads;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.model.EstimatedOverheads;
import dev.drydock.scenario.model.GroupLoads;
import dev.drydock.scenario.model.ModelTrials;
import dev.drydock.scenario.model.ModelTrials.Figure;
import dev.drydock.scenario.model.PlannedTimes;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioFiles;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Fits a model file to a live run. */
@Command(
        name = "calibrate",
        header = "Fit a model to the measurements of a live run.",
        description = {
            "",
            "Fits probability distributions to the timings from a live run and writes them to a"
                    + " model file. The timings cover disk syncs, event handling, container startup, network"
                    + " messages and requests. To use the model file, set the 'model' key in a scenario or"
                    + " pass --model.",
            "",
            "If the run includes two or more load levels, Drydock also estimates the processing"
                    + " costs of the consensus group. These costs can also be estimated for a real etcd or"
                    + " ZooKeeper cluster."
        },
        exitCodeList = {Exit.SUCCESS},
        footer = {
            "  drydock calibrate runs/raft-leader-kill-live --out model.yaml",
            "  drydock run raft-leader-kill --model model.yaml"
        })
public final class CalibrateCommand implements Callable<Integer>, StopsImmediately {
    @Parameters(paramLabel = "RECORD", description = "Folder containing the live run.")
    private Path record;

    @Option(names = "--out", paramLabel = "FILE", description = "Where to write the model. Default: standard output.")
    private Path out;

    @Spec
    private CommandSpec spec;

    @Override
    public String stopMessage() {
        return "Stopped before a model was written.";
    }

    @Override
    public Integer call() {
        Optional<OutputFile> model =
                Optional.ofNullable(out).map(file -> OutputFile.of(OutputKind.MODEL, file, spec.commandLine()));
        RunFolder folder = GivenRun.folder(record);
        RunRecord run = folder.read();
        LiveRecord live = RecordedScenario.live(folder);
        Protocols protocols = Protocols.builtIn();
        Loaded loaded = RecordedScenario.loaded(run, folder, folder, protocols);
        LiveFiles files = new LiveFiles(folder);
        GroupCalibration group = new GroupCalibration(
                files.counters(),
                GroupLoads.of(loaded.variants(), protocols, each -> Console.warn(spec.commandLine(), each)),
                run.command());
        Optional<LiveOverheads> stored = files.overheads();
        LiveOverheads overheads = stored.orElseGet(() -> estimated(run, live, loaded, protocols));
        Calibration.Result result =
                Calibration.of(live, overheads, stored.isEmpty(), PlannedTimes.of(run, loaded), group);
        Circumstance.BUSY.of(run).ifPresent(busy -> Console.warn(spec.commandLine(), busy));
        run.warnings().forEach(each -> Console.warn(spec.commandLine(), each));
        run.variants().stream()
                .flatMap(UnlikeRuns::incomplete)
                .map(Verdict::detail)
                .findFirst()
                .ifPresent(missed -> Console.warn(
                        spec.commandLine(),
                        "The model may be wrong, because the run failed 'complete': " + missed + "."));
        result.missing().forEach(each -> Console.warn(spec.commandLine(), each));
        if (result.entries().isEmpty()) {
            throw new InputException(folder.path() + " contains too few measurements to fit a model");
        }
        String text = ModelText.of(
                result,
                run.title() + ", " + live.engine() + ", " + run.machine().startedAt());
        Optional<Figure> harm = ModelTrials.harm(run, modelled(run, folder, text, protocols), loaded, protocols);
        if (harm.isPresent()) {
            throw new InputException(refusal(harm.get()));
        }
        PrintWriter console = spec.commandLine().getOut();
        if (model.isEmpty()) {
            console.print(text);
        } else {
            model.get().write(text);
            ModelText.quality(result).forEach(console::println);
            console.println("Model: " + out);
        }
        console.flush();
        return Exit.OK;
    }

    private LiveOverheads estimated(RunRecord run, LiveRecord live, Loaded loaded, Protocols protocols) {
        if (PooledDurations.of(live.sampled(), LiveRecord.Kind.WORK).isEmpty()) {
            return LiveOverheads.NONE;
        }
        Console.warn(
                spec.commandLine(),
                "The run has no " + LiveFiles.OVERHEADS + ", so work is only estimated: from servers that kept one"
                        + " speed, and without stalls. Measure again for a full fit.");
        return EstimatedOverheads.of(run, live, loaded, protocols);
    }

    /** Applies the model from a file, as {@code --model} will. */
    private static Loaded modelled(RunRecord run, RunFolder folder, String model, Protocols protocols) {
        String name = folder.file(RunFolder.RUN).toString();
        try {
            Path file = Files.createTempFile("drydock-model", ".yaml");
            try {
                Files.writeString(file, model);
                ScenarioFiles stored = RecordedScenario.files(folder);
                ScenarioFiles files =
                        (path, kind) -> kind == ScenarioFiles.Kind.MODEL ? file : stored.locate(path, kind);
                return new ScenarioLoader(protocols)
                        .load(new ScenarioText(name, run.scenario(), files), List.of(Setting.parse("model=fitted")));
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new EnvironmentException("cannot write a temporary file: " + e.getMessage(), e);
        } catch (Mistakes e) {
            throw new InputException("no model was written, because the run's scenario is not valid with it: "
                    + e.all().getFirst().message());
        }
    }

    private static String refusal(Figure figure) {
        Measure measure = figure.measure();
        return "no model was written, because it makes the simulation less accurate: " + measure.name()
                + (figure.variant().settings().isEmpty()
                        ? ""
                        : " of '" + figure.variant().label() + "'")
                + " was " + Quantities.format(figure.measured(), measure.unit()) + " live, "
                + Quantities.format(figure.with(), measure.unit()) + " with the model and "
                + Quantities.format(figure.without(), measure.unit())
                + " without it. Use the scenario as it is, or measure again on an idle machine, without faults";
    }
}
