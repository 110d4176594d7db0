package dev.drydock.cli.watch;

import dev.drydock.record.files.Digest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;

/**
 * A file at one moment, behind any symbolic links.
 *
 * @param stamp changes with nearly every save, and is cheap to get
 * @param content the hash of its bytes, or why it has none
 * @param isSettled true if a further save must change the stamp; a file system's clock may tick only every two seconds
 */
record FileState(String stamp, String content, boolean isSettled) {

    private static final String MISSING = "missing";
    private static final String EMPTY = "empty";
    private static final String UNREADABLE = "unreadable";
    private static final long TICK_MILLIS = 2_000;
    private static final long LARGEST_READ_TWICE = 1 << 20;

    /** The state of a file that does not exist. */
    static final FileState NONE = new FileState(MISSING, MISSING, true);

    /** Looks at a file. It is read only if it may differ from the earlier state. */
    static FileState of(Path file, FileState earlier) {
        BasicFileAttributes attributes;
        try {
            attributes = Files.readAttributes(file, BasicFileAttributes.class);
        } catch (IOException gone) {
            return NONE;
        }
        if (!attributes.isRegularFile()) {
            // Reading a pipe would take its content away from the command.
            return new FileState("other", "other", true);
        }
        String stamp = attributes.fileKey() + " " + attributes.size() + " " + attributes.lastModifiedTime() + " "
                + Files.isReadable(file);
        if (earlier.isSettled && stamp.equals(earlier.stamp)) {
            return earlier;
        }
        long age = System.currentTimeMillis() - attributes.lastModifiedTime().toMillis();
        return new FileState(
                stamp,
                attributes.size() == 0 ? EMPTY : hash(file),
                Math.abs(age) > TICK_MILLIS || attributes.size() > LARGEST_READ_TWICE);
    }

    private static String hash(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return Digest.of(in);
        } catch (IOException e) {
            return UNREADABLE;
        }
    }

    boolean exists() {
        return !content.equals(MISSING);
    }

    /** Returns true if it is missing or empty, as it is for a moment while many editors save it. */
    boolean isBlank() {
        return !exists() || content.equals(EMPTY);
    }

    /** Returns true if nothing has written to the file between two states. */
    boolean isUntouchedSince(FileState earlier) {
        return stamp.equals(earlier.stamp) && content.equals(earlier.content);
    }
}
