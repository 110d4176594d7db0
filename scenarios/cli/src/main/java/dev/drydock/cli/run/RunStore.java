package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Interruption;
import dev.drydock.cli.terminal.ProgressLine;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialFiles;
import dev.drydock.record.files.TrialStore;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.run.Runner;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.run.Shard;
import dev.drydock.scenario.run.ShardFiles;
import dev.drydock.scenario.run.StoredRun;
import dev.drydock.scenario.run.TrialEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stored trials of one command. It runs any number of scenarios against them, says what it reuses, and shows the
 * progress. Records of its runners can be used until it is closed.
 */
final class RunStore implements AutoCloseable {
    private static final String WHOLE = "run";

    private final RunOptions options;
    private final RunResults results;
    private final Interruption interruption;
    private final TrialFiles home;
    private final Optional<TrialEngine> engine;
    private final TrialStore store;
    private ShardFiles merged;
    private StoredRun last;
    private boolean hasSaid;

    /**
     * Opens the store of a run.
     *
     * @param others further folders whose trials may be used; null if no stored trial may be
     * @param engine empty to simulate on this machine; the caller closes it
     */
    RunStore(
            ScenarioRun run,
            RunFolder folder,
            List<RunFolder> others,
            Optional<TrialEngine> engine,
            RunOptions options,
            RunResults results,
            Interruption interruption) {
        this.options = options;
        this.results = results;
        this.interruption = interruption;
        this.home = new TrialFiles(folder);
        this.engine = engine;
        String attempt = options.store
                .shard()
                .map(shard -> "shard-" + shard.number() + "-of-" + shard.count())
                .orElse(WHOLE);
        if (options.store.restart) {
            TrialFiles.delete(home.unfinished(options.store.isSharded() ? attempt : ".+"));
        }
        this.store = new TrialStore(
                folder, attempt, others == null || options.store.restart ? List.of() : earlier(run, attempt, others));
    }

    private List<Path> earlier(ScenarioRun run, String attempt, List<RunFolder> others) {
        if (!options.store.merge.isEmpty()) {
            merged = new ShardFiles(
                    run,
                    options.store.merge.stream()
                            .flatMap(path -> shardsIn(path).stream())
                            .distinct()
                            .toList());
            return merged.files();
        }
        // A shard leaves the files of other shards alone, of which there may be thousands.
        Stream<Path> own = options.store
                .shard()
                .map(shard -> Stream.of(
                                home.complete(),
                                List.of(home.shard(shard.number(), shard.count())),
                                home.unfinished(attempt))
                        .flatMap(List::stream)
                        .filter(Files::exists))
                .orElseGet(() -> home.all().stream());
        return Stream.concat(
                        others.stream()
                                .filter(other -> !other.equals(home.folder()))
                                .map(TrialFiles::new)
                                .flatMap(
                                        other -> (options.store.isSharded() ? other.complete() : other.all()).stream()),
                        own)
                .toList();
    }

    private static List<Path> shardsIn(Path path) {
        List<Path> files = Files.isRegularFile(path) ? List.of(path) : new TrialFiles(RunFolder.open(path)).shards();
        if (files.isEmpty()) {
            throw new InputException("--merge must name the folder that --shard wrote into, but " + path
                    + (Files.exists(path) ? " has no complete shard" : " does not exist"));
        }
        return files;
    }

    /** Runs a scenario until it is complete or the user stops it, and returns its runner. */
    Runner run(ScenarioRun run) {
        boolean grows = run.loaded().scenario().measure().precision().isAsked();
        return run(run, Interruption.WRITING, (stored, planned, files) -> found(stored, planned, files, grows));
    }

    /**
     * Like the other method, for a caller that says itself what is stored.
     *
     * @param stopping the sentence that answers Ctrl-C
     */
    Runner run(ScenarioRun run, String stopping, StoredRun.Listener listener) {
        boolean grows = run.loaded().scenario().measure().precision().isAsked();
        try (ProgressLine line = ProgressLine.of(results.spec().commandLine().getErr(), results.quiet(), grows)) {
            last = last == null
                    ? new StoredRun(run, store, options.store.shard().orElse(Shard.WHOLE), engine, line, listener)
                    : last.next(run, line, listener);
            Runner runner = last.runner();
            interruption.stopping(stopping, runner::abandon);
            runner.run(options.jobs());
            return runner;
        } catch (RecordFileException e) {
            throw new EnvironmentException(e.getMessage() + "; " + goesOn(), e);
        }
    }

    private void found(int stored, int planned, Set<Path> files, boolean grows) {
        if (merged != null && stored < planned) {
            throw merged.incomplete(last);
        }
        if (stored > 0 && merged == null && !hasSaid) {
            List<String> folders = files.stream()
                    .map(TrialFiles::folderOf)
                    .map(Path::toString)
                    .distinct()
                    .toList();
            String some = Quantities.count(stored) + " of " + (grows ? "the first " : "") + Quantities.count(planned);
            String how = planned == 1
                    ? "The trial is"
                    : stored == planned && !grows
                            ? "All " + Quantities.count(planned) + " trials are"
                            : some + (stored == 1 ? " trials is" : " trials are");
            results.note(how + " already stored in " + folders.getFirst() + (folders.size() > 1 ? " and beside it" : "")
                    + (stored < planned || grows ? "; going on from there" : "") + ". --restart begins anew.");
        }
        hasSaid = true;
    }

    /** Returns what becomes of the finished trials of a run that cannot go on, as the end of a sentence. */
    String goesOn() {
        return "the finished trials stay stored, and the same command goes on from there";
    }

    /** Returns the number of trials of the last run that did not have to be simulated. */
    int reused() {
        return last.reused();
    }

    /** Writes the trials of the last run, which is complete, among the other files of its folder. */
    void write(RunFolder files) {
        last.write(files.file(RunFolder.STORED_TRIALS));
        last.spare(home.folder().file(RunFolder.STORED_TRIALS));
    }

    /** Writes the trials of the last run, which is a complete shard, and returns their file. */
    Path write(Shard shard) {
        Path file = home.shard(shard.number(), shard.count());
        last.spare(file);
        last.write(file);
        return file;
    }

    /** Removes the unfinished files, once their trials are in a complete one. */
    void dropUnfinished() {
        if (last.dropUnfinished()) {
            results.note(
                    home.folder().file(TrialFiles.UNFINISHED)
                            + " keeps trials that are not part of this run, for a later one. Delete it if you do not need them.");
        }
    }

    @Override
    public void close() {
        store.close();
    }
}
