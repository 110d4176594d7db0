package dev.drydock.regression.turns;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.Optional;
import java.util.stream.Stream;

/** The classes that JMH generated for the benchmarks of a build. */
final class GeneratedClasses {
    /** The position of the low byte of the major version in a class file. */
    static final int VERSION_AT = 7;

    /** The major version of class files minus the version of Java. */
    private static final int OFFSET = 44;

    private GeneratedClasses() {}

    /** Returns the version of Java that they were compiled for; 0 if there are none. */
    static int javaVersion(Build build) {
        for (Path path : build.classPath()) {
            try (FileSystem jar = Files.isDirectory(path) ? null : FileSystems.newFileSystem(path)) {
                Optional<Path> generated = any(jar == null ? path : jar.getPath("/"));
                if (generated.isPresent()) {
                    return (Files.readAllBytes(generated.get())[VERSION_AT] & 0xff) - OFFSET;
                }
            } catch (IOException | ProviderNotFoundException | IndexOutOfBoundsException e) {
                // JMH reports a damaged jar if it needs it.
            }
        }
        return 0;
    }

    private static Optional<Path> any(Path root) throws IOException {
        if (!Files.exists(root.resolve(Build.BENCHMARK_LIST))) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith("_jmhTest.class"))
                    .findFirst();
        }
    }
}
