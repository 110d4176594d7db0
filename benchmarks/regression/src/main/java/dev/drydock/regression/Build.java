package dev.drydock.regression;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A build whose benchmarks can be run.
 *
 * @param name used in results: a short commit, or the name of a jar
 * @param classPath its jars and folders of classes, in order
 */
public record Build(String name, List<Path> classPath) {
    /** The file in a jar or folder in which JMH lists the benchmarks. */
    public static final String BENCHMARK_LIST = "META-INF/BenchmarkList";

    private static final int SHORTEST_HASH = 7;
    private static final Pattern HASH = Pattern.compile("[0-9a-f]{" + SHORTEST_HASH + ",}");

    public Build {
        classPath = List.copyOf(classPath);
    }

    /** Returns what all names of a build have in common. The length of a short hash depends on the size of the clone. */
    public static String stem(String name) {
        return HASH.matcher(name).matches() ? name.substring(0, SHORTEST_HASH) : name;
    }

    /** Returns true if two names are equal, or abbreviate the same commit. */
    public static boolean isSameName(String one, String other) {
        return stem(one).equals(stem(other)) && (one.startsWith(other) || other.startsWith(one));
    }
}
