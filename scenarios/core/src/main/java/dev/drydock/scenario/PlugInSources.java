package dev.drydock.scenario;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.scenario.library.JarFiles;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A plug-in that is given as source: a Java file, a project with {@code src/main/java}, or a folder with Java files and
 * no classes.
 *
 * @param top the file, or the folder below which all its files are
 * @param isProject true if that is the folder {@code src/main}
 */
public record PlugInSources(Path top, boolean isProject) {
    /** Folders of builds and results. */
    private static final String SKIPPED = "target|build|runs";

    /** Returns the sources that an argument of {@code --plugin} names; empty if it is anything else. */
    public static Optional<PlugInSources> of(Path plugin) {
        if (!Files.isDirectory(plugin)) {
            return Optional.of(new PlugInSources(plugin, false)).filter(any -> isJava(plugin) && Files.exists(plugin));
        } else if (!JarFiles.in(plugin).isEmpty()) {
            return Optional.empty();
        } else if (Files.isDirectory(plugin.resolve("src/main/java")) && !Files.exists(plugin.resolve("META-INF"))) {
            return Optional.of(new PlugInSources(plugin.resolve("src/main"), true));
        }
        PlugInSources folder = new PlugInSources(plugin, false);
        boolean isSource = !folder.java().isEmpty()
                && folder.find(file -> file.toString().endsWith(".class")).isEmpty();
        return isSource ? Optional.of(folder) : Optional.empty();
    }

    private static boolean isJava(Path file) {
        return file.toString().endsWith(".java") && !isHidden(file);
    }

    private static boolean isHidden(Path entry) {
        return String.valueOf(entry.getFileName()).startsWith(".");
    }

    /** Returns true for one of its files, and for a folder that may have some. */
    public boolean has(Path entry) {
        return Files.isDirectory(entry) ? enters(entry) : isJava(entry) || isResource(entry);
    }

    private boolean enters(Path folder) {
        // Deeper down, such a name is that of a package.
        return !isHidden(folder)
                && !(inside(folder).getNameCount() == 1
                        && String.valueOf(folder.getFileName()).matches(SKIPPED));
    }

    private Path inside(Path entry) {
        return top.toAbsolutePath().relativize(entry.toAbsolutePath());
    }

    private boolean isResource(Path file) {
        return !isHidden(file) && inside(file).startsWith(isProject ? "resources" : "META-INF");
    }

    List<Path> java() {
        return find(file -> isJava(file) && !isResource(file));
    }

    /** Returns the other files, by their places among the classes. */
    SortedMap<Path, Path> resources() {
        SortedMap<Path, Path> files = new TreeMap<>();
        for (Path file : find(this::isResource)) {
            Path name = inside(file);
            files.put(isProject ? name.subpath(1, name.getNameCount()) : name, file);
        }
        return files;
    }

    private List<Path> find(Predicate<Path> wanted) {
        List<Path> found = new ArrayList<>();
        try {
            Files.walkFileTree(
                    top, EnumSet.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
                        @Override
                        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                            return folder.equals(top) || enters(folder)
                                    ? FileVisitResult.CONTINUE
                                    : FileVisitResult.SKIP_SUBTREE;
                        }

                        @Override
                        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                            if (attributes.isRegularFile() && wanted.test(file)) {
                                found.add(file);
                            }
                            return FileVisitResult.CONTINUE;
                        }

                        @Override
                        public FileVisitResult visitFileFailed(Path file, IOException vanishedOrLoop) {
                            return FileVisitResult.CONTINUE;
                        }
                    });
        } catch (IOException e) {
            throw new EnvironmentException("cannot read " + top + ": " + e.getMessage(), e);
        }
        return found.stream().sorted().toList();
    }
}
