package dev.drydock.regression.build;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Default way to build a folder.
 *
 * @param command for a shell
 * @param jar location of the benchmarks after the build, relative to the folder; empty if they must be searched for
 */
record Recipe(String command, Optional<Path> jar) {
    private static final List<String> GRADLE =
            List.of("build.gradle", "build.gradle.kts", "settings.gradle", "settings.gradle.kts");

    /** A module's jar is made anew, or the shade plugin would start from its own last output, and keep the old libraries in it. */
    private static final String MAVEN_GOAL = " -B -q -DskipTests -Dmaven.jar.forceCreation -Djar.forceCreation package";

    private static final Pattern PROCESSORS = Pattern.compile("<annotationProcessor|<proc>|compiler\\.proc|-proc:");
    private static final int WITHOUT_DISCOVERY = 23;
    private static final int MODULE_DEPTH = 3;

    /** Builds the jar of any commit without checks. A commit ignores the switches that it does not know. */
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
     * Returns this build with annotation processors turned on, if it is Maven's and needs that. Since JDK 23 they only run on
     * request, and the archetype of JMH 1.37 makes none. Its old compiler plugin can only be told through the environment of a
     * {@code javac} of its own, and only compiles classes again whose sources seem newer.
     *
     * @param jdk finds the version of the JDK that builds it
     */
    Recipe withProcessors(Path folder, IntSupplier jdk) {
        return command.endsWith(MAVEN_GOAL) && reliesOnDiscovery(folder) && jdk.getAsInt() >= WITHOUT_DISCOVERY
                ? new Recipe(
                        "JDK_JAVAC_OPTIONS=\"-proc:full $JDK_JAVAC_OPTIONS\" " + command
                                + " -Dmaven.compiler.fork=true -DlastModGranularityMs=" + Integer.MIN_VALUE,
                        jar)
                : this;
    }

    /** Returns true if the POMs of a project have JMH's processor, and none of them asks for processors. */
    private static boolean reliesOnDiscovery(Path folder) {
        StringBuilder poms = new StringBuilder();
        try (Stream<Path> files = Files.find(folder, MODULE_DEPTH, (file, attributes) -> file.endsWith("pom.xml"))) {
            files.map(Recipe::text).forEach(poms::append);
        } catch (IOException | UncheckedIOException e) {
            // If the processor does not run, the missing benchmarks are reported with the remedy.
            return false;
        }
        return poms.indexOf("jmh-generator-annprocess") >= 0
                && !PROCESSORS.matcher(poms).find();
    }

    /** Returns true if a folder is a checkout of Drydock itself. */
    static boolean isDrydock(Path folder) {
        return Files.exists(folder.resolve("drydock"))
                && text(folder.resolve("benchmarks/pom.xml")).contains("<groupId>dev.drydock</groupId>");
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
        for (Path above = nearest; !above.equals(top) && above.getParent() != null; ) {
            above = above.getParent();
            if (above.equals(nearest.getParent()) ? of(above).isPresent() : listsModule(above, nearest)) {
                nearest = above;
            }
        }
        return Optional.of(nearest);
    }

    /** Returns true if a project names a module, as Maven's {@code libs/queue} or Gradle's {@code :libs:queue}. */
    private static boolean listsModule(Path project, Path module) {
        String path = Pattern.quote(project.relativize(module).toString());
        Pattern entry = Pattern.compile(
                "<module>\\s*(\\./)?" + path + "(/|/pom\\.xml)?\\s*<|['\"]:?" + path.replace('/', ':') + "['\"]");
        return Stream.of("pom.xml", "settings.gradle", "settings.gradle.kts")
                .anyMatch(name -> entry.matcher(text(project.resolve(name))).find());
    }

    /** Reads a build file; empty if it is missing or unreadable. */
    private static String text(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
