package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.RunFolders;
import dev.drydock.cli.output.OutputFile;
import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Exit;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.player.ShownShard;
import dev.drydock.player.scene.TraceText;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TraceWriter;
import dev.drydock.report.block.Screen;
import dev.drydock.report.history.OperationDiagram;
import dev.drydock.report.text.TextStyle;
import dev.drydock.report.wording.Places;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Shards;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.run.Records;
import dev.drydock.scenario.run.ReplayedTrial;
import dev.drydock.scenario.run.RunPrograms;
import dev.drydock.scenario.run.RunSetups;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import picocli.CommandLine;

/**
 * Runs one trial again, saves its trace, and prints its turning points or selected events.
 *
 * @param variant of a sweep, starting at 1
 * @param trial starting at 1
 * @param shard whose nodes are traced, starting at 1; empty for the one that failed in the recorded trial, or else the first
 * @param history file for the operations of all clients; empty if they are not wanted
 */
record TrialReplay(
        int variant,
        int trial,
        Optional<Integer> shard,
        TraceFilter filter,
        Optional<OutputFile> history,
        CommandLine command) {

    TrialReplay {
        if (trial < 1) {
            throw new InputException("--trial must be at least 1, not " + trial);
        }
    }

    /** Refuses a folder in which the trace would replace a file of the user, or an input. */
    static void checkFree(RunFolder folder, GivenScenario given, ScenarioRun scenario) {
        RunFolders.checkFree(folder, List.of(RunFile.TRACE), RunFile.TRACE::has, given, scenario);
    }

    /**
     * Runs the trial.
     *
     * @param folder for the trace
     * @param run that contains the trial; empty if there is none, or another
     * @param interruption stops the trial
     * @return the exit status
     */
    int run(
            List<Variant> variants,
            Protocols protocols,
            RunFolder folder,
            Optional<RunRecord> run,
            Interruption interruption) {
        interruption.stopping("Stopped; the incomplete trace was deleted.", () -> {});
        try {
            return run(variants, protocols, folder, run, interruption::isAsked);
        } catch (IllegalStateException e) {
            if (interruption.isAsked()) {
                return Exit.FAILED;
            }
            throw e;
        }
    }

    private int run(
            List<Variant> variants,
            Protocols protocols,
            RunFolder folder,
            Optional<RunRecord> run,
            BooleanSupplier unwanted) {
        checkVariant(variants.size());
        Variant chosen = variants.get(variant - 1);
        filter.resolve(RunPrograms.naming(chosen.scenario()));
        if (history.isPresent()
                && chosen.scenario()
                        .trial(protocols)
                        .cluster()
                        .flatMap(ClusterSpec::workload)
                        .isEmpty()) {
            throw new InputException("--history needs a group with clients, but this scenario has no workload");
        }
        for (String name : List.of(RunFolder.TRACE, RunFolder.COMPRESSED_TRACE)) {
            history.ifPresent(file -> file.checkApartFrom(folder.file(name), "the file of the trace"));
        }
        if (shard.isPresent() && Shards.of(chosen.scenario()).isEmpty()) {
            throw new InputException("this scenario has no shards (nodes.group.shards): leave out --show-shard");
        }
        int traced = shard.or(() ->
                        run.flatMap(this::recorded).map(TrialRecord::verdicts).flatMap(ShownShard::broken))
                .orElse(1);
        TrialOutcome outcome;
        Path trace;
        try (PendingFolder pending = PendingFolder.in(folder, warning -> Console.warn(command, warning));
                TraceWriter writer = pending.files().trace()) {
            TracePrinter printer = new TracePrinter(command.getOut(), filter);
            long seed = TrialSeeds.of(chosen.scenario().seed(), trial);
            TrialSpec spec = chosen.scenario().trial(protocols);
            TraceText both = new TraceText(spec, (event, words) -> {
                writer.accept(event);
                printer.print(event, words);
            });
            TrialRun created = Trials.of(spec, seed, both, null, null, traced);
            ShownShard.of(created, traced)
                    .ifPresent(one -> command.getOut()
                            .print(line(one.note()
                                    + " Only its nodes are traced; drydock replay --show-shard chooses another.")));
            try {
                outcome = ReplayedTrial.run(spec, seed, trial, created, unwanted, history.isPresent());
            } catch (InputException stopped) {
                if (GuestFailure.in(stopped).isPresent()) {
                    writer.commit();
                    pending.commit(RunFile.TRACE::has);
                    command.getErr()
                            .println("Trace: "
                                    + folder.path().resolve(writer.path().getFileName()));
                }
                throw stopped;
            }
            writer.commit();
            pending.commit(RunFile.TRACE::has);
            trace = folder.path().resolve(writer.path().getFileName());
            printer.finish("the trace file");
            filter.unknown().ifPresent(unreadable -> {
                throw new InputException(unreadable);
            });
        }
        SortedMap<String, String> places = Places.of(RunSetups.of(List.of(chosen.scenario())));
        Screen screen = new Screen(Console.style(command).less(history.isPresent() ? 1 : 0));
        if (filter.isGiven()) {
            command.getOut().println();
        } else {
            Timeline.addTo(screen, outcome.record(), places);
        }
        boolean repeatable = RunPrograms.areRepeatable(List.of(chosen), protocols);
        if (!repeatable) {
            screen.say(
                    Screen.Need.ESSENTIAL,
                    "The program runs in real time, so this is a new trial, not one of an earlier run.");
        }
        int status = conclude(
                screen,
                outcome.record(),
                places,
                run.filter(any -> repeatable).flatMap(this::recorded),
                run.filter(this::differedFromItself).isPresent(),
                trace);
        command.getOut().print(screen.render());
        command.getOut().flush();
        history.ifPresent(file -> {
            file.write(Records.content(outcome.history(), file.path()));
            command.getOut().println("History: " + file.path());
            command.getOut().flush();
        });
        return status;
    }

    private void checkVariant(int variants) {
        if (variant < 1 || variant > variants) {
            throw new InputException(
                    "--variant must be " + (variants == 1 ? "1" : "between 1 and " + variants) + ", not " + variant);
        }
    }

    /** Throws an exception if the run has no trial with this number. */
    void checkIsIn(RunRecord run) {
        checkVariant(run.variants().size());
        int done = run.variants().get(variant - 1).trialsDone();
        if (trial > done) {
            throw new InputException("the run has " + (done == 1 ? "one trial" : done + " trials")
                    + ", so --trial must be " + (done == 1 ? "1" : "between 1 and " + done) + ", not " + trial);
        }
    }

    /** The recorded trial; empty if the record does not contain it. */
    private Optional<TrialRecord> recorded(RunRecord run) {
        return run.variants().stream()
                .skip(variant - 1L)
                .limit(1)
                .flatMap(each -> each.trials().stream())
                .filter(each -> each.number() == trial)
                .findFirst();
    }

    /** True if the run simulated a trial of this variant twice, with different results. */
    private boolean differedFromItself(RunRecord run) {
        return run.variants().stream()
                .skip(variant - 1L)
                .limit(1)
                .flatMap(each -> each.verdicts().stream())
                .anyMatch(each -> each.name().equals(Checks.REPEATABLE) && each.status() != Verdict.Status.HELD);
    }

    private static int conclude(
            Screen screen,
            TrialRecord record,
            SortedMap<String, String> places,
            Optional<TrialRecord> recorded,
            boolean unrepeatable,
            Path trace) {
        StringBuilder verdicts = new StringBuilder();
        boolean broken = false;
        for (Verdict verdict : record.verdicts()) {
            broken |= verdict.status() == Verdict.Status.BROKEN;
            if (verdict.status() != Verdict.Status.HELD) {
                verdicts.append(line(verdict.name() + ": " + Places.named(places, verdict.detail())));
            }
        }
        screen.add(Screen.Need.ESSENTIAL, verdicts.toString()).last();
        if (record.conflict() != null) {
            screen.add(
                    Screen.Need.MAIN,
                    OperationDiagram.of(record.conflict(), screen.style()).text());
        }
        Screen.Part ending = screen.add(
                        Screen.Need.ESSENTIAL,
                        line("Trial " + record.number() + ", " + record.events() + " events, trace hash "
                                        + record.traceHash() + compared(record, recorded, unrepeatable))
                                + "Trace: " + trace)
                .last();
        if (!verdicts.isEmpty() && record.conflict() == null) {
            ending.joined();
        }
        boolean differs = recorded.isPresent() && !recorded.get().traceHash().equals(record.traceHash());
        return broken || differs ? Exit.FAILED : Exit.OK;
    }

    private static String line(String words) {
        return (Console.wraps() ? TextStyle.wrap(words, Console.width(), "") : words) + "\n";
    }

    private static String compared(TrialRecord record, Optional<TrialRecord> recorded, boolean unrepeatable) {
        if (recorded.isEmpty()) {
            return "";
        }
        return recorded.get().traceHash().equals(record.traceHash())
                ? ", as recorded"
                : ", but " + recorded.get().traceHash() + " was recorded"
                        + (unrepeatable
                                ? ". The run had already found that a seed does not repeat its trials: see its check 'repeatable'."
                                : ": is this another version of Drydock, of a plug-in or of a program?");
    }
}
