package dev.drydock.junit;

import dev.drydock.player.homework.RegressionCheck;
import dev.drydock.player.story.Regression;
import dev.drydock.record.CommandLineText;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.AssertionFailedError;

/**
 * Runs saved counterexamples as tests, as {@code drydock play FOLDER --check} does.
 *
 * <pre>{@code
 * @TestFactory
 * List<DynamicTest> oldBugsStayAway() {
 *     return Regressions.in("src/test/regressions");
 * }
 * }</pre>
 */
public final class Regressions {
    private Regressions() {}

    /**
     * Returns a test for each regression script. It fails if the script breaks a law, or can no longer be checked.
     * Protocols on the class path of the test can be used by name.
     *
     * @param path from the project's folder: a script, or a folder that is searched for files that end in {@code .txt}
     *     or {@code .play}
     * @throws IllegalArgumentException if there is no script
     */
    public static List<DynamicTest> in(String path) {
        List<Path> files = scripts(Path.of(path));
        if (files.isEmpty()) {
            throw new IllegalArgumentException(Path.of(path).toAbsolutePath()
                    + " must be a script, or a folder with files that end in .txt or .play");
        }
        Protocols protocols = Protocols.in(Thread.currentThread().getContextClassLoader());
        return files.stream()
                .map(file -> DynamicTest.dynamicTest(file.toString(), file.toUri(), () -> check(protocols, file)))
                .toList();
    }

    private static List<Path> scripts(Path path) {
        if (!Files.isDirectory(path)) {
            return Files.exists(path) ? List.of(path) : List.of();
        }
        try (Stream<Path> all = Files.walk(path)) {
            return all.filter(
                            file -> Files.isRegularFile(file) && file.toString().matches("(?is).*\\.(txt|play)"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot search " + path, e);
        }
    }

    private static void check(Protocols protocols, Path file) {
        Regression verdict = RegressionCheck.of(protocols, file, name -> ScenarioText.read(file.resolveSibling(name)));
        if (verdict.outcome() != Regression.Outcome.PASSED) {
            throw new AssertionFailedError(
                    verdict.text() + "\nTo step through it: drydock play " + CommandLineText.quoted(file.toString()));
        }
    }
}
