package dev.drydock.cli.run;

import dev.drydock.cli.junit.JunitOption;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.CommandLineText;
import dev.drydock.record.Reuse;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.PendingFile;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.record.monitor.Monitoring;
import dev.drydock.report.Reports;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.scenario.failure.ShortStories;
import dev.drydock.scenario.run.DrydockVersion;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.Shard;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Saves and prints what a simulated run has come to. The answer is printed before the files are written, and the line that
 * names the report after them: the files still appear all at once, and no path is printed before it exists.
 */
record RunEnding(
        RunOptions options,
        RunResults results,
        RunPlace place,
        RunStore store,
        RunOrigin origin,
        Optional<Monitoring> monitoring,
        RunLogs logs) {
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
                + "\nTo get the results, merge the shards once they have all finished:\n  "
                + command + " --merge " + folder + (options.out == null ? "" : " --out " + folder) + "\n");
        return Exit.OK;
    }

    /** Says that no trial has finished, and returns the exit status. */
    int nothing() {
        String option =
                results.spec().userObject() instanceof EmbeddedRun embedded ? embedded.shorter : "--set duration=10s";
        String sentence = "No trial finished, so nothing was written. Let it run longer, or shorten the trials, for"
                + " example with " + option + ".";
        Console.note(results.spec().commandLine(), Console.wrapped(sentence, "").stripTrailing());
        JunitOption.problem(results.spec().commandLine(), sentence);
        return Exit.FAILED;
    }

    /** Saves and prints a run, and returns the exit status. */
    int keep(RunRecord record, Runner runner) {
        boolean answered = answer(record, runner, place.home(), false);
        Saved saved = save(record, runner, options.results.withReport(), answered);
        return print(record, runner, saved, answered, record.interrupted());
    }

    /** Like the other method, with the story and the cure of a failure. The run is saved before they are looked for. */
    int keep(RunRecord record, Runner runner, RunStories stories, Optional<Supplier<RunRecord>> cure) {
        Optional<ShortStories.Search> search = stories.searchFor(record);
        if (search.isEmpty()) {
            return cure.isEmpty() ? keep(record, runner) : cure(record, runner, cure.get(), stories.interruption());
        }
        Saved saved = save(record, runner, false, false);
        RunRecord told = stories.added(record, search.get(), saved.folder(), cure);
        boolean hurries = stories.isInterrupted();
        boolean answered = !hurries && answer(told, runner, saved.folder(), false);
        amend(told, saved, hurries);
        return print(told, runner, saved, answered, hurries);
    }

    private int cure(RunRecord record, Runner runner, Supplier<RunRecord> search, Interruption stop) {
        boolean answered = answer(record, runner, place.home(), true);
        Saved saved = save(record, runner, false, answered);
        if (!answered && results.isText()) {
            results.note(RunOutcome.word(record) + " " + RunOutcome.sentence(record, false));
        }
        RunRecord cured = search.get();
        results.print(answered ? results.cures(cured) : "");
        boolean hurries = stop.isAsked();
        amend(cured, saved, hurries);
        return print(cured, runner, saved, answered, hurries);
    }

    /**
     * Prints the answer now, and returns true, unless it has to wait for the files: JSON names the folder, a repetition is
     * judged by its files, and notes on logs, monitoring or an interruption may have to come before the answer.
     */
    private boolean answer(RunRecord record, Runner runner, RunFolder folder, boolean curesFollow) {
        boolean hasNotes =
                record.interrupted() || monitoring.isPresent() || !runner.logs().isEmpty();
        if (!results.isText() || origin.repeats() || hasNotes) {
            return false;
        }
        results.printAnswer(record, folder, curesFollow, screen -> {});
        return true;
    }

    /** @param missing errors for optional files that could not be written */
    record Saved(RunFolder folder, Optional<MonitorOutput> monitor, List<RecordFileException> missing) {}

    private Saved save(RunRecord record, Runner runner, boolean withReport, boolean answered) {
        return save(record, runner, store.reused(), withReport, answered, files -> {});
    }

    /** @param more adds files before they replace the old ones, and may throw an exception to keep those */
    Saved save(
            RunRecord record,
            Runner runner,
            Optional<Reuse> reused,
            boolean withReport,
            boolean answered,
            Consumer<RunFolder> more) {
        Optional<MonitorOutput> monitor = monitoring.map(wanted -> new MonitorOutput(record, Optional.empty(), wanted));
        List<RecordFileException> missing = new ArrayList<>();
        RunFolder folder;
        try (PendingFolder files = place.begin(results::warnAlways)) {
            missing.addAll(Records.write(
                    record,
                    place.fingerprint(),
                    reused,
                    runner.firstHistory(),
                    files.files(),
                    withReport,
                    results::warn));
            missing.addAll(Records.tables(record, runner, files.files()));
            missing.addAll(logs.write(runner, files.files()));
            if (!record.interrupted()) {
                store.write(files.files());
            }
            monitor.ifPresent(output -> missing.addAll(output.write(files.files())));
            more.accept(files.files());
            RunFolder home = place.home();
            folder = origin.complete(record, files.files(), place).keep(files, record.interrupted());
            if (!folder.equals(home)
                    && RunHead.of(home).filter(there -> !there.interrupted()).isPresent()) {
                results.note("The complete run in " + home.path() + " was kept; this one is in " + folder.path() + ".");
            }
        } catch (RecordFileException e) {
            if (!answered) {
                results.print(record, Optional.empty(), null, reused);
            }
            throw store.stopped(e);
        }
        if (!record.interrupted() && missing.isEmpty()) {
            store.dropUnfinished();
        }
        return new Saved(folder, monitor, missing);
    }

    /** Adds story, cures and report to a saved run. Figures take long, and are left out for a user who is waiting. */
    private void amend(RunRecord record, Saved saved, boolean hurries) {
        try (PendingFolder more = PendingFolder.in(saved.folder(), results::warnAlways)) {
            RunFolder files = more.files();
            writeTold(record, store.reused(), files);
            if (options.results.withReport() && hurries) {
                Reports.writePage(record, files);
            } else if (options.results.withReport()) {
                saved.missing().addAll(Records.page(record, files, results::warn));
            }
            if (!more.commitTo(place.fingerprint())) {
                results.warn("the " + (record.cures() == null ? "counterexample" : "cures")
                        + " and the report were not saved, because something else has changed "
                        + saved.folder().path() + " meanwhile; repeat the command with another --out");
            }
        } catch (RecordFileException e) {
            saved.missing().add(e);
        }
    }

    /** Writes a record again, now with its cures or story, and the script of that. */
    void writeTold(RunRecord record, Optional<Reuse> reused, RunFolder files) {
        files.write(record, place.fingerprint(), DrydockVersion.build(), reused.orElse(null));
        ShortStory.of(record)
                .filter(ShortStory::isTold)
                .ifPresent(story -> PendingFile.writeText(files.file(RunFolder.nameFor(story)), story.script()));
    }

    private int print(RunRecord record, Runner runner, Saved saved, boolean answered, boolean withoutFigures) {
        Optional<Reuse> reused = store.reused();
        RunFolder kept = saved.folder();
        Runnable rest = answered ? () -> results.printWhere(kept) : () -> origin.print(record, kept, reused);
        if (!saved.missing().isEmpty()) {
            rest.run();
            throw Records.incomplete(kept, saved.missing());
        }
        results.withNotes(rest, () -> {
            options.results.junit().write(() -> origin.tests(record));
            logs.mention(kept);
            results.speed(record, runner, reused.map(Reuse::trials).orElse(0L));
            if (record.interrupted() && store.keepsTrials()) {
                results.note("The same command" + options.store.toResume() + " resumes the run.");
            }
            if (withoutFigures && options.results.withReport()) {
                results.withoutFigures(kept);
            }
            saved.monitor().ifPresent(output -> output.report(results, kept));
        });
        return origin.exitStatus(record);
    }
}
