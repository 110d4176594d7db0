package dev.drydock.regression.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * What an earlier build of Maven has left in a project. Many versions of its plugins keep whatever is newer than its source. So they
 * miss a restored backup, and a constant of another module that a class has inlined.
 */
final class MavenOutputs {
    private static final Map<String, String> MADE_FROM = Map.of(
            "src/main/java", "target/classes",
            "src/main/resources", "target/classes",
            "src/test/java", "target/test-classes",
            "src/test/resources", "target/test-classes");

    private MavenOutputs() {}

    /** Removes the classes and resources that the next build makes again. Unlike {@code clean}, it leaves the user's files. */
    static void discard(Path folder) {
        for (Path module : new Poms(folder).modules()) {
            MADE_FROM.forEach((sources, output) -> discard(module.resolve(sources), module.resolve(output)));
        }
    }

    /** Returns false if a module has Java sources that are newer than all its output. */
    static boolean areUpToDate(Path module) {
        Path output = module.resolve("target");
        return !Files.isDirectory(output) || newest(output) >= newest(module.resolve("src/main/java"));
    }

    private static long newest(Path folder) {
        return BenchmarkJars.files(
                        folder, name -> name.endsWith(".java") || name.endsWith(".class") || name.endsWith(".jar"))
                .stream()
                .mapToLong(file -> file.toFile().lastModified())
                .max()
                .orElse(0);
    }

    private static void discard(Path sources, Path output) {
        for (Path source : BenchmarkJars.files(sources, _ -> true)) {
            Path made = output.resolve(sources.relativize(source).toString().replaceFirst("\\.java$", ".class"));
            try {
                // The output may be a link to the sources.
                if (Files.isRegularFile(made) && !Files.isSameFile(made, source)) {
                    Files.delete(made);
                }
            } catch (IOException e) {
                // Maven cannot write there either, and will say so.
            }
        }
    }
}
