package dev.drydock.regression.turns;

import dev.drydock.protocol.InputException;
import dev.drydock.regression.Build;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java that runs benchmarks.
 *
 * @param home its folder
 * @param version such as {@code 25.0.1}
 * @param feature such as 25
 */
public record BenchmarkJava(Path home, String version, int feature) {
    /** That of the classes that let processes take turns. */
    private static final int OLDEST = 11;

    /** The answer of {@link #ofUser}, which takes up to two JVMs to find; null before the first call. */
    private static List<BenchmarkJava> ofUser;

    /** Returns the Java that runs Drydock. */
    public static BenchmarkJava own() {
        return new BenchmarkJava(
                Path.of(System.getProperty("java.home")),
                System.getProperty("java.version"),
                Runtime.version().feature());
    }

    /**
     * Returns the Java that a user named with {@code -jvm}.
     *
     * @throws InputException if it cannot run benchmarks
     */
    public static BenchmarkJava named(String program) {
        BenchmarkJava java = ask(program)
                .orElseThrow(() -> new InputException("-jvm must be the program java, such as /opt/jdk/bin/java, but "
                        + program + " does not run as one"));
        if (java.feature < OLDEST) {
            throw new InputException(
                    "-jvm must be Java " + OLDEST + " or newer, but " + program + " is " + java.version);
        }
        return java;
    }

    /**
     * Returns the Java with which Maven and Gradle build the user's project: that of {@code JAVA_HOME}, or else of the {@code
     * PATH}. If that is too old for the builds, or there is none, returns the next, and finally Drydock's own.
     *
     * @param wanted a version to prefer, such as that of accepted counts
     * @param notes receives a sentence if it is not the project's Java
     */
    public static BenchmarkJava ofProject(List<Build> builds, OptionalInt wanted, Consumer<String> notes) {
        int needed =
                builds.stream().mapToInt(GeneratedClasses::javaVersion).max().orElse(0);
        return choose(ofUser(), Math.max(OLDEST, needed), wanted, notes);
    }

    /** Returns the Java of the user's {@code JAVA_HOME} and that of the {@code PATH}, as far as they exist. */
    public static synchronized List<BenchmarkJava> ofUser() {
        if (ofUser == null) {
            ofUser = findOfUser();
        }
        return ofUser;
    }

    /** Returns the user's {@code JAVA_HOME} as the launcher found it: an empty text if it was not set, absent without a launcher. */
    public static Optional<String> userHome() {
        return Optional.ofNullable(System.getProperty("drydock.user.java.home"));
    }

    private static List<BenchmarkJava> findOfUser() {
        // Without the launcher, JAVA_HOME has started this program.
        String home = userHome().orElse(System.getProperty("java.home"));
        List<BenchmarkJava> found = new ArrayList<>();
        if (!home.isEmpty()) {
            ask(Path.of(home, "bin", "java").toString()).ifPresent(found::add);
        }
        ask("java").ifPresent(found::add);
        return List.copyOf(found);
    }

    static BenchmarkJava choose(List<BenchmarkJava> found, int needed, OptionalInt wanted, Consumer<String> notes) {
        List<BenchmarkJava> fit = new ArrayList<>(found);
        fit.add(own());
        fit.removeIf(java -> java.feature < needed);
        if (fit.isEmpty()) {
            throw new InputException("the benchmarks need Java " + needed + " or newer: set JAVA_HOME to such a JDK");
        }
        BenchmarkJava chosen = fit.stream()
                .filter(java -> wanted.equals(OptionalInt.of(java.feature)))
                .findFirst()
                .orElse(fit.getFirst());
        if (found.isEmpty()) {
            notes.accept(
                    "warning: there is no Java in JAVA_HOME or on the PATH, so benchmarks run on Drydock's own, which"
                            + " may lack modules and locales");
        } else if (found.getFirst().feature < needed) {
            notes.accept("The benchmarks need Java " + needed + ", so they run on JDK " + chosen.version + ", not on "
                    + found.getFirst().version + "; JAVA_HOME or -jvm chooses another.");
        }
        return chosen;
    }

    /** Asks the program itself, because it may be a script or a copy outside its JDK. */
    private static Optional<BenchmarkJava> ask(String program) {
        try {
            Process process = ChildProcess.tied(
                    new ProcessBuilder(program, "-XshowSettings:properties", "-version").redirectErrorStream(true));
            process.getOutputStream().close();
            try (InputStream in = process.getInputStream()) {
                return parse(new String(in.readNBytes(1 << 20), StandardCharsets.UTF_8));
            } finally {
                process.destroy();
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Optional<BenchmarkJava> parse(String settings) {
        Matcher home = Pattern.compile("(?m)^ +java\\.home = (.+)$").matcher(settings);
        Matcher version = Pattern.compile("(?m)^ +java\\.version = ((?:1\\.)?(\\d{1,3}).*)$")
                .matcher(settings);
        return home.find() && version.find()
                ? Optional.of(
                        new BenchmarkJava(Path.of(home.group(1)), version.group(1), Integer.parseInt(version.group(2))))
                : Optional.empty();
    }

    /** Returns the path of the program {@code java}. */
    public String program() {
        return home.resolve("bin").resolve("java").toString();
    }
}
