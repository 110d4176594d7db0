package dev.drydock.regression.counts;

import dev.drydock.record.files.FileTree;
import dev.drydock.regression.Benchmark;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Converts the paths of scenarios and their models between a file of counts, in which they start at its folder, and commands, in which they start
 * at the current folder. Absolute paths, ready-made scenarios and missing files keep their names.
 *
 * @param folder of the file, without links
 * @param here the current folder, likewise
 */
record ScenarioPaths(Path folder, Path here) {
    static ScenarioPaths of(Path file) {
        return new ScenarioPaths(FileTree.real(file).getParent(), FileTree.real(Path.of("")));
    }

    Benchmark read(Benchmark inFile) {
        return converted(inFile, this::read);
    }

    Benchmark written(Benchmark inCommand) {
        return converted(inCommand, this::written);
    }

    private static Benchmark converted(Benchmark benchmark, UnaryOperator<String> path) {
        if (!benchmark.isScenario()) {
            return benchmark;
        }
        SortedMap<String, String> params = new TreeMap<>(benchmark.params());
        params.computeIfPresent("model", (key, name) -> path.apply(name));
        return new Benchmark(path.apply(benchmark.name()), benchmark.mode(), params);
    }

    /** In files from before 0.6.0, paths start where the counts were accepted: probably here, or above the file. */
    String read(String name) {
        return convert(
                name,
                Stream.concat(Stream.of(folder, here), Stream.iterate(folder, Objects::nonNull, Path::getParent)),
                here);
    }

    String written(String name) {
        return convert(name, Stream.of(here), folder);
    }

    private static String convert(String name, Stream<Path> from, Path to) {
        return from.map(start -> new File(start.toFile(), name))
                .filter(file -> !new File(name).isAbsolute() && file.isFile())
                .map(File::toPath)
                .findFirst()
                .filter(file -> !file.equals(to.resolve(name)))
                .map(file -> to.relativize(file.normalize()))
                // A link on the way can make ".." lead elsewhere.
                .filter(relative -> Files.isRegularFile(to.resolve(relative)))
                .map(relative -> relative.toString().replace(File.separatorChar, '/'))
                .orElse(name);
    }
}
