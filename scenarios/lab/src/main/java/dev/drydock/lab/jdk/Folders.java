package dev.drydock.lab.jdk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;

/** Stand-in for a method on folders. */
final class Folders {
    private Folders() {}

    /** TeaVM throws an exception if the folder exists. */
    static Path createDirectories(Path folder, FileAttribute<?>... attributes) throws IOException {
        return Files.isDirectory(folder) ? folder : Files.createDirectories(folder);
    }
}
