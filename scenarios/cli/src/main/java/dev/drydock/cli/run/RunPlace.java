package dev.drydock.cli.run;

import dev.drydock.cli.given.GivenScenario;
import dev.drydock.cli.given.RunFolders;
import dev.drydock.protocol.EnvironmentException;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.LatestRun;
import dev.drydock.record.files.PendingFolder;
import dev.drydock.record.files.RunFile;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.scenario.run.RunIdentity;
import dev.drydock.scenario.run.ScenarioRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the folder for a run's record. Each run has its own folder in {@code runs}, which only a repetition of the
 * same run replaces; a folder named by the user is replaced by any run. An incomplete run never replaces a complete
 * one.
 */
public final class RunPlace {
    private static final Path RUNS = Path.of("runs");
    private static final int SHORT_DIGEST = 6;

    private final RunIdentity run;
    private final Path runs;
    private final Path folder;
    private final boolean isNamed;

    private RunPlace(RunIdentity run, Path runs, Path folder, boolean isNamed) {
        this.run = run;
        this.runs = runs;
        this.folder = folder;
        this.isNamed = isNamed;
    }

    /**
     * Finds the folder of a run.
     *
     * @param out the folder named by the user; null for the default
     */
    public static RunPlace of(RunIdentity run, Path out) {
        return of(run, out, Optional.empty());
    }

    /**
     * Finds the folder of a run.
     *
     * @param repeated the folder of the run being repeated; it is replaced if it is one of the candidates
     */
    public static RunPlace of(RunIdentity run, Path out, Optional<RunFolder> repeated) {
        Optional<RunIdentity> known = repeated.map(RunFolder::path)
                .filter(path -> isIn(RUNS, path))
                .filter(path -> RunHead.of(new RunFolder(path))
                        .filter(there -> there.fingerprint().equals(run.fingerprint()))
                        .isPresent())
                .map(path -> new RunIdentity(path.getFileName().toString(), run.fingerprint()));
        return of(known.orElse(run), out, RUNS);
    }

    /**
     * Like the others, with another parent folder.
     *
     * @param runs parent folder for runs without a folder named by the user
     */
    public static RunPlace of(RunIdentity run, Path out, Path runs) {
        return out != null
                ? new RunPlace(run, runs, RunFolder.open(out).path(), true)
                : new RunPlace(run, runs, runs.resolve(run.name()), false);
    }

    /** Returns a place for this run that the user has not named, so that no other run there is replaced. */
    RunPlace movedTo(Path other) {
        return new RunPlace(run, runs, other, false);
    }

    /** Returns the place of a run that is watched, whose folder each save replaces. */
    static RunPlace ofWatched(RunIdentity run) {
        return of(run, RUNS.resolve(run.name() + "-watch"));
    }

    public String fingerprint() {
        return run.fingerprint();
    }

    /** The folder of this run, which may not exist yet. */
    public RunFolder home() {
        List<Path> names = names(folder);
        if (isNamed) {
            return new RunFolder(folder);
        }
        return new RunFolder(names.stream()
                .filter(this::holdsThisRun)
                .findFirst()
                .or(() -> names.stream().filter(this::isFree).findFirst())
                .orElse(names.getLast()));
    }

    /**
     * Returns the folders beside its own that may have trials of the run.
     *
     * @param plain the name of the run without any changed setting
     */
    List<RunFolder> related(String plain) {
        if (!Files.isDirectory(runs)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(runs)) {
            return all.filter(each -> (each.getFileName() + "-").startsWith(plain + "-"))
                    .sorted()
                    .map(RunFolder::new)
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    /** The record of an earlier, identical run; empty if there is none. */
    Optional<RunRecord> record() {
        Path home = home().path();
        return holdsThisRun(home) ? Optional.of(new RunFolder(home).read()) : Optional.empty();
    }

    private boolean holdsThisRun(Path path) {
        return RunHead.of(RunFolder.open(path)).filter(this::isThisRun).isPresent();
    }

    private boolean isFree(Path path) {
        RunFolder candidate = new RunFolder(path);
        return RunHead.of(candidate).isEmpty() && candidate.inTheWay().isEmpty();
    }

    private boolean isThisRun(RunHead there) {
        return there.fingerprint().equals(run.fingerprint());
    }

    /** Candidate folders: the name itself, and alternatives if another run has taken it. */
    private List<Path> names(Path path) {
        List<Path> names = new ArrayList<>();
        names.add(path);
        for (int digits : new int[] {SHORT_DIGEST, run.fingerprint().length()}) {
            names.add(path.resolveSibling(
                    path.getFileName() + "-" + run.fingerprint().substring(0, digits)));
        }
        return names;
    }

    /**
     * Refuses, before any work, a run that could not be saved or that would replace one of its own inputs.
     *
     * @param more what it writes besides the files of every run
     */
    public void checkFree(GivenScenario given, ScenarioRun scenario, Collection<RunFile> more) {
        Set<RunFile> kinds = EnumSet.copyOf(RunFile.OF_EVERY_RUN);
        kinds.addAll(more);

        RunFolders.checkFree(home(), kinds, RunFile::goesWithRun, given, scenario);
    }

    /** Starts writing the files of the run. */
    public PendingFolder begin(Consumer<String> warnings) {
        return PendingFolder.in(home(), warnings);
    }

    /**
     * Moves the files of the run to their final folder.
     *
     * @param interrupted whether the run was stopped before all trials were finished
     * @return the final folder
     */
    public RunFolder keep(PendingFolder files, boolean interrupted) {
        RunFolder home = home();
        Predicate<RunHead> renewed = there -> isNamed || isThisRun(there);
        if (!interrupted) {
            return kept(files, home.path(), renewed);
        }
        Predicate<RunHead> alsoStopped = there -> there.interrupted() && renewed.test(there);
        if (files.commit(home, alsoStopped)) {
            return latest(home);
        }
        return kept(files, home.path().resolveSibling(home.path().getFileName() + "-interrupted"), alsoStopped);
    }

    private RunFolder kept(PendingFolder files, Path wanted, Predicate<RunHead> mayReplace) {
        for (Path name : names(wanted)) {
            RunFolder candidate = new RunFolder(name);

            boolean isFolder = Files.isDirectory(name) || !Files.exists(name, LinkOption.NOFOLLOW_LINKS);
            if (isFolder
                    && files.commit(candidate, name.equals(wanted) ? mayReplace : mayReplace.and(this::isThisRun))) {
                return latest(candidate);
            }
        }
        throw new EnvironmentException(
                "cannot save the run: " + wanted + " contains something else; use --out DIR", null);
    }

    private RunFolder latest(RunFolder folder) {
        if (isIn(runs, folder.path())) {
            LatestRun.pointTo(folder);
        }
        return folder;
    }

    private static boolean isIn(Path runs, Path folder) {
        return runs.toAbsolutePath()
                .normalize()
                .equals(folder.toAbsolutePath().normalize().getParent());
    }
}
