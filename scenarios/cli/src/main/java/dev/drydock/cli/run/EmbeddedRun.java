package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Console;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.guest.GuestFailure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.run.ReplayedTrial;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.StoppedTrial;
import dev.drydock.scenario.run.TrialSeeds;
import dev.drydock.verdict.RunVerdict;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code drydock run} of a scenario without a sweep, as a part of another command, which prints the results itself. */
@Command(name = "run")
public final class EmbeddedRun {
    @Mixin
    private RunOptions options;

    final String shorter;
    private final CommandLine outer;
    private final Optional<Predicate<TraceEvent>> events;
    private final BiConsumer<RunRecord, Optional<RunFolder>> results;
    private ScenarioRun scenario;

    /**
     * @param outer the command that was typed
     * @param shorter its words for shorter trials, as they follow "with" in advice
     * @param events selects those to print before the results, of the first trial that failed, or else of the first
     * @param results takes the record, and its folder if it was saved; not called if no trial has finished
     */
    public EmbeddedRun(
            CommandLine outer,
            String shorter,
            Optional<Predicate<TraceEvent>> events,
            BiConsumer<RunRecord, Optional<RunFolder>> results) {
        this.outer = outer;
        this.shorter = shorter;
        this.events = events;
        this.results = results;
    }

    /** Runs what would follow {@code drydock run}, and returns its exit status. Errors are thrown, not printed. */
    public int run(List<String> words) {
        CommandLine inner = new CommandLine(this).setExpandAtFiles(false);
        inner.setOut(outer.getOut()).setErr(outer.getErr()).parseArgs(words.toArray(String[]::new));
        try {
            return new SimulatedRun(inner.getCommandSpec(), options).run((given, read) -> {
                scenario = read;
                return read;
            });
        } catch (InputException problem) {
            Throwable cause = problem instanceof FailedNode ? problem.getCause() : problem;
            if (events.isPresent()
                    && cause instanceof StoppedTrial stopped
                    && GuestFailure.in(cause).isPresent()) {
                printEvents(stopped.trial(), Optional.empty());
            }
            throw problem;
        }
    }

    void print(RunRecord record, RunFolder folder) {
        if (events.isPresent() && !record.interrupted()) {
            List<TrialRecord> trials = record.variants().getFirst().trials();
            TrialRecord shown =
                    trials.stream().filter(RunVerdict::isBroken).findFirst().orElse(trials.getFirst());
            printEvents(shown.number(), Optional.of(shown));
        }
        results.accept(record, Optional.ofNullable(folder));
    }

    /** @param first the record of the trial; empty if a node stopped it */
    private void printEvents(int number, Optional<TrialRecord> first) {
        Console.note(outer, "Messages of trial " + number + ":");
        TracePrinter printer = new TracePrinter(outer.getErr(), events.orElseThrow());
        Scenario tested = scenario.loaded().scenario();
        Optional<TrialRecord> again = Optional.empty();
        try {
            again = Optional.of(ReplayedTrial.run(
                            tested.trial(scenario.protocols()), TrialSeeds.of(tested.seed(), number), number, printer)
                    .record());
        } catch (InputException problem) {
            if (first.isPresent() || GuestFailure.in(problem).isEmpty()) {
                throw problem;
            }
        }
        printer.finish("the trace of drydock replay");
        if (!again.map(TrialRecord::traceHash).equals(first.map(TrialRecord::traceHash))) {
            Console.note(outer, "These messages are from a second run of the trial, which differed from the first.");
        }
        outer.getErr().flush();
    }
}
