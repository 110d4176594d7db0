package dev.drydock.regression.build;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Stream;

/** Reads class paths: jars that belong together, and their contents. */
final class ClassPath {
    static final String JMH = "org/openjdk/jmh/Main.class";
    static final String DRYDOCK = "dev/drydock/cli/Drydock.class";

    private ClassPath() {}

    /**
     * Returns a jar with those listed in its manifest, or all jars of a folder.
     *
     * @param shown name in messages
     */
    static List<Path> of(Path file, String shown) {
        try {
            if (Files.isDirectory(file)) {
                try (Stream<Path> files = Files.list(file)) {
                    List<Path> jars = files.filter(each -> each.toString().endsWith(".jar"))
                            .sorted()
                            .toList();
                    if (jars.isEmpty()) {
                        throw new InputException("The folder " + shown + " must contain jars, but has none.");
                    }
                    return jars;
                }
            }
            Set<Path> jars = new LinkedHashSet<>();
            addWithManifest(file.toRealPath(), jars);
            return List.copyOf(jars);
        } catch (IOException e) {
            throw new InputException("Cannot read " + shown + " as a jar: " + Reason.of(e));
        }
    }

    /** Returns the jar that was written last. */
    static Path newest(List<Path> jars) {
        return Collections.max(
                jars, Comparator.comparingLong(jar -> jar.toFile().lastModified()));
    }

    private static void addWithManifest(Path jar, Set<Path> jars) throws IOException {
        if (!jars.add(jar)) {
            return;
        }
        for (String other : listed(jar)) {
            Path path = beside(jar, other);
            if (path != null && Files.isRegularFile(path)) {
                addWithManifest(path, jars);
            }
        }
    }

    private static List<String> listed(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            String others =
                    manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return others == null ? List.of() : List.of(others.strip().split("\\s+", -1));
        }
    }

    /** Returns the relative folders in a jar's manifest; none if it is unreadable. */
    static Stream<String> folders(Path jar) {
        try {
            return listed(jar).stream().filter(entry -> entry.matches("(?!/|file:).*[./]"));
        } catch (IOException e) {
            return Stream.empty();
        }
    }

    /** Resolves an entry of a manifest; null if it is not a file. Java ignores such entries too. */
    private static Path beside(Path jar, String entry) {
        try {
            URI uri = jar.toUri().resolve(entry);
            return "file".equals(uri.getScheme()) ? Path.of(uri) : null;
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns true if one of the jars or class folders contains a file of this name. */
    static boolean contains(List<Path> classPath, String name) {
        for (Path each : classPath) {
            if (Files.isDirectory(each) ? Files.exists(each.resolve(name)) : isInJar(each, name)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInJar(Path jar, String name) {
        try (JarFile file = new JarFile(jar.toFile())) {
            return file.getEntry(name) != null;
        } catch (IOException e) {
            // Java also ignores unreadable entries.
            return false;
        }
    }
}
