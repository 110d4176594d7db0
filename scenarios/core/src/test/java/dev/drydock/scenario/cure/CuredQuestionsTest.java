package dev.drydock.scenario.cure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Cures;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import dev.drydock.verdict.RunVerdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Searches cures for 43 failing questions, and runs each cure with a seed that the search never used. It prints what it finds;
 * {@code -Dquestions=05|2.} selects some by a pattern.
 */
@Tag("long")
class CuredQuestionsTest {
    static final Path FOLDER = Path.of("src/test/resources/questions");

    private static final int QUESTIONS = 43;

    /** The share that may stay uncured is rounded down, so each question of this sample must get a cure. */
    private static final int SMALLEST_SAMPLE = 2;

    @Test
    void theSmallBudgetCuresMost() throws IOException {
        assertThat(uncured(CureBudget.SMALL))
                .hasSizeLessThanOrEqualTo(questions().size() * 10 / QUESTIONS);
    }

    @Test
    void theLargeBudgetCuresNearlyAll() throws IOException {
        assertThat(uncured(CureBudget.LARGE))
                .hasSizeLessThanOrEqualTo(questions().size() * 5 / QUESTIONS);
    }

    private static List<Path> uncured(CureBudget budget) throws IOException {
        List<Path> uncured = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        for (Path file : questions()) {
            ScenarioText text = ScenarioText.read(file);
            ScenarioRun run = ScenarioRun.of(text);
            Cures found = new CureSearch(run, run.run(), budget).run();
            print(file, found);
            if (found.cures().isEmpty()) {
                uncured.add(file);
            }
            found.cures().stream()
                    .filter(cure -> !passesWithAnotherSeed(text, cure))
                    .forEach(cure -> wrong.add(file + " " + cure.set()));
        }
        assertThat(wrong).isEmpty();
        return uncured;
    }

    static boolean passesWithAnotherSeed(ScenarioText text, Cures.Cure cure) {
        String[] set =
                Stream.concat(cure.set().stream(), Stream.of("seed=4711")).toArray(String[]::new);
        return RunVerdict.isAsExpected(ScenarioRun.of(text, set).run());
    }

    private static List<Path> questions() throws IOException {
        String pattern = "(" + System.getProperty("questions", ".*") + ")\\.yaml";
        try (Stream<Path> files = Files.list(FOLDER)) {
            List<Path> all = files.filter(file -> file.getFileName().toString().matches(pattern))
                    .sorted()
                    .toList();
            return all.stream()
                    .limit(FixedSeeds.ofLongSearch(all.size(), SMALLEST_SAMPLE))
                    .toList();
        }
    }

    private static void print(Path file, Cures found) {
        System.out.println(file.getFileName() + ": " + found.end() + " after " + found.reruns() + " reruns, "
                + found.events() + " events");
        found.blamed().forEach(event -> System.out.println("  blamed " + event.key()));
        found.harmless().forEach(event -> System.out.println("  harmless " + event.key()));
        found.cures()
                .forEach(cure -> System.out.println("  cure " + cure.set() + ", worse "
                        + cure.worse().stream()
                                .map(shift -> shift.measure().name())
                                .toList()));
        if (found.closest() != null) {
            System.out.println(
                    "  closest " + found.closest().set() + " " + found.closest().flaw());
        }
        if (found.cures().isEmpty()) {
            System.out.println("  tried " + found.tried());
        }
    }
}
