package dev.drydock.regression;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * A build whose benchmarks can be run.
 *
 * @param name used in results: a short commit, or the name of a jar
 * @param classPath its jars and folders of classes, in order
 * @param plugins those of them that are plug-ins of Drydock
 */
public record Build(String name, List<Path> classPath, List<Path> plugins) {
    /** The file in a jar or folder in which JMH lists the benchmarks. */
    public static final String BENCHMARK_LIST = "META-INF/BenchmarkList";

    /** A line of JMH's benchmark list: class, generated class and method, each after its length. */
    private static final Pattern LINE = Pattern.compile("JMH S \\d+ (\\S+) S \\d+ \\S+ S \\d+ (\\S+) .*");

    private static final int SHORTEST_HASH = 7;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{" + SHORTEST_HASH + ",}");

    public Build {
        classPath = List.copyOf(classPath);
        plugins = List.copyOf(plugins);
    }

    /** Creates a build without plug-ins. */
    public Build(String name, List<Path> classPath) {
        this(name, classPath, List.of());
    }

    /** Returns what all names of a build have in common. The length of a short hash depends on the size of the clone. */
    public static String stem(String name) {
        return HASH.matcher(name).matches() ? name.substring(0, SHORTEST_HASH) : name;
    }

    /** Returns true if two names are equal, or abbreviate the same commit. */
    public static boolean isSameName(String one, String other) {
        return stem(one).equals(stem(other)) && (one.startsWith(other) || other.startsWith(one));
    }

    /** Returns true if the plug-ins that only one of two builds has share no class, as if one were the wrong jar. */
    public boolean hasOtherPluginThan(Build other) {
        Set<String> own = classesWithout(other);
        Set<String> others = other.classesWithout(this);
        return !(own.isEmpty() && others.isEmpty()) && Collections.disjoint(own, others);
    }

    private Set<String> classesWithout(Build other) {
        List<Path> own =
                plugins.stream().filter(jar -> !other.plugins.contains(jar)).toList();
        return new BuildFiles(new Build(name, own))
                .byName().values().stream()
                        .filter(BuildFiles.Entry::isClass)
                        .map(BuildFiles.Entry::name)
                        .collect(Collectors.toSet());
    }

    /** Returns the names of its JMH benchmarks, with class and package. */
    public Set<String> methods() {
        return classPath.stream().flatMap(each -> benchmarks(each).stream()).collect(Collectors.toSet());
    }

    private static List<String> benchmarks(Path jarOrFolder) {
        try {
            return text(jarOrFolder)
                    .lines()
                    .map(LINE::matcher)
                    .filter(Matcher::matches)
                    .map(line -> line.group(1) + "." + line.group(2))
                    .toList();
        } catch (IOException e) {
            // JMH reports the error.
            return List.of();
        }
    }

    private static String text(Path jarOrFolder) throws IOException {
        if (Files.isDirectory(jarOrFolder)) {
            Path list = jarOrFolder.resolve(BENCHMARK_LIST);
            return Files.exists(list) ? Files.readString(list) : "";
        }
        try (ZipFile jar = new ZipFile(jarOrFolder.toFile())) {
            ZipEntry list = jar.getEntry(BENCHMARK_LIST);
            return list == null ? "" : new String(jar.getInputStream(list).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
