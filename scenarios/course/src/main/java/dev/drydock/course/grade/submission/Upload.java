package dev.drydock.course.grade.submission;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;

/**
 * A file or folder that a student has handed in, which may still be inside a zip.
 *
 * @param name as the student knows it, with {@code /} after each folder; empty for the folder of the whole submission
 * @param age 0 for the newest version, and higher for each earlier one
 */
record Upload(String name, int age, Content content) {
    /** The content of a folder in a zip, whose files are uploads of their own. */
    static final Content NOTHING = scratch -> {
        throw new IOException("it is a folder");
    };

    /** Puts an upload on the disk, unless it is there already. */
    interface Content {
        Path on(Scratch scratch) throws IOException;
    }

    /** Returns an entry of a folder. A link to a folder counts as a file, so it is not followed. */
    static Upload of(Path path) {
        return new Upload(
                FileNames.of(path) + (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) ? "/" : ""),
                0,
                scratch -> path);
    }

    /** Unpacks a file for as long as the reader needs it. Returns nothing if it is damaged. */
    <T> Optional<T> read(Function<StudentFile, Optional<T>> reader) {
        try (Scratch scratch = new Scratch()) {
            return reader.apply(new StudentFile(name, content.on(scratch), age));
        } catch (IOException | IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    boolean hasContent() {
        return !content.equals(NOTHING);
    }

    Upload named(String other) {
        return new Upload(other, age, content);
    }

    /** Returns the first part of its name, with the slash if that is a folder. */
    String top() {
        return name.replaceFirst("/.*", "/");
    }

    /** Returns the rest of its name. */
    String belowTop() {
        return name.substring(top().length());
    }
}
