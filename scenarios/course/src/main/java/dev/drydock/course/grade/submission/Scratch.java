package dev.drydock.course.grade.submission;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.CountText;
import dev.drydock.record.files.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A temporary folder for what is unpacked for one student. Its files are numbered, so no name in a zip becomes a path. */
public final class Scratch implements AutoCloseable {
    static final int MOST_MEBIBYTES = 100;
    static final int MOST_FILES = 2_000;
    private static final int PART_BYTES = 1 << 16;

    private Path folder;
    private int files;
    private long bytes;

    /**
     * Stores a stream in a new file. It counts the bytes that arrive, because a zip may state any size.
     *
     * @throws InputException if that exceeds a limit
     * @throws IOException if the stream cannot be read
     * @throws EnvironmentException if the file cannot be written
     */
    Path store(InputStream in) throws IOException {
        if (++files > MOST_FILES) {
            throw new InputException("a submission must unpack to at most " + CountText.grouped(MOST_FILES, "file"));
        }
        Path file = folder().resolve(Integer.toString(files));
        byte[] part;
        do {
            part = in.readNBytes(PART_BYTES);
            checkRoom(part.length);
            bytes += part.length;
            append(file, part);
        } while (part.length == PART_BYTES);
        return file;
    }

    private static void append(Path file, byte[] part) {
        try {
            Files.write(file, part, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new EnvironmentException(
                    "cannot unpack a submission into " + file.getParent() + ": " + e.getMessage()
                            + "; check that its disk has room",
                    e);
        }
    }

    /** Throws an {@link InputException} unless this many more bytes fit. */
    void checkRoom(long more) {
        if (more > ((long) MOST_MEBIBYTES << 20) - bytes) {
            throw new InputException("a submission must unpack to at most " + MOST_MEBIBYTES + " MiB");
        }
    }

    private Path folder() {
        try {
            folder = folder == null ? Files.createTempDirectory("drydock-submission") : folder;
            return folder;
        } catch (IOException e) {
            throw new EnvironmentException("cannot create a temporary folder for a submission: " + e, e);
        }
    }

    @Override
    public void close() {
        try {
            if (folder != null) {
                FileTree.remove(folder);
            }
        } catch (IOException locked) {
            // It is in the system's temporary folder.
        }
    }
}
