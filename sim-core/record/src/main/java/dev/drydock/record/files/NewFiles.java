package dev.drydock.record.files;

import dev.drydock.protocol.EnvironmentException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/** Creates files and folders that replace nothing, and leaves nothing behind if they cannot be written. */
public final class NewFiles {

    private NewFiles() {}

    /**
     * Creates a text file in an existing folder.
     *
     * @throws EnvironmentException if the disk is full
     * @throws IOException if the path is wrong, such as that of an existing file
     */
    public static void file(Path file, String text) throws IOException {
        try {
            write(file, text);
        } catch (IOException problem) {
            FullDisk.check(file, problem);
            throw problem;
        }
    }

    /**
     * Creates a folder with text files, and any folders above it that are missing.
     *
     * @param texts by their path in the folder
     * @throws EnvironmentException if the disk is full
     * @throws IOException if the path is wrong, such as that of an existing folder
     */
    public static void folder(Path folder, Map<String, String> texts) throws IOException {
        if (Files.exists(folder.toAbsolutePath().normalize(), LinkOption.NOFOLLOW_LINKS)
                || Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
            throw new FileAlreadyExistsException(folder.toString(), null, "it exists already");
        }
        MissingFolders missing = MissingFolders.of(folder);
        try {
            Files.createDirectories(folder);
            fill(folder, texts);
        } catch (IOException problem) {
            missing.removeAfter(problem);
            FullDisk.check(folder, problem);
            throw problem;
        }
    }

    private static void fill(Path folder, Map<String, String> texts) throws IOException {
        try {
            for (Map.Entry<String, String> text : texts.entrySet()) {
                Path file = folder.resolve(text.getKey());
                Files.createDirectories(file.getParent());
                write(file, text.getValue());
            }
        } catch (IOException problem) {
            FileTree.remove(folder);
            throw problem;
        }
    }

    private static void write(Path file, String text) throws IOException {
        OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        try (out) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException problem) {
            Files.deleteIfExists(file);
            throw problem;
        }
    }
}
