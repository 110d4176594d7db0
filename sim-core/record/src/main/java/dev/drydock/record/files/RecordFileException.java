package dev.drydock.record.files;

import dev.drydock.protocol.EnvironmentException;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;

/** A file of a record could not be written or read. The message is one sentence for the user. */
public final class RecordFileException extends EnvironmentException {
    @Serial
    private static final long serialVersionUID = 1;

    RecordFileException(String sentence) {
        super(sentence);
    }

    RecordFileException(String sentence, Throwable cause) {
        super(sentence, cause);
    }

    static RecordFileException writing(Path file, IOException cause) {
        // The file that is missing would be the temporary one, which the user does not know.
        boolean noFolder = cause instanceof NoSuchFileException
                && !Files.exists(file.toAbsolutePath().resolveSibling("."));
        return new RecordFileException(
                "cannot write " + PendingFolder.shown(file) + ": "
                        + (noFolder ? "its folder does not exist" : reason(cause)),
                cause);
    }

    /** Returns the error for a file that could not be copied. */
    public static RecordFileException copying(String name, Path copy, IOException cause) {
        return new RecordFileException(
                "cannot copy " + name + " to " + PendingFolder.shown(copy) + ": " + reason(cause), cause);
    }

    static RecordFileException reading(Path file, IOException cause) {
        return new RecordFileException("cannot read " + file + ": " + reason(cause), cause);
    }

    static RecordFileException damaged(Path file, String where, Throwable cause) {
        return new RecordFileException(file + " is damaged" + where + ": run the scenario again to renew it", cause);
    }

    private static String reason(IOException problem) {
        return switch (problem) {
            case AccessDeniedException ignored -> "permission denied";
            case FileAlreadyExistsException exists -> exists.getFile() + " is a file, not a folder";
            case NoSuchFileException missing -> missing.getFile() + " does not exist";
            case FileSystemException other when other.getReason() != null -> lowerFirst(other.getReason());
            default -> problem.getMessage() == null ? "input/output error" : lowerFirst(problem.getMessage());
        };
    }

    private static String lowerFirst(String text) {
        return text.isEmpty() ? text : text.substring(0, 1).toLowerCase(Locale.ROOT) + text.substring(1);
    }
}
