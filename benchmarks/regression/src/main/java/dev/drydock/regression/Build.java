package dev.drydock.regression;

import java.nio.file.Path;
import java.util.List;

/**
 * A build whose benchmarks can be run.
 *
 * @param name used in results: a short commit, or the name of a jar
 * @param classPath its jars and folders of classes, in order
 */
public record Build(String name, List<Path> classPath) {
    /** The file in a jar or folder in which JMH lists the benchmarks. */
    public static final String BENCHMARK_LIST = "META-INF/BenchmarkList";

    public Build {
        classPath = List.copyOf(classPath);
    }
}
