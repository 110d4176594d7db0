package dev.drydock.cli.run;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.PendingRun;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.Shard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Saves and prints what a simulated run has come to. */
record RunEnding(
        RunOptions options,
        RunResults results,
        RunPlace place,
        RunStore store,
        RunOrigin origin,
        Optional<Monitoring> monitoring) {
    /** Stores a shard, and returns the exit status. */
    int keep(Shard shard, Runner runner, String command) {
        RunFolder home = place.home();
        if (runner.isInterrupted()) {
            results.note("Shard " + shard + " is not complete; " + store.goesOn() + ".");
            return Exit.FAILED;
        }
        Path file = store.write(shard);
        store.dropUnfinished();
        String folder = CommandLineText.quoted(home.path().toString());
        results.print("Shard " + shard + " is complete: " + CountText.grouped(runner.done(), "trial") + " in " + file
                + "\nThe results and verdicts come when all shards are merged:\n  "
                + command + " --merge " + folder + (options.out == null ? "" : " --out " + folder) + "\n");
        return Exit.OK;
    }

    /** Says that no trial has finished, and returns the exit status. */
    int nothing() {
        String sentence = "No trial finished, so nothing was written. Let it run longer, or shorten the trials, for"
                + " example with --set duration=10s.";
        Console.note(results.spec().commandLine(), sentence);
        JunitOption.problem(results.spec().commandLine(), sentence);
        return Exit.FAILED;
    }

    /** Saves and prints a run, and returns the exit status. */
    int keep(RunRecord record, Runner runner) {
        Optional<Reuse> reused = store.reused();
        Optional<MonitorOutput> monitor = monitoring.map(wanted -> new MonitorOutput(record, Optional.empty(), wanted));
        List<RecordFileException> missing = new ArrayList<>();
        RunFolder folder;
        try (PendingRun files = place.begin()) {
            missing.addAll(Records.write(
                    record,
                    place.fingerprint(),
                    reused,
                    runner.firstHistory(),
                    files.files(),
                    options.results.withReport(),
                    results::warn));
            ShortStory.of(record)
                    .filter(ShortStory::isTold)
                    .ifPresent(story -> files.files().writeScript(RunFolder.FAILURE, story.script()));
            missing.addAll(Records.tables(record, runner, files.files()));
            if (!record.interrupted()) {
                store.write(files.files());
            }
            monitor.ifPresent(output -> missing.addAll(output.write(files.files())));
            RunFolder home = place.home();
            folder = origin.complete(record, files.files(), place).keep(files, record.interrupted());
            if (folder.equals(home)) {
                store.replaced();
            } else {
                results.note("The complete run in " + home.path() + " was kept.");
            }
        } catch (RecordFileException e) {
            results.print(record, Optional.empty(), null, reused);
            throw store.stopped(e);
        }
        if (!record.interrupted() && missing.isEmpty()) {
            store.dropUnfinished();
        }
        if (!missing.isEmpty()) {
            origin.print(record, folder, reused);
            throw Records.incomplete(folder, missing);
        }
        RunFolder kept = folder;
        results.withNotes(() -> origin.print(record, kept, reused), () -> {
            options.results.junit().write(() -> origin.tests(record));
            results.speed(record, runner, reused.map(Reuse::trials).orElse(0L));
            if (record.interrupted()) {
                results.note("The same command" + options.store.toResume() + " goes on from here.");
            }
            if (record.interrupted() && options.results.withReport()) {
                results.withoutFigures(kept);
            }
            monitor.ifPresent(output -> output.report(results, kept));
        });
        return origin.exitStatus(record);
    }
}
