package dev.drydock.regression.turns;

import dev.drydock.regression.Build;
import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ProviderNotFoundException;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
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

    /**
     * Creates the folder for changed copies of the classes in a package. A sealed or signed jar allows no package to come from two
     * places, so the folder first gets all that the jar has.
     *
     * @param generated one of the classes
     */
    static void copyPackage(URL generated, Path folder) throws IOException {
        Files.createDirectories(folder);
        if (generated.openConnection() instanceof JarURLConnection connection) {
            connection.setUseCaches(false);
            String prefix = connection.getEntryName().replaceFirst("[^/]*$", "");
            Pattern sibling = Pattern.compile(Pattern.quote(prefix) + "[\\p{javaJavaIdentifierPart}]+\\.class");
            try (JarFile jar = connection.getJarFile()) {
                for (JarEntry entry : jar.stream()
                        .filter(each -> sibling.matcher(each.getName()).matches())
                        .toList()) {
                    Path file = folder.resolve(entry.getName().substring(prefix.length()));
                    if (!Files.exists(file)) {
                        Files.copy(jar.getInputStream(entry), file);
                    }
                }
            }
        }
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
