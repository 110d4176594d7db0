package dev.drydock.imports.draft;

import dev.drydock.protocol.InputException;
import java.nio.file.Path;

/**
 * A line of an imported file.
 *
 * @param line counted from 1; 0 for the whole file
 */
public record Place(String file, int line) {
    /** Returns an error at this place. The reason must not quote the line, which can hold a secret. */
    public InputException error(String reason) {
        return new InputException(this + ": " + reason);
    }

    String withoutFolder() {
        return new Place(String.valueOf(Path.of(file).getFileName()), line).toString();
    }

    @Override
    public String toString() {
        return line > 0 ? file + ":" + line : file;
    }
}
