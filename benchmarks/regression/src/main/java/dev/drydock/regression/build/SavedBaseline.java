package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.protocol.InputException;
import dev.drydock.regression.Benchmark;
import dev.drydock.regression.Build;
import dev.drydock.regression.BuildNames;
import dev.drydock.regression.ComparedBenchmark;
import dev.drydock.regression.build.BuildCache.Kept;
import dev.drydock.regression.build.ProjectBuilds.Built;
import dev.drydock.regression.history.ResultFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The newer build of a results file, with its counts.
 *
 * @param name of the build in the results
 * @param results for each benchmark and its conditions, the last one that has counts, which is of an earlier build if this one left it out
 */
record SavedBaseline(String name, List<ComparedBenchmark> results) {

    /** Reads all results of a file, which must have some. */
    static List<ComparedBenchmark> read(Path file, String shown, Consumer<String> notes) {
        ResultFile.Contents contents;
        try {
            contents = ResultFile.read(file);
        } catch (InputException e) {
            throw new InputException(e.getMessage());
        }
        contents.warnings().forEach(notes);
        if (contents.results().isEmpty()) {
            throw new InputException("--against " + shown + " must have results, but it has none.");
        }
        return contents.results();
    }

    /**
     * Returns the build that was measured last.
     *
     * @param skipped accepts the results that count only if there is no other
     * @param wanted accepts the benchmarks that the build should have; the results may also be those of other jars
     */
    static SavedBaseline among(
            List<ComparedBenchmark> all, Predicate<ComparedBenchmark> skipped, Predicate<Benchmark> wanted) {
        List<ComparedBenchmark> results = preferring(all, skipped.negate());
        Map<Benchmark, List<ComparedBenchmark>> last = new LinkedHashMap<>();
        for (ComparedBenchmark result : results) {
            List<ComparedBenchmark> own =
                    last.computeIfAbsent(result.benchmark().plain(), any -> new ArrayList<>());
            if (own.isEmpty() || result.hasCounts()) {
                own.removeIf(each -> !each.hasCounts() || each.conditions().equals(result.conditions()));
                own.add(result);
            }
        }
        return new SavedBaseline(
                preferring(results, result -> wanted.test(result.benchmark()))
                        .getLast()
                        .newBuild(),
                last.values().stream().flatMap(List::stream).toList());
    }

    /**
     * The same code has another name if its jar was built again, if that was not necessary this time, or if a file that is not part
     * of it has changed.
     */
    static boolean isOf(ComparedBenchmark result, String build, String files) {
        String name = result.newBuild();
        BuildNames now = BuildNames.of(build);
        boolean otherCommit =
                BuildNames.of(name).checksum().isEmpty() && now.namesCommit() && !Build.isSameName(name, now.start());
        return Build.isSameName(name, build)
                || (!otherCommit && result.newFiles().equals(files));
    }

    private static List<ComparedBenchmark> preferring(List<ComparedBenchmark> all, Predicate<ComparedBenchmark> good) {
        List<ComparedBenchmark> some = all.stream().filter(good).toList();
        return some.isEmpty() ? all : some;
    }

    /** Finds the build itself if it is still available: as a cached copy, an unchanged file, or a commit. */
    Optional<Built> find(BuildOptions options, BuildHost machine, BuildCache kept) throws IOException {
        BuildNames parts = BuildNames.of(name);
        if (parts.checksum().isEmpty()) {
            return parts.changed() ? Optional.empty() : ofCommit(options, machine);
        }
        Optional<Kept> copy = kept.ofChecksum(parts.checksum());
        if (copy.isEmpty() && !parts.changed()) {
            copy = ofFile(options.folder().resolve(parts.start()), parts.checksum(), kept);
        }
        return copy.map(each -> new Built(name, each));
    }

    private static Optional<Kept> ofFile(Path file, String checksum, BuildCache kept) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            List<Path> classPath = ClassPath.of(file, file.toString());
            return BuildCache.checksum(classPath).startsWith(checksum)
                    ? Optional.of(kept.copy(classPath))
                    : Optional.empty();
        } catch (InputException | EnvironmentException e) {
            // The file has changed.
            return Optional.empty();
        }
    }

    private Optional<Built> ofCommit(BuildOptions options, BuildHost machine) throws IOException {
        BuildProject project = BuildProject.with(name, options, machine.home());
        Optional<String> commit =
                project.checkout().isPresent() ? project.checkout().get().commit(name) : Optional.empty();
        return commit.isPresent()
                ? Optional.of(new ProjectBuilds(options, machine, project).commit(commit.get()))
                : Optional.empty();
    }
}
