package dev.drydock.record.files;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A link to the newest run in a folder that contains runs: a symbolic link or, if the file system does not support
 * them, a file with the name of the run's folder, which {@link RunFolder#open} follows too.
 */
public final class LatestRun {
    public static final String NAME = "latest";

    private static final int LONGEST_NAME = 1 << 10;

    private LatestRun() {}

    /**
     * Points the link to this run. Does nothing if there is another file of that name.
     *
     * @throws RecordFileException if the parent folder is not writable
     */
    public static void pointTo(RunFolder run) {
        Path folder = run.path().toAbsolutePath().normalize();
        Path link = folder.resolveSibling(NAME);
        if (folder.equals(link) || isForeign(link)) {
            return;
        }
        Path name = folder.getFileName();
        Path next =
                folder.resolveSibling("." + NAME + "." + ProcessHandle.current().pid());
        try {
            Files.deleteIfExists(next);
            try {
                Files.createSymbolicLink(next, name);
            } catch (UnsupportedOperationException | FileSystemException unsupported) {
                Files.writeString(next, name + "\n");
            }
            Files.move(next, link, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException problem) {
            throw RecordFileException.writing(link, problem);
        }
    }

    /** Drydock's link leads to a run beside it, which may have been deleted. */
    private static boolean isForeign(Path link) {
        Path run = followed(link);
        return Files.exists(link, LinkOption.NOFOLLOW_LINKS)
                && (run.equals(link)
                        || !link.getParent().equals(run.getParent())
                        || (Files.exists(run) && !Files.exists(run.resolve(RunFolder.RUN))));
    }

    /** Returns the folder to which a path named {@value #NAME} points; any other path unchanged. */
    public static Path followed(Path path) {
        Path file = path.getFileName();
        if (file == null || !file.toString().equals(NAME)) {
            return path;
        }
        try {
            if (Files.isSymbolicLink(path)) {
                return path.resolveSibling(Files.readSymbolicLink(path));
            }
            if (Files.isRegularFile(path) && Files.size(path) < LONGEST_NAME) {
                Path named = path.resolveSibling(
                        Files.readString(path, StandardCharsets.UTF_8).strip());
                return Files.isDirectory(named) ? named : path;
            }
            return path;
        } catch (IOException | InvalidPathException unreadable) {
            return path;
        }
    }
}
