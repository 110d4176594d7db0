package dev.drydock.course.grade.submission;

import dev.drydock.scenario.text.TextFile;
import dev.drydock.scenario.text.UnreadableFile;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A student's file on the disk.
 *
 * @param shown its path as the student knows it, such as {@code lab.zip/src/Raft.java}
 * @param age 0 for the newest version, and higher for each earlier one
 */
public record StudentFile(String shown, Path path, int age) {
    private static final int LARGEST_SOURCE = 1 << 20;

    String name() {
        return shown.substring(folder().length());
    }

    /** Returns the beginning of {@link #shown}, up to its last slash. */
    String folder() {
        return shown.substring(0, shown.lastIndexOf('/') + 1);
    }

    /** A link could point to another student's file or the teacher's solution, and a pipe would never end. */
    boolean isOrdinary() {
        return Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
    }

    String read() throws UnreadableFile {
        return TextFile.readData(path, LARGEST_SOURCE);
    }

    /** Returns its text; empty if it cannot be read as a source. */
    Optional<String> text() {
        try {
            return isOrdinary() ? Optional.of(read()) : Optional.empty();
        } catch (UnreadableFile unreadable) {
            return Optional.empty();
        }
    }
}
