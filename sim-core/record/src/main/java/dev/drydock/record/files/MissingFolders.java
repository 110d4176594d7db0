package dev.drydock.record.files;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Folders that have to be created before something can be written, to be deleted again if the write fails.
 *
 * @param paths the innermost first
 */
record MissingFolders(List<Path> paths) {

    /** Returns the folders of a path that do not exist yet. */
    static MissingFolders of(Path path) {
        List<Path> missing = new ArrayList<>();
        for (Path each = path.toAbsolutePath(); each != null && !Files.exists(each); each = each.getParent()) {
            missing.add(each);
        }
        return new MissingFolders(missing);
    }

    /** Deletes the folders, up to the first that is not empty. */
    void removeIfEmpty() throws IOException {
        for (Path each : paths) {
            if (!removeIfEmpty(each)) {
                return;
            }
        }
    }

    /** Deletes the empty folders that a failed write has created; a further error is added to that of the write. */
    void removeAfter(Exception failure) {
        try {
            new MissingFolders(paths.stream()
                            .filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                            .toList())
                    .removeIfEmpty();
        } catch (IOException problem) {
            failure.addSuppressed(problem);
        }
    }

    /** Deletes a folder if it is empty, but never a file or a link of its name; returns true if it no longer exists. */
    static boolean removeIfEmpty(Path folder) throws IOException {
        try {
            if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                Files.deleteIfExists(folder);
            }
            return !Files.exists(folder, LinkOption.NOFOLLOW_LINKS);
        } catch (DirectoryNotEmptyException kept) {
            return false;
        }
    }
}
