package dev.drydock.cli.given;

import dev.drydock.protocol.InputException;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.files.Build;
import dev.drydock.record.files.LiveFiles;
import dev.drydock.record.files.RunFolder;
import dev.drydock.record.files.RunHead;
import dev.drydock.scenario.run.StoredInputs;
import dev.drydock.scenario.text.NearbyFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Recorded run that a command was given.
 *
 * @param folder the actual folder, also if {@code runs/latest} was given
 */
public record GivenRun(RunFolder folder, RunRecord record) {

    /** Opens the run in this folder, or whose {@value RunFolder#RUN} this is. */
    public static GivenRun at(Path path) {
        RunFolder folder = folder(path);
        return new GivenRun(folder, folder.read());
    }

    /** Returns the folder of a run, which must exist. */
    public static RunFolder folder(Path path) {
        RunFolder folder = RunFolder.open(path);
        if (!Files.exists(folder.path())) {
            throw new InputException("there is no folder '" + path + "'"
                    + NearbyFiles.of(path, "runs", file -> Files.exists(file.resolve(RunFolder.RUN))));
        }
        return folder;
    }

    /** Returns the copies of the files from which it was computed. */
    public StoredInputs inputs() {
        return StoredInputs.of(folder);
    }

    /** Returns the build that made the run; empty for runs of versions up to 0.3.0. */
    public Optional<Build> build() {
        return RunHead.of(folder).flatMap(RunHead::build);
    }

    /** Returns true if it has a group or containers, and was made by a version whose trials all had a cold start. */
    boolean couldOnlyStartCold() {
        return record.variants().stream()
                        .flatMap(variant -> variant.trials().stream().limit(1))
                        .anyMatch(trial -> trial.measures().containsKey(Measures.ELECTIONS)
                                || !trial.replicas().isEmpty())
                && build().isEmpty();
    }

    /** Returns true if it was measured, not simulated. */
    public boolean isLive() {
        return new LiveFiles(folder).isLive();
    }

    /** Returns true if the run was started in the current folder, so that its command can be repeated as it is. */
    public boolean isFromHere() {
        return folder.startedFrom().equals(workingFolder());
    }

    /** The scenario file; the record stores its path relative to where the run was started. */
    Path scenario() {
        Path file = Path.of(record.file());
        Path there = folder.startedFrom().resolve(file);
        if (file.isAbsolute() || isFromHere() || !Files.isDirectory(there.getParent())) {
            return file;
        }
        try {
            return workingFolder().relativize(there);
        } catch (IllegalArgumentException anotherDrive) {
            return there;
        }
    }

    private static Path workingFolder() {
        try {
            return Path.of("").toRealPath();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens the run that an argument names; empty if it names something else, such as a scenario. */
    public static Optional<GivenRun> named(String word) {
        Path path = Path.of(word);
        if (!Files.exists(path)) {
            return Optional.empty();
        }
        Path folder = RunFolder.open(path).path();
        if (Files.isDirectory(folder) && !Files.exists(folder.resolve(RunFolder.RUN))) {
            String files = NearbyFiles.in(folder);
            throw new InputException(path + " is not the folder of a run: it contains no " + RunFolder.RUN + files);
        }
        boolean isRun =
                Files.isDirectory(folder) || String.valueOf(path.getFileName()).equals(RunFolder.RUN);
        return isRun ? Optional.of(at(path)) : Optional.empty();
    }
}
