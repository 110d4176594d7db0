package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenRun;
import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.stored.SinceLast;
import dev.drydock.cli.watch.Pass;
import dev.drydock.cli.watch.WatchOption;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.run.RunIdentity;
import dev.drydock.scenario.run.RunPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** What {@code run --watch} and {@code compare --watch} keep from one save to the next: folder, trials, answer and report. */
final class WatchedRun implements AutoCloseable {

    private final RunOptions options;
    private final RunResults results;
    private final WatchedTrials trials;
    private final WatchedReport report = new WatchedReport();
    private final SinceLast answers = new SinceLast();
    private Path folder;
    private Pass pass;

    WatchedRun(RunOptions options, RunResults results) {
        this.options = options;
        this.results = results;
        this.folder = options.out;
        this.trials = new WatchedTrials(options.out == null);
    }

    /** Refuses a command line that no save can mend. */
    static void check(WatchOption watch, RunOptions options) {
        watch.refuse("which saves the events of one trial and gives no answer", "--trial");
        watch.refuse("which is for one job of a batch", "--shard", "--merge");
        watch.refuse("because a save only simulates what has changed", "--restart");
        options.check();
        options.scenario.parsed(options.settings());
        if (options.engine.isSpark()) {
            throw new InputException("--watch only simulates on this machine: remove it, or use --engine local");
        }
        Path file = Path.of(options.file);
        if (GivenRun.named(options.file).isPresent()) {
            throw new InputException("--watch needs a scenario file, but " + file
                    + " is a stored run, which does not change: name its scenario file");
        }
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new InputException("--watch needs a file that can be saved, but " + file
                    + " is a pipe or a device: put the scenario into a file");
        }
    }

    /** Does one pass, and returns its exit status. */
    int during(Pass current, ToIntFunction<GivenScenario> work) {
        pass = current;
        report.say("Running again …");
        Optional.ofNullable(options.out).ifPresent(pass::writes);
        try {
            pass.loads(options.scenario.plugins());
            int status = work.applyAsInt(pass.scenario(options.file));
            report.say("");
            return status;
        } catch (RuntimeException | Error problem) {
            if (!pass.isCancelled()) {
                report.say("The last save produced no results; see the terminal. This is the previous report.");
            }
            throw problem;
        }
    }

    /** Returns the place of a pass. The first that gets this far names the folder for all. */
    RunPlace place(RunIdentity identity) {
        RunPlace place = folder == null ? RunPlace.ofWatched(identity) : RunPlace.of(identity, folder);
        folder = place.home().path();
        return place;
    }

    /** Watches the programs of a scenario. */
    void starts(List<Variant> variants) {
        RunPrograms.of(variants).forEach(pass::starts);
    }

    /** Says that the pass has read its files. */
    void hasRead() {
        pass.hasRead();
        pass.check();
    }

    <T> T await(Supplier<T> step) {
        return pass.await(step);
    }

    WatchedTrials trials() {
        return trials;
    }

    /** Returns what saves and prints the run of this pass, unless that is cancelled. */
    WatchedEnding ending(RunEnding usual) {
        pass.check();
        return new WatchedEnding(usual, pass, answers, trials, report);
    }

    @Override
    public void close() {
        try (trials) {
            report.end().ifPresent(results::withoutFigures);
        }
    }
}
