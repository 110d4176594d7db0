package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.regression.Build;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the jar with benchmarks after a build. */
final class BenchmarkJars {
    /** Where the manual says how to make such a jar; starts with a space. */
    static final String HOW =
            " \"Write your first benchmark\" in Drydock's docs/regressions.md shows how to build such a jar,"
                    + " also from benchmarks in src/test/java.";

    private static final Pattern CACHES = Pattern.compile("(.*/)?(\\.[^/]*|node_modules|META-INF/maven)");

    /** They may have fixtures. Modules may be in src too, even under these names. */
    private static final Pattern SOURCES = Pattern.compile("(.*/)?src/(main|test|it|jmh)");

    private BenchmarkJars() {}

    /**
     * Finds the jar in a folder that contains benchmarks and JMH.
     *
     * @param shown name of the folder in messages
     * @param before jars that existed before the build, such as those of older versions
     * @param named the jar that the user named but the build did not create; one in the same folder is preferred
     */
    static Path find(Path folder, String shown, Map<Path, String> before, Optional<Path> named) {
        List<Path> all = new ArrayList<>();
        List<Path> withJmh = new ArrayList<>();
        List<Path> present = jars(folder);
        for (Path jar : present) {
            if (ClassPath.contains(List.of(jar), Build.BENCHMARK_LIST)) {
                all.add(jar);
                if (ClassPath.contains(List.of(jar), ClassPath.JMH)) {
                    withJmh.add(jar);
                }
            }
        }
        if (all.isEmpty() && ClassPath.contains(present, ClassPath.JMH)) {
            throw new InputException(
                    "The build of " + shown + " did not run JMH's annotation processor, which since JDK 23"
                            + " must be asked for: list jmh-generator-annprocess under annotationProcessorPaths of Maven's"
                            + " compiler plugin, or as an annotationProcessor in Gradle, and build from clean.");
        }
        if (all.isEmpty()) {
            throw new NoBenchmarksException("The build of " + shown + " did not create a jar with JMH benchmarks." + HOW
                    + " If another command creates the jar, give it with --build.");
        }
        if (withJmh.isEmpty()) {
            throw new InputException("The benchmarks of " + shown + " are in " + names(folder, all)
                    + ", but without JMH and their other dependencies. The jar must contain everything." + HOW);
        }
        List<Path> written =
                present.stream().filter(jar -> isWritten(jar, before)).toList();
        // A reproducible build may leave an identical jar alone, and write only others beside it.
        Set<Path> outputs = written.stream().map(Path::getParent).collect(Collectors.toSet());
        List<Path> candidates =
                preferring(preferring(withJmh, written::contains), jar -> outputs.contains(jar.getParent()));
        List<Path> beside = candidates.stream()
                .filter(jar -> named.map(Path::getParent).equals(Optional.of(jar.getParent())))
                .toList();
        if (beside.size() == 1) {
            return beside.getFirst();
        }
        if (candidates.size() > 1) {
            throw new SeveralJarsException(
                    "The build of " + shown + " created several jars with benchmarks: " + names(folder, candidates)
                            + ".",
                    candidates.stream().map(folder::relativize).toList(),
                    List.of());
        }
        return candidates.get(0);
    }

    private static List<Path> preferring(List<Path> jars, Predicate<Path> better) {
        return jars.stream().anyMatch(better) ? jars.stream().filter(better).toList() : jars;
    }

    static boolean isWritten(Path jar, Map<Path, String> before) {
        return !state(jar).equals(before.get(jar));
    }

    /** Finds a newer jar with benchmarks and JMH in the folder of a jar, as after a change of the project's version. */
    static Optional<Path> successor(Path jar) {
        return jars(jar.getParent()).stream()
                .filter(other -> other.getParent().equals(jar.getParent())
                        && other.toFile().lastModified() > jar.toFile().lastModified()
                        && ClassPath.contains(List.of(other), Build.BENCHMARK_LIST)
                        && ClassPath.contains(List.of(other), ClassPath.JMH))
                .findFirst();
    }

    /** Jars of a folder, each with a text that changes when the jar is written again. */
    static Map<Path, String> present(Path folder) {
        Map<Path, String> present = new HashMap<>();
        for (Path jar : jars(folder)) {
            present.put(jar, state(jar));
        }
        return present;
    }

    private static String state(Path jar) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(jar, BasicFileAttributes.class);
            return attributes.fileKey() + " " + attributes.size() + " " + attributes.lastModifiedTime();
        } catch (IOException e) {
            return "unreadable";
        }
    }

    private static String names(Path folder, List<Path> jars) {
        return String.join(
                ", ",
                jars.stream().map(jar -> folder.relativize(jar).toString()).toList());
    }

    static List<Path> jars(Path folder) {
        return files(folder, BenchmarkJars::isJar);
    }

    /** Leaves out the copy that Maven's shade plugin keeps of a jar that it replaced. */
    static boolean isJar(String name) {
        return name.endsWith(".jar") && !name.startsWith("original-");
    }

    private static boolean isModule(Path inner, Path project) {
        return Files.exists(inner.resolve("pom.xml")) && new Poms(project).builds(inner);
    }

    /** Finds files by their name, outside of sources and hidden folders. */
    static List<Path> files(Path folder, Predicate<String> wanted) {
        List<Path> files = new ArrayList<>();
        try {
            Files.walkFileTree(folder, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes attributes) {
                    String path = folder.relativize(each).toString().replace(File.separatorChar, '/');
                    return CACHES.matcher(path).matches()
                                    || (SOURCES.matcher(path).matches() && !isModule(each, folder))
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    if (wanted.test(file.getFileName().toString())) {
                        files.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException problem) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new EnvironmentException("Cannot search for jars: " + Reason.of(e));
        }
        files.sort(null);
        return files;
    }
}
