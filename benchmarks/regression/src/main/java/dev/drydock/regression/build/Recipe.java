package dev.drydock.regression.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Default way to build a folder.
 *
 * @param command for a shell
 * @param jar location of the benchmarks after the build, relative to the folder; empty if they must be searched for
 */
record Recipe(String command, Optional<Path> jar) {
    private static final List<String> GRADLE =
            List.of("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

    private static final String MAVEN_GOAL = " -B -q -DskipTests package";

    /** Builds the jar without checks, with the same switches as the launcher. Older commits ignore unknown switches. */
    private static final Recipe DRYDOCK = new Recipe(
            "./mvnw -B -q -T1C -Dmaven.test.skip=true -Dspotless.check.skip=true -Dforbiddenapis.skip=true"
                    + " -Dwarnings=-Xdiags:compact -Danalysis=-Xdiags:compact -pl benchmarks -am package",
            Optional.of(Path.of("benchmarks", "target", "benchmarks.jar")));

    /** Derives the build from the files in a folder; empty if there is nothing to build. */
    static Optional<Recipe> of(Path folder) {
        if (isDrydock(folder)) {
            return Optional.of(DRYDOCK);
        }
        if (Files.exists(folder.resolve("pom.xml"))) {
            String maven = Files.isExecutable(folder.resolve("mvnw")) ? "./mvnw" : "mvn";
            return Optional.of(new Recipe(maven + MAVEN_GOAL, Optional.empty()));
        }
        if (GRADLE.stream().anyMatch(name -> Files.exists(folder.resolve(name)))) {
            String gradle = Files.isExecutable(folder.resolve("gradlew")) ? "./gradlew" : "gradle";
            return Optional.of(new Recipe(gradle + " -q jmhJar", Optional.empty()));
        }
        return Optional.empty();
    }

    /**
     * Returns this build with annotation processors turned on, if it is that of Maven. Since JDK 23 they only run on request,
     * and the archetype of JMH 1.37 makes none. Its old compiler plugin can only be told through the environment of a
     * {@code javac} of its own, and compiles again only if the sources seem newer than their classes.
     */
    Optional<Recipe> withProcessors() {
        return Optional.of(new Recipe(
                        "JDK_JAVAC_OPTIONS=\"-proc:full $JDK_JAVAC_OPTIONS\" " + command
                                + " -Dmaven.compiler.fork=true -DlastModGranularityMs=" + Integer.MIN_VALUE,
                        jar))
                .filter(any -> command.endsWith(MAVEN_GOAL));
    }

    /** Returns true if a folder is a checkout of Drydock itself. */
    static boolean isDrydock(Path folder) {
        Path benchmarks = folder.resolve("benchmarks").resolve("pom.xml");
        try {
            return Files.exists(folder.resolve("drydock"))
                    && Files.exists(benchmarks)
                    && Files.readString(benchmarks).contains("<groupId>dev.drydock</groupId>");
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the folder in which to build: this one, or the parent project of which it is a module.
     *
     * @param top where the search ends
     */
    static Optional<Path> project(Path folder, Path top) {
        Path nearest = folder;
        while (of(nearest).isEmpty()) {
            if (nearest.equals(top) || nearest.getParent() == null) {
                return Optional.empty();
            }
            nearest = nearest.getParent();
        }
        while (!nearest.equals(top)
                && nearest.getParent() != null
                && of(nearest.getParent()).isPresent()) {
            nearest = nearest.getParent();
        }
        return Optional.of(nearest);
    }
}
