package dev.drydock.regression.build;

import dev.drydock.protocol.InputException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/** Reads class paths: jars that belong together, and their contents. */
final class ClassPath {
    static final String JMH = "org/openjdk/jmh/Main.class";
    static final String DRYDOCK = "dev/drydock/cli/Drydock.class";

    /** Java reads the entries of a manifest as URLs, which allow these. */
    private static final Pattern NOT_IN_URIS = Pattern.compile("[\\[\\]{}|^`<>]");

    private ClassPath() {}

    /**
     * Returns a jar, or all jars of a folder, with those listed in their manifests.
     *
     * @param shown name in messages
     */
    static List<Path> of(Path file, String shown) {
        try {
            return Files.isDirectory(file)
                    ? new Walk().ofFolder(inFolder(file, shown))
                    : new Walk().ofJar(file.toRealPath());
        } catch (IOException e) {
            throw new InputException("Cannot read " + shown + " as a jar: " + Reason.of(e));
        }
    }

    /** Returns the jars of a folder, by name. */
    static List<Path> inFolder(Path folder, String shown) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            List<Path> jars = files.filter(each -> each.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
            if (jars.isEmpty()) {
                throw new InputException("The folder " + shown + " must contain jars, but has none.");
            }
            return jars;
        }
    }

    /** Returns the jar that was written last. */
    static Path newest(List<Path> jars) {
        return Collections.max(
                jars, Comparator.comparingLong(jar -> jar.toFile().lastModified()));
    }

    /** Collects jars, each followed by the further ones that its manifest lists. Like Java, it ignores unreadable ones. */
    private static final class Walk {
        private final Set<Path> seen = new HashSet<>();
        private final List<Path> jars = new ArrayList<>();

        /** The real paths of the jars of a folder, by their names there. */
        private final Map<Path, Path> given = new HashMap<>();

        /** Java follows the link to a given jar before it resolves the entries. */
        List<Path> ofFolder(List<Path> folder) throws IOException {
            for (Path jar : folder) {
                given.put(jar.getFileName(), Files.exists(jar) ? jar.toRealPath() : jar);
            }
            for (Path jar : folder) {
                jars.add(jar);
                follow(given.get(jar.getFileName()), false);
            }
            return List.copyOf(jars);
        }

        List<Path> ofJar(Path jar) throws IOException {
            // Fails if it is no jar.
            listed(jar);
            seen.add(jar);
            jars.add(jar);
            follow(jar, false);
            return List.copyOf(jars);
        }

        /** @param original true if the jar lies where the build was made, so that the folder has copies of its namesakes */
        private void follow(Path jar, boolean original) throws IOException {
            for (String entry : readable(jar).orElse(List.of())) {
                Path path = beside(jar, entry);
                if (path == null
                        || !Files.isRegularFile(path)
                        || !seen.add(path)
                        || readable(path).isEmpty()) {
                    continue;
                }
                Path namesake = given.get(path.getFileName());
                boolean outside = original || isAbsolute(entry);
                if (namesake == null || !(outside || namesake.equals(path.toRealPath()))) {
                    jars.add(path);
                }
                follow(path, outside);
            }
        }
    }

    /** Returns the entries of a jar's manifest; empty if it is unreadable. */
    private static Optional<List<String>> readable(Path jar) {
        try {
            return Optional.of(listed(jar));
        } catch (IOException e) {
            return Optional.empty();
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

    /** Returns the folders in a jar's manifest; none if it is unreadable. */
    static Stream<String> folders(Path jar) {
        return readable(jar).orElse(List.of()).stream().filter(entry -> entry.matches(".*[./]"));
    }

    /** Returns true if an entry of a manifest leads to the same place wherever its jar is copied. */
    static boolean isAbsolute(String entry) {
        return entry.startsWith("/") || entry.startsWith("file:");
    }

    /** Returns the absolute entries of a jar's manifest that lead to files of these names; none if it is unreadable. */
    static List<String> originals(Path jar, Set<String> names) {
        return readable(jar).orElse(List.of()).stream()
                .filter(entry -> isAbsolute(entry) && !entry.endsWith("/"))
                .filter(entry -> {
                    Path path = beside(jar, entry);
                    return path != null && names.contains(String.valueOf(path.getFileName()));
                })
                .toList();
    }

    /** Copies a jar without its {@link #originals}. If it has any, it also loses its signatures, which cover the manifest. */
    static void copyWithoutOriginals(Path jar, Path to, Set<String> names) throws IOException {
        List<String> entries = originals(jar, names);
        if (entries.isEmpty()) {
            Files.copy(jar, to);
            return;
        }
        List<String> others = new ArrayList<>(listed(jar));
        others.removeAll(entries);
        try (JarFile file = new JarFile(jar.toFile(), false)) {
            Manifest manifest = file.getManifest();
            manifest.getMainAttributes().putIfAbsent(Attributes.Name.MANIFEST_VERSION, "1.0");
            manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", others));
            try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(to), manifest)) {
                out.setLevel(Deflater.BEST_SPEED);
                Set<String> written = new HashSet<>();
                for (JarEntry entry : Collections.list(file.entries())) {
                    String name = entry.getName();
                    if (!name.matches("(?i)META-INF/(MANIFEST\\.MF|[^/]*\\.SF)") && written.add(name)) {
                        out.putNextEntry(new JarEntry(name));
                        try (InputStream in = file.getInputStream(entry)) {
                            in.transferTo(out);
                        }
                    }
                }
            }
        }
    }

    /** Resolves an entry of a manifest; null if it is not a file. Java ignores such entries too. */
    private static Path beside(Path jar, String entry) {
        try {
            URI uri = jar.toUri()
                    .resolve(NOT_IN_URIS
                            .matcher(entry)
                            .replaceAll(found ->
                                    "%%%02X".formatted((int) found.group().charAt(0))));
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
