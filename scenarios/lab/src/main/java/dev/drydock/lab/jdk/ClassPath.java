package dev.drydock.lab.jdk;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Looks through Drydock's own jars, or folders of classes, when the module is built. */
final class ClassPath {
    /** Receives a file and its name on the class path. */
    interface Visitor {
        void visit(String name, Path file) throws IOException;
    }

    private ClassPath() {}

    /** Visits all files in the order of their names. */
    static void visit(List<Path> entries, Visitor visitor) throws IOException {
        for (Path entry : entries) {
            if (Files.isDirectory(entry)) {
                visit(entry, visitor);
                continue;
            }
            try (FileSystem jar = FileSystems.newFileSystem(entry)) {
                visit(jar.getPath("/"), visitor);
            }
        }
    }

    private static void visit(Path root, Visitor visitor) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(root)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        for (Path file : files) {
            visitor.visit(root.relativize(file).toString().replace('\\', '/'), file);
        }
    }

    /** Writes a text into a folder of classes, beside the classes that read it. */
    static void write(Path classes, String name, String text) throws IOException {
        Path file = classes.resolve(ClassPath.class.getPackageName().replace('.', '/'))
                .resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
