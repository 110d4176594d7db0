package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Console;
import dev.drydock.cli.terminal.Interruption;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Section;
import dev.drydock.record.ShortStory;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.failure.StoryText;
import dev.drydock.report.player.PlayerCommand;
import dev.drydock.report.wording.Failure;
import dev.drydock.scenario.failure.GuestStory;
import dev.drydock.scenario.failure.ShortStories;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.StoppedTrial;
import dev.drydock.scenario.run.TrialException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells the failure of a run as a short story. */
record RunStories(ScenarioRun run, RunResults results, Duration limit, Interruption interruption) {

    /** Returns the search for the story of a run; empty if it gets none, or the user is waiting for it to stop. */
    Optional<ShortStories.Search> searchFor(RunRecord record) {
        return record.interrupted() || limit.isZero() ? Optional.empty() : ShortStories.ofFailure(record, run);
    }

    /** Says in a line which check failed, as the search can take long, and then returns the record with its story and its cure. */
    RunRecord added(RunRecord record, ShortStories.Search search, RunFolder saved, Optional<Supplier<RunRecord>> cure) {
        Failure.of(record).stream()
                .filter(Failure::isOfCheck)
                .findFirst()
                .ifPresent(failure -> results.note("The check " + failure.what() + " " + failure.outcome()
                        + (failure.label().isEmpty() ? "" : " of " + failure.label()) + "."));
        if (!results.isEmbedded()) {
            results.note("The results are saved in " + saved.path() + ".");
        }
        List<Section> sections = new ArrayList<>(record.sections());
        find(search).ifPresent(story -> sections.add(story.section()));
        return cure.filter(any -> !isInterrupted())
                .map(Supplier::get)
                .orElse(record)
                .withSections(sections);
    }

    /** Whether a signal has asked the command to stop. */
    boolean isInterrupted() {
        return interruption.isAsked();
    }

    private Optional<ShortStory> find(ShortStories.Search search) {
        if (search instanceof GuestStory guests && guests.isInRealTime()) {
            return guests.until(() -> true);
        }
        results.note("Reducing the failure to a counterexample, for at most " + StoryWatch.words(limit)
                + (interruption.hearsSignals() ? ". Ctrl-C skips that." : ". Saving a file skips that."));
        StoryWatch watch = new StoryWatch(limit, results::note, System::nanoTime);
        interruption.stopping("Stopping the search for a counterexample ...", watch::interrupt);
        Optional<ShortStory> story = watch.run(search);
        interruption.stopping(Interruption.WRITING, () -> {});
        return story;
    }

    /** Prints the story of an exception to standard error, saves its script, and returns what to end the run with. */
    RuntimeException tell(TrialException failed, RunFolder folder) {
        Optional<ShortStory> found = ShortStories.ofException(run, failed.variant(), failed.trial())
                .filter(any -> !limit.isZero())
                .flatMap(search -> {
                    results.note(
                            "Trial " + failed.trial() + " ended with " + ThrowSite.describe(failed.getCause()) + ".");
                    return find(search);
                });
        print(found, folder);
        return found.filter(ShortStory::isTold).isPresent() ? new ToldException(failed) : failed;
    }

    /** Prints and saves the story of a trial that a library has stopped. */
    void tell(StoppedTrial stopped, RunFolder folder) {
        print(GuestStory.ofStop(run, stopped).filter(any -> !limit.isZero()).flatMap(this::find), folder);
    }

    private void print(Optional<ShortStory> found, RunFolder folder) {
        found.filter(any -> interruption.hearsSignals() || !isInterrupted()).ifPresent(story -> {
            Optional<String> command = save(story, folder)
                    .map(file -> PlayerCommand.ofScript(run.command(), file.toString()) + story.playOptions());
            PrintWriter err = results.spec().commandLine().getErr();
            err.println(StoryText.of(story, command, Console.style()));
            err.flush();
        });
    }

    private Optional<Path> save(ShortStory story, RunFolder folder) {
        try {
            String name = story.isScenario() ? RunFolder.FAILURE_SCENARIO : RunFolder.EXCEPTION;
            return story.isTold() ? folder.writeScript(name, story.script()) : Optional.empty();
        } catch (RecordFileException problem) {
            results.warn(problem.getMessage());
            return Optional.empty();
        }
    }
}
