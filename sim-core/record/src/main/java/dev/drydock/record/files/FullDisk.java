package dev.drydock.record.files;

import dev.drydock.protocol.EnvironmentException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Distinguishes a disk that takes no more data from a wrong path, which is an error in the user's input. */
public final class FullDisk {
    private static final Pattern NO_SPACE = Pattern.compile("(?i)no space|not enough space|quota");

    private FullDisk() {}

    /**
     * Reports a failed write if the disk is its cause; otherwise returns.
     *
     * @param path the file or folder that the message names
     * @throws EnvironmentException if the disk is the cause
     */
    public static void check(Path path, Throwable problem) {
        if (problem instanceof IOException failed && isCause(path, failed)) {
            throw new EnvironmentException(
                    RecordFileException.writing(path, failed).getMessage()
                            + "; free some space, or choose a place on another disk",
                    failed);
        }
    }

    private static boolean isCause(Path path, IOException problem) {
        return switch (problem) {
            case AccessDeniedException ignored -> false;
            case FileAlreadyExistsException ignored -> false;
            case NoSuchFileException ignored -> false;
            case FileSystemException ofPath ->
                NO_SPACE.matcher(String.valueOf(ofPath.getReason())).find() || hasNoSpace(path);
            // The file was open already, so its path is valid.
            default -> true;
        };
    }

    /** Asks the disk, because the reason of an exception may be in another language. */
    private static boolean hasNoSpace(Path path) {
        Path existing = path.toAbsolutePath();
        while (existing.getParent() != null && !Files.exists(existing)) {
            existing = existing.getParent();
        }
        try {
            FileStore disk = Files.getFileStore(existing);
            return !disk.isReadOnly() && disk.getTotalSpace() > 0 && disk.getUsableSpace() == 0;
        } catch (IOException unknown) {
            return false;
        }
    }
}
