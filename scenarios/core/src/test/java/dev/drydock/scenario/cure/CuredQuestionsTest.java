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
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Searches cures for 43 failing questions, and runs each cure with a seed that the search never used, also in changed worlds.
 * A question counts as cured if a cure holds in all of them; any other cure must say where it does not. It prints what it finds;
 * {@code -Dquestions=05|2.} selects some by a pattern.
 */
@Tag("long")
class CuredQuestionsTest {
    static final Path FOLDER = Path.of("src/test/resources/questions");

    private static final int SMALLEST_SAMPLE = 2;

    /** These edit the text of a question, and share no code with the search. */
    private static final List<World> WORLDS = List.of(
            new World(Cures.Caveat.NO_LOAD_MARGIN, text -> changed(text, "poisson|rate|peak", 1.2, 0)),
            new World(
                    Cures.Caveat.NO_WORK_MARGIN,
                    text -> changed(text, "work|work: \\{ exponential|ready|sync", 1.2, 0)),
            new World(Cures.Caveat.NO_TIMING_MARGIN, text -> changed(changed(text, "for", 1.2, 0), "at|from", 1, 2.5)));

    private record World(Cures.Caveat lack, UnaryOperator<String> change) {}

    private static String changed(String text, String keys, double factor, double more) {
        return Pattern.compile("\\b(" + keys + "): (\\d+)")
                .matcher(text)
                .replaceAll(found ->
                        String.format(Locale.ROOT, "$1: %.1f", factor * Integer.parseInt(found.group(2)) + more));
    }

    @Test
    void theSmallBudgetCuresMost() throws IOException {
        assertThat(uncured(CureBudget.SMALL)).isSubsetOf("06", "15", "20", "23", "38", "42", "49");
    }

    @Test
    void theLargeBudgetCuresNearlyAll() throws IOException {
        // In 06 and 23, a fifth more work alone takes as long as the bound allows.
        assertThat(uncured(CureBudget.LARGE)).isSubsetOf("06", "20", "23", "38", "49");
    }

    private static List<String> uncured(CureBudget budget) throws IOException {
        List<String> uncured = new ArrayList<>();
        List<String> wrong = new ArrayList<>();
        for (Path file : questions()) {
            ScenarioText text = ScenarioText.read(file);
            ScenarioRun run = ScenarioRun.of(text);
            Cures found = new CureSearch(run, run.run(), budget).run();
            print(file, found);
            boolean cured = false;
            for (Cures.Cure cure : found.cures()) {
                cured |= WORLDS.stream().noneMatch(world -> cure.caveats().contains(world.lack()));
                String written = Files.readString(file);
                for (World world : WORLDS) {
                    String changed = world.change().apply(written);
                    if (!changed.equals(written)
                            && !cure.caveats().contains(world.lack())
                            && !passesWithAnotherSeed(new ScenarioText("changed.yaml", changed), cure)) {
                        wrong.add(file + " " + cure.set() + " " + world.lack());
                    }
                }
            }
            if (!cured) {
                uncured.add(file.getFileName().toString().replace(".yaml", ""));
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
        found.edits().forEach(edit -> System.out.println("  " + edit.action() + " " + edit.setting()));
        if (found.closest() != null) {
            System.out.println(
                    "  closest " + found.closest().set() + " " + found.closest().flaw());
        }
        if (found.cures().isEmpty()) {
            System.out.println("  tried " + found.tried());
        }
    }
}
