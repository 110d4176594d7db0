package dev.drydock.regression.build;

import dev.drydock.protocol.EnvironmentException;
import dev.drydock.regression.turns.BenchmarkJava;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Environment in which Drydock runs.
 *
 * @param kept folder of cached builds
 * @param home Drydock's own checkout
 * @param application jars of the running Drydock
 * @param jdk the JDK that runs Drydock, also used to build Drydock's commits
 * @param userJdk the user's {@code JAVA_HOME}, used to build other projects: an empty text if it is not set, absent if
 *     the launcher did not change it
 */
record BuildHost(Path kept, Optional<Path> home, List<Path> application, String jdk, Optional<String> userJdk) {

    static BuildHost ofThisProcess() {
        return new BuildHost(
                caches(System.getenv("XDG_CACHE_HOME"), System.getProperty("user.home"))
                        .resolve("drydock")
                        .resolve("builds"),
                Optional.ofNullable(System.getProperty("drydock.home")).map(Path::of),
                Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                        .filter(each -> !each.isEmpty())
                        .map(each -> Path.of(each).toAbsolutePath())
                        .toList(),
                System.getProperty("java.home"),
                BenchmarkJava.userHome());
    }

    /** Folder for cached files, as specified by freedesktop.org; a relative path is ignored. */
    static Path caches(String named, String home) {
        try {
            if (named != null && !named.isEmpty() && Path.of(named).isAbsolute()) {
                return Path.of(named);
            }
            if (home != null && !home.isEmpty() && Path.of(home).isAbsolute()) {
                return Path.of(home, ".cache");
            }
        } catch (InvalidPathException e) {
            // Reported below.
        }
        throw new EnvironmentException(
                "Cannot store builds, because there is no home folder: set" + " XDG_CACHE_HOME to a folder.");
    }

    /** Lists the files and folders that this process needs. */
    Stream<Path> inUse() {
        return Stream.of(
                        home.stream(),
                        application.stream(),
                        Stream.of(kept, Path.of(jdk)),
                        userJdk.map(Path::of).stream())
                .flatMap(Function.identity());
    }

    /** Describes the JDK that builds a folder. Its path does not suffice, because updates and version managers keep that. */
    String jdkOf(Path folder) {
        String path = environment(folder).getOrDefault("JAVA_HOME", "");
        if (!path.isEmpty()) {
            try {
                return path + "\0" + Files.readString(Path.of(path, "release"));
            } catch (IOException | InvalidPathException e) {
                // Java itself can tell, but more slowly.
            }
        }
        return path + "\0"
                + BenchmarkJava.ofUser().stream()
                        .findFirst()
                        .map(BenchmarkJava::toString)
                        .orElse("");
    }

    /** Environment variables for the process that builds a folder. */
    Map<String, String> environment(Path folder) {
        if (Recipe.isDrydock(folder)) {
            return Map.of("JAVA_HOME", jdk);
        }
        return userJdk.map(each -> Map.of("JAVA_HOME", each)).orElse(Map.of());
    }
}
