package dev.drydock.record.files;

import java.nio.file.Path;

/**
 * The folder in which a run was started; file names in its record are relative to it. {@value RunFolder#RUN} stores the
 * relative path to it from the run's folder, so that both can be moved together.
 */
final class WorkingFolder {
    /** The key in {@value RunFolder#RUN}. */
    static final String KEY = "startedFrom";

    /** Path for records without the key: runs are in {@code runs/NAME} unless the user chooses another folder. */
    private static final String USUAL = "../..";

    private WorkingFolder() {}

    /** Returns the relative path from a run's folder, which must exist, to the current working folder. */
    static String from(Path run) {
        Path working = FileTree.real(Path.of(""));
        try {
            return PendingFolder.shown(FileTree.real(run))
                    .relativize(working)
                    .toString()
                    .replace('\\', '/');
        } catch (IllegalArgumentException anotherDrive) {
            return working.toString();
        }
    }

    /** Returns the folder in which a run was started. */
    static Path of(RunFolder run) {
        String way = RunHead.of(run)
                .map(RunHead::startedFrom)
                .filter(known -> !known.isEmpty())
                .orElse(USUAL);
        return FileTree.real(run.path()).resolve(way).normalize();
    }
}
