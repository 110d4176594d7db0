package dev.drydock.cli.run;

import dev.drydock.cli.terminal.Interruption;
import dev.drydock.cli.terminal.ProgressLine;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.record.Reuse;
import dev.drydock.record.files.OwnFiles;
import dev.drydock.record.files.RecordFileException;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.TrialFiles;
import dev.drydock.record.files.TrialRestart;
import dev.drydock.record.files.TrialStore;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.run.NodeLogs;
import dev.drydock.scenario.run.RunPrograms;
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
import java.util.SortedMap;
import java.util.TreeSet;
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

    /** False for a program whose trials could come out differently next time. */
    private final boolean keepsTrials;

    private final Optional<TrialRestart> restart;
    private final Set<Path> staleFolders = new TreeSet<>();
    private final Optional<WatchedTrials> watched;
    private ShardFiles merged;
    private StoredRun last;
    private String progress = "";
    private boolean hasSaid;
    private boolean hasRestarted;

    /**
     * Opens the store of a run.
     *
     * @param others further folders whose trials may be used; null if no stored trial may be
     * @param engine empty to simulate on this machine; the caller closes it
     * @param watched the trials of earlier passes; empty without {@code --watch}
     */
    RunStore(
            ScenarioRun run,
            RunFolder folder,
            List<RunFolder> others,
            Optional<TrialEngine> engine,
            Optional<WatchedTrials> watched,
            RunOptions options,
            RunResults results,
            Interruption interruption) {
        this.options = options;
        this.results = results;
        this.interruption = interruption;
        this.home = new TrialFiles(folder);
        this.engine = engine;
        this.watched = watched;
        this.hasSaid = watched.isPresent();
        this.keepsTrials = RunPrograms.isStorable(run);
        if (!keepsTrials && options.store.isSharded()) {
            throw new InputException(options.store.given().orElseThrow() + " needs stored trials. Those of a program"
                    + " are stored only if it runs in virtual time, and nodes.program.files lists its files");
        }
        OwnFiles.refuse(home.inTheWay(options.store.shard().map(shard -> home.shard(shard.number(), shard.count()))));
        boolean reuses = keepsTrials && others != null && !options.store.restart;
        String attempt = options.store
                .shard()
                .map(shard -> "shard-" + shard.number() + "-of-" + shard.count())
                .or(() -> watched.map(trials -> trials.attempt))
                .orElse(WHOLE);
        this.restart = options.store.restart && others != null
                ? Optional.of(new TrialRestart(own(attempt), beside(others)))
                : Optional.empty();
        this.store = new TrialStore(folder, attempt, reuses ? earlier(run, attempt, others) : List.of());
    }

    private List<Path> earlier(ScenarioRun run, String attempt, List<RunFolder> others) {
        if (options.store.merge.isEmpty()) {
            List<Path> recent = watched.map(WatchedTrials::files).orElse(List.of());
            return Stream.of(recent, own(attempt), beside(others))
                    .flatMap(List::stream)
                    .toList();
        }
        merged = new ShardFiles(
                run,
                options.store.merge.stream()
                        .flatMap(path -> shardsIn(path).stream())
                        .distinct()
                        .toList());
        return merged.files();
    }

    /** A shard leaves the files of other shards alone, of which there may be thousands. */
    private List<Path> own(String attempt) {
        return options.store
                .shard()
                .map(shard -> Stream.of(
                                home.complete(),
                                List.of(home.shard(shard.number(), shard.count())),
                                home.unfinished(attempt))
                        .flatMap(List::stream)
                        .filter(Files::exists)
                        .toList())
                .orElseGet(home::all);
    }

    private List<Path> beside(List<RunFolder> others) {
        return others.stream()
                .filter(other -> !other.equals(home.folder()))
                .distinct()
                .map(TrialFiles::new)
                .flatMap(other -> (options.store.isSharded() ? other.complete() : other.all()).stream())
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

    /** Lets the progress bars of further trials show the last finding, which then needs no line of its own. */
    void progressAfter(String finding) {
        progress = finding;
    }

    /**
     * Like the other method, for a caller that says itself what is stored.
     *
     * @param stopping the sentence that answers Ctrl-C
     */
    Runner run(ScenarioRun run, String stopping, StoredRun.Listener listener) {
        boolean grows = run.loaded().scenario().measure().precision().isAsked();
        try (ProgressLine line = ProgressLine.of(results.spec().commandLine().getErr(), results.quiet(), grows)
                .named(progress)
                .skippedBy(skipping(run))) {
            StoredRun.Listener all = new Hearing(listener);
            last = last == null
                    ? new StoredRun(run, store, options.store.shard().orElse(Shard.WHOLE), engine, line, all)
                    : last.next(run, line, all);
            watched.ifPresent(trials -> last.trust(trials::isOwn));
            Runner runner = last.runner();
            interruption.stopping(stopping, runner::abandon);
            runner.run(options.jobs());
            return runner;
        } catch (RecordFileException e) {
            throw stopped(e);
        }
    }

    /** Returns the option that skips the second run of a program's first trial. */
    private String skipping(ScenarioRun run) {
        return RunPrograms.of(run.loaded().scenario())
                .map(any -> results.isEmbedded() ? "--run-once" : "--set nodes.program.runTwice=false")
                .orElse("");
    }

    /** Adds what every command does about a restart and stale trials to a listener that only hears what is stored. */
    private final class Hearing implements StoredRun.Listener {
        private final StoredRun.Listener listener;

        Hearing(StoredRun.Listener listener) {
            this.listener = listener;
        }

        @Override
        public void found(int stored, int planned, Set<Path> files) {
            listener.found(stored, planned, files);
        }

        @Override
        public void begins(Set<Long> series) {
            if (restart.isPresent() && restart.get().begin(series) && !hasRestarted) {
                hasRestarted = true;
                results.note("--restart deleted the earlier trials in "
                        + home.folder().path() + ".");
            }
        }

        @Override
        public void stale(SortedMap<Path, String> files) {
            if (merged != null) {
                throw merged.stale(files);
            }
            files.forEach((file, trial) -> {
                if (staleFolders.add(TrialFiles.folderOf(file))) {
                    results.warn("trials in " + TrialFiles.folderOf(file) + " are out of date and are not used: "
                            + trial + " now gives a different result. " + StoredRun.WHY_STALE);
                }
            });
        }
    }

    /** Returns the error for a run that cannot go on because of a file. */
    EnvironmentException stopped(RecordFileException problem) {
        return new EnvironmentException(problem.getMessage() + "; " + goesOn(), problem);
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
                    ? "the trial"
                    : (stored == planned && !grows ? "all " + Quantities.count(planned) : some) + " trials";
            results.note("Reusing " + how + " from " + folders.getFirst()
                    + (folders.size() > 1 ? " and its sibling folders" : "") + ". Use --restart to start over.");
        }
        hasSaid = true;
    }

    /** Returns what becomes of the finished trials of a run that cannot go on, as the end of a sentence. */
    String goesOn() {
        if (!keepsTrials) {
            return "the same command starts over";
        }
        return "the finished trials are saved, and the same command" + options.store.toResume() + " resumes the run";
    }

    /** Returns true if a later command can go on from the trials that have finished. */
    boolean keepsTrials() {
        return keepsTrials;
    }

    /** Returns what the nodes had logged when a problem stopped the last run; empty if they have no part in it. */
    Optional<NodeLogs> logsBefore(InputException problem) {
        return Optional.ofNullable(last).flatMap(run -> run.runner().logsBefore(problem));
    }

    /** Returns the trials of the last run that earlier commands had stored; empty if there are none. */
    Optional<Reuse> reused() {
        return last.reused();
    }

    /** Writes the trials of the last run, which is complete, among the other files of its folder. */
    void write(RunFolder files) {
        if (keepsTrials) {
            Path file = files.file(RunFolder.STORED_TRIALS);
            last.write(file);
            watched.ifPresentOrElse(
                    trials -> trials.spare(home, file),
                    () -> last.spare(home.folder().file(RunFolder.STORED_TRIALS)));
        }
    }

    /** Writes the trials of the last run, which is a complete shard, and returns their file. */
    Path write(Shard shard) {
        Path file = home.shard(shard.number(), shard.count());
        OwnFiles.refuse(home.inTheWay(Optional.of(file)));
        try {
            last.spare(file);
            last.write(file);
        } catch (RecordFileException e) {
            throw stopped(e);
        }
        return file;
    }

    /** Removes the unfinished files, once their trials are in a complete one. */
    void dropUnfinished() {
        if (last.dropUnfinished(file -> watched.stream().noneMatch(trials -> trials.isForeign(file)))
                && watched.isEmpty()) {
            results.note(home.folder().file(TrialFiles.UNFINISHED)
                    + " contains extra trials that a later run can reuse. Delete it if you do not need them.");
        }
    }

    @Override
    public void close() {
        try (store) {
            if (!keepsTrials && last != null) {
                last.dropUnfinished(file -> false);
            }
            restart.ifPresent(each -> each.contradictedBy(store).forEach(this::deleteOutdated));
        }
    }

    private void deleteOutdated(Path file) {
        try {
            TrialFiles.delete(List.of(file));
            results.note("--restart deleted " + file + ", whose trials now give different results.");
        } catch (RecordFileException e) {
            results.warn(e.getMessage() + "; delete it, because its trials now give different results.");
        }
    }
}
