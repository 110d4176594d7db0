package dev.drydock.packages;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The class path of this program, which has the jars that the build has made or fetched. */
final class ClassPath {
    private ClassPath() {}

    static List<Path> entries() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .map(Path::of)
                .toList();
    }

    /** Returns the jar with this file name. */
    static Optional<Path> jar(String name) {
        return entries().stream().filter(each -> each.endsWith(name)).findFirst();
    }
}
