package dev.drydock.cli.live;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.run.MonitorOutput;
import dev.drydock.cli.run.RunPlace;
import dev.drydock.cli.run.RunResults;
import dev.drydock.cli.run.RunTests;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.live.conduct.ProcessErrorException;
import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.ProcessFleet;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.LiveComparison;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.MonitorFiles;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TraceWriter;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.report.live.LiveResults;
import dev.drydock.report.live.LiveText;
import dev.drydock.scenario.live.HostMeasurements;
import dev.drydock.scenario.live.LiveMonitor;
import dev.drydock.scenario.live.LiveTrials;
import dev.drydock.scenario.live.SystemChoice;
import dev.drydock.scenario.load.ScenarioLoader.Loaded;
import dev.drydock.scenario.model.WorldModel;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.RunInputs;
import dev.drydock.scenario.run.RunProgress;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs a scenario live, simulates it, compares both, and saves and prints the results.
 *
 * @param file of the scenario
 * @param system the real system that the options name
 * @param withReport whether to write the HTML report
 */
record LiveRun(
        String file,
        LiveRunOptions options,
        Optional<SystemChoice> system,
        boolean withReport,
        JunitOption junit,
        RunResults results,
        Sides sides,
        RunPlace place,
        LiveStop stop) {

    /** The scenario as run live and as simulated; they differ if a model file is applied. */
    record Sides(ScenarioRun live, ScenarioRun simulated, RunInputs inputs) {
        Sides(ScenarioRun live, ScenarioRun simulated) {
            this(live, simulated, RunInputs.of(simulated));
        }
    }

    /** Runs everything and returns the exit status. */
    int run() {
        Loaded loaded = sides.live().loaded();
        LiveMonitor monitor = new LiveMonitor(new MonitorFiles(place.home()), sides.live(), file, results::note);
        LiveTrials live = new LiveTrials(this::open, options.live(loaded.scenario(), system), monitor, results::note);
        live.require(loaded, sides.live().protocols());
        try {
            return run(live, monitor);
        } catch (FleetException | IllegalStateException e) {
            if (comesFromStop(e)) {
                return nothingMeasured();
            }
            throw e;
        }
    }

    private boolean comesFromStop(RuntimeException failure) {
        return stop.isAsked() && !(failure.getCause() instanceof ProcessErrorException);
    }

    private ProcessFleet open() {
        return options.fleets.open(sides.live().protocols().jars(), results::note);
    }

    private int nothingMeasured() {
        String sentence = "Nothing was written, because measurements start after the warm-up.";
        Console.note(results.spec().commandLine(), sentence);
        JunitOption.problem(results.spec().commandLine(), sentence);
        return Exit.FAILED;
    }

    private int run(LiveTrials live, LiveMonitor monitor) {
        stop.whilePreparing();
        try (ProcessFleet fleet = open()) {
            CapabilityText.lines(fleet.capabilities()).forEach(results::note);
        }
        Runner runner = sides.live().runnerOn(live, options.trials);
        stop.whileMeasuring(runner, live);
        Optional<FleetException> failure = measure(runner, monitor);
        if (runner.done() == 0) {
            return nothingMeasured();
        }
        // What was measured does not depend on the model.
        RunRecord whole = live.judged(sides.live().record(runner)).modelled(List.of(), new TreeMap<>());
        RunRecord ended = failure.map(each -> "The next trial could not run: " + each.getMessage())
                .or(live::cutShort)
                .map(sentence -> whole.stopped(List.of(sentence)))
                .orElse(whole);
        RunRecord record = withRemarks(ended, live.measurements());
        Kept kept = write(record, runner, live.measurements());
        results.withNotes(
                () -> {
                    results.print(record, kept.comparison(), kept.folder(), screen -> {
                        if (kept.comparison().isPresent()) {
                            LiveText.point(screen, kept.folder().path());
                        } else {
                            screen.hint("To see everything: drydock report "
                                    + CommandLineText.quoted(
                                            kept.folder().path().toString()) + " --full");
                        }
                    });
                },
                () -> {
                    if (!kept.missing().isEmpty()) {
                        throw Records.incomplete(kept.folder(), kept.missing());
                    }
                    junit.write(() -> RunTests.of(record));
                    kept.monitor().report(results, kept.folder());
                });
        if (failure.isPresent()) {
            throw failure.get();
        }
        return Exit.of(record);
    }

    private static RunRecord withRemarks(RunRecord record, HostMeasurements seen) {
        RunRecord remarked = record.noting(seen.notes()).under(seen.circumstances());
        for (String warning : seen.warnings()) {
            remarked = remarked.warning(warning);
        }
        return remarked;
    }

    /** Runs the trials. Returns a failure of the machine or of Docker if it came after some had finished. */
    private Optional<FleetException> measure(Runner runner, LiveMonitor monitor) {
        try (monitor) {
            runner.run(1);
            return Optional.empty();
        } catch (FleetException | IllegalStateException e) {
            if (comesFromStop(e)) {
                return Optional.empty();
            }
            if (runner.done() > 0
                    && e instanceof FleetException failure
                    && !(e.getCause() instanceof ProcessErrorException)) {
                return Optional.of(failure);
            }
            throw e;
        }
    }

    private boolean compares() {
        return options.compare && !stop.isAsked();
    }

    /** Folder of the run, the comparison if one was made, and errors for files that could not be written. */
    private record Kept(
            RunFolder folder,
            Optional<LiveComparison> comparison,
            MonitorOutput monitor,
            List<RecordFileException> missing) {}

    private Kept write(RunRecord record, Runner runner, HostMeasurements seen) {
        boolean compares = compares();
        String left = "nothing of this run was saved";
        try {
            if (compares) {
                // Saves the measurements before the slow simulation starts.
                try (PendingFolder files = measured(record, runner, seen)) {
                    RunFolder safe = place.keep(files, record.interrupted());
                    left = "the measurements are in " + safe.path() + ", without a comparison and a report";
                }
            }
            try (PendingFolder files = measured(record, runner, seen)) {
                LiveFiles live = new LiveFiles(files.files());
                Optional<LiveComparison> comparison = compares ? compared(record, seen, live) : Optional.empty();
                comparison.ifPresent(live::write);
                List<RecordFileException> missing =
                        new ArrayList<>(withReport ? Records.page(record, files.files(), results::warn) : List.of());
                missing.addAll(Records.tables(record, runner, files.files()));
                MonitorOutput monitor = new MonitorOutput(
                        record,
                        LiveResults.in(files.files()),
                        sides.live().loaded().scenario().monitor().orElse(Monitoring.DEFAULTS));
                missing.addAll(monitor.write(files.files()));
                return new Kept(place.keep(files, record.interrupted()), comparison, monitor, missing);
            }
        } catch (RecordFileException e) {
            throw new EnvironmentException(e.getMessage() + "; " + left, e);
        }
    }

    private PendingFolder measured(RunRecord record, Runner runner, HostMeasurements seen) {
        PendingFolder files = place.begin(results::warnAlways);
        LiveFiles live = new LiveFiles(files.files());
        seen.record().ifPresent(live::write);
        seen.counters().ifPresent(live::write);
        live.write(seen.overheads());
        seen.writeConfigurations(live);
        live.write(seen.blocks(), record.warmupNanos(), record.durationNanos());
        Records.write(record, place.fingerprint(), runner.firstHistory(), files.files());
        sides.inputs().keepIn(files.files());
        if (!seen.trace().isEmpty()) {
            try (TraceWriter trace = files.files().trace()) {
                seen.trace().forEach(trace);
                trace.commit();
            }
        }
        return files;
    }

    /** Simulates and compares; empty if the user stopped it. */
    private Optional<LiveComparison> compared(RunRecord measured, HostMeasurements seen, LiveFiles files) {
        Loaded loaded = sides.simulated().loaded();
        int wanted = options.simulated(loaded.scenario());
        results.note("simulating " + wanted + " trials of each variant");
        Runner simulator = sides.simulated().runner(wanted, RunProgress.SILENT);
        stop.whileComparing(simulator);
        simulator.run();
        return simulator.isInterrupted()
                ? Optional.empty()
                : Optional.of(LiveComparisons.first(
                        measured,
                        seen,
                        sides.simulated().record(simulator),
                        simulator.firstHistory(),
                        WorldModel.assumed(
                                measured,
                                sides.live().loaded(),
                                loaded,
                                sides.simulated().protocols()),
                        files));
    }
}
