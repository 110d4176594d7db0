package dev.drydock.regression.build;

import dev.drydock.record.CommandLineText;
import java.io.IOException;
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

    private static final String GRADLE_TASK = " -q jmhJar";

    /** Only a jar that a build has written is known to be its own, and up to date. Gradle's --rerun needs version 7.6. */
    private static final String RERUN = """
            gradle.beforeProject { project ->
                project.tasks.configureEach { task ->
                    if (task.name == 'jmhJar') task.outputs.upToDateWhen { false }
                }
            }
            """;

    private static final Pattern PROCESSORS = Pattern.compile("<annotationProcessor|<proc>|compiler\\.proc|-proc:");
    private static final int WITHOUT_DISCOVERY = 23;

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
            return Optional.of(new Recipe(gradle(folder) + GRADLE_TASK, Optional.empty()));
        }
        return Optional.empty();
    }

    /** A nested build shares the wrapper of the build around it. */
    private static String gradle(Path folder) {
        String up = "";
        for (Path each = folder; each != null; each = each.getParent(), up += "../") {
            boolean own = up.isEmpty();
            if (Files.isExecutable(each.resolve("gradlew")) && (own || hasSettings(each))) {
                return (own ? "./" : up) + "gradlew";
            }
            if (Files.exists(each.resolve(".git"))) {
                break;
            }
        }
        return "gradle";
    }

    /**
     * Returns this build with annotation processors turned on, if it is Maven's and needs that. Since JDK 23 they only run on
     * request, and the archetype of JMH 1.37 makes none. Its old compiler plugin can only be told through the environment of a
     * {@code javac} of its own, and only compiles classes again whose sources seem newer.
     *
     * @param jdk finds the version of the JDK that builds it
     */
    Recipe withProcessors(Path folder, IntSupplier jdk) {
        return isMaven() && reliesOnDiscovery(folder) && jdk.getAsInt() >= WITHOUT_DISCOVERY
                ? new Recipe(
                        "JDK_JAVAC_OPTIONS=\"-proc:full $JDK_JAVAC_OPTIONS\" " + command
                                + " -Dmaven.compiler.fork=true -DlastModGranularityMs=" + Integer.MIN_VALUE,
                        jar)
                : this;
    }

    boolean isMaven() {
        return command.contains(MAVEN_GOAL);
    }

    /** Returns this build with an init script that makes Gradle write its jars again, if it is Gradle's. Writes that script. */
    Recipe rewriting(Path script) throws IOException {
        if (!command.endsWith(GRADLE_TASK)) {
            return this;
        }
        Files.writeString(script, RERUN);
        return new Recipe(
                command + " -I "
                        + CommandLineText.quoted(script.toAbsolutePath().toString()),
                jar);
    }

    /** Returns true if the POMs of a project have JMH's processor, and none of them asks for processors. */
    private static boolean reliesOnDiscovery(Path folder) {
        String poms = new Poms(folder).text();
        return poms.contains("jmh-generator-annprocess")
                && !PROCESSORS.matcher(poms).find();
    }

    /** Returns true if a folder is a checkout of Drydock itself. */
    static boolean isDrydock(Path folder) {
        return Files.exists(folder.resolve("drydock"))
                && Poms.read(folder.resolve("benchmarks/pom.xml")).contains("<groupId>dev.drydock</groupId>");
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
        for (Path above = nearest; !above.equals(top) && above.getParent() != null && !standsAlone(nearest); ) {
            above = above.getParent();
            if (above.equals(nearest.getParent()) ? of(above).isPresent() : listsModule(above, nearest)) {
                nearest = above;
            }
        }
        return Optional.of(nearest);
    }

    /** Returns true for the top of a Gradle build with benchmarks. The build around it never makes their jar. */
    private static boolean standsAlone(Path folder) {
        return hasSettings(folder)
                && !Files.exists(folder.resolve("pom.xml"))
                && BenchmarkJars.files(folder, GRADLE::contains).stream()
                        .anyMatch(file -> Poms.read(file).contains("jmh"));
    }

    private static boolean hasSettings(Path folder) {
        return Files.exists(folder.resolve("settings.gradle")) || Files.exists(folder.resolve("settings.gradle.kts"));
    }

    /** Returns true if a project names a module, as Maven's {@code libs/queue} or Gradle's {@code :libs:queue}. */
    private static boolean listsModule(Path project, Path module) {
        String path = Pattern.quote(project.relativize(module).toString());
        Pattern entry = Pattern.compile(
                "<module>\\s*(\\./)?" + path + "(/|/pom\\.xml)?\\s*<|['\"]:?" + path.replace('/', ':') + "['\"]");
        return Stream.of("pom.xml", "settings.gradle", "settings.gradle.kts")
                .anyMatch(
                        name -> entry.matcher(Poms.read(project.resolve(name))).find());
    }
}
