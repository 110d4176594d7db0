package dev.drydock.record.files;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * A file that appears atomically. It is written under a temporary name in the same folder; {@link #commit} makes it
 * durable and renames it in one step. If it is closed without a commit, it is deleted.
 */
public final class PendingFile implements AutoCloseable {

    /** Writes the whole content of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private final Path target;
    private final Path temporary;
    private final FileChannel channel;
    private final OutputStream stream;
    private IOException refused;
    private boolean committed;

    private PendingFile(Path target, Path temporary, FileChannel channel) {
        this.target = target;
        this.temporary = temporary;
        this.channel = channel;
        this.stream = new BufferedOutputStream(new Watched(Channels.newOutputStream(channel)), 1 << 16);
    }

    /** Remembers that the disk refused a write, because libraries wrap that exception in their own, or drop it. */
    private final class Watched extends FilterOutputStream {
        Watched(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            try {
                out.write(bytes, from, length);
            } catch (IOException problem) {
                refused = problem;
                throw problem;
            }
        }
    }

    /**
     * Starts writing a file.
     *
     * @throws RecordFileException if it cannot be created
     */
    public static PendingFile of(Path target) {
        Path absolute = target.toAbsolutePath();
        // The process id prevents two runs that write to the same folder from using the same temporary file.
        String name =
                "." + absolute.getFileName() + "." + ProcessHandle.current().pid() + ".part";
        Path temporary = absolute.resolveSibling(name);
        try {
            FileChannel channel = FileChannel.open(
                    temporary,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE);
            return new PendingFile(target, temporary, channel);
        } catch (IOException problem) {
            throw RecordFileException.writing(target, problem);
        }
    }

    /**
     * Writes a whole file.
     *
     * @throws RecordFileException if it cannot be written; an existing file is then unchanged
     */
    public static void write(Path target, Content content) {
        try (PendingFile file = of(target)) {
            try {
                content.writeTo(file.stream());
            } catch (IOException problem) {
                throw RecordFileException.writing(target, file.refused == null ? problem : file.refused);
            } catch (RuntimeException problem) {
                throw file.refused == null ? problem : RecordFileException.writing(target, file.refused);
            }
            file.commit();
        }
    }

    /** Writes a whole file as {@link #write} does, after creating the folders that it lacks. */
    public static void writeWithFolders(Path target, Content content) {
        Path folder = target.toAbsolutePath().getParent();
        try {
            if (folder != null && !Files.isDirectory(folder)) {
                Files.createDirectories(folder);
            }
        } catch (IOException problem) {
            throw RecordFileException.writing(target, problem);
        }
        write(target, content);
    }

    /** Writes a text in UTF-8 as {@link #writeWithFolders} does. */
    public static void writeText(Path target, String text) {
        writeWithFolders(target, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Returns the buffered stream for its content. */
    public OutputStream stream() {
        return stream;
    }

    /**
     * Makes the file durable and gives it its final name.
     *
     * @throws RecordFileException if it cannot be written; an existing file is then unchanged
     */
    public void commit() {
        try {
            if (refused != null) {
                throw refused;
            }
            stream.flush();
            channel.force(true);
            channel.close();
            Files.move(
                    temporary,
                    target.toAbsolutePath(),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
            committed = true;
            FileChannels.forceFolder(temporary.getParent());
        } catch (IOException problem) {
            throw RecordFileException.writing(target, problem);
        }
    }

    @Override
    public void close() {
        if (committed) {
            return;
        }
        try {
            channel.close();
            Files.deleteIfExists(temporary);
        } catch (IOException problem) {
            throw RecordFileException.writing(target, problem);
        }
    }
}
