package dev.drydock.record.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Creates files, and reads and writes whole buffers at a position, from several threads at once. */
final class FileChannels {
    private static final int MOST_TRIES = 5;

    private FileChannels() {}

    /** Creates a file for reading and writing, and its folder, which another run may remove while it is empty. */
    static FileChannel create(Path file, OpenOption... more) throws IOException {
        Set<OpenOption> options = new LinkedHashSet<>(List.of(more));
        options.addAll(List.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE));
        for (int tries = 1; ; tries++) {
            try {
                if (!Files.isDirectory(file.getParent())) {
                    Files.createDirectories(file.getParent());
                }
                return FileChannel.open(file, options);
            } catch (NoSuchFileException removed) {
                if (tries == MOST_TRIES) {
                    throw removed;
                }
            }
        }
    }

    /** Fills a new buffer; returns false if the file ends before it is full. */
    static boolean read(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            if (channel.read(bytes, position + bytes.position()) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Writes a new buffer. */
    static void write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        while (bytes.hasRemaining()) {
            channel.write(bytes, position + bytes.position());
        }
    }

    /** Syncs a folder, which makes new names in it durable. Systems that cannot open a folder do this themselves. */
    static void forceFolder(Path folder) {
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException unsupported) {
            return;
        }
    }
}
