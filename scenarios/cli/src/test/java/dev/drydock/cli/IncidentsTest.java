package dev.drydock.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.cli.given.Library;
import dev.drydock.cli.given.Symptoms;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.answer.Answer;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules for the ready-made incidents, as docs/incidents.md gives them. LibraryTest has those for all scenarios. */
@Isolated("the terminal is described by system properties")
class IncidentsTest {
    private static final String FAILING = "(failing)";
    private static final String CURE = "(cure)";

    /** About a second on one core. */
    private static final long MOST_EVENTS = 1_000_000;

    static Stream<Named<Library.Entry>> incidents() {
        // The first use of the command line tells it where the library is.
        Done.drydock("--version");
        return Library.entries().stream()
                .filter(entry -> entry.name().startsWith("incidents/"))
                .map(entry -> Named.of(entry.shortName(), entry));
    }

    private static Scenario read(Library.Entry incident) throws Mistakes {
        return new ScenarioLoader(Protocols.builtIn())
                .load(ScenarioText.read(incident.file()), List.of())
                .scenario();
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void statesASymptomAndLinksToItsReport(Library.Entry incident) throws Mistakes {
        Scenario scenario = read(incident);

        assertThat(scenario.title()).doesNotContain("?").hasSizeLessThanOrEqualTo(70);
        assertThat(scenario.about().strip())
                .endsWith("We chose the loads and timings. Source: "
                        + incident.link().orElseThrow());
        assertThat(Symptoms.ofLibrary().symptoms())
                .anyMatch(symptom -> symptom.scenarios().contains(incident.shortName()));
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void hasAFailingSettingBesideItsCureAndClaimsAboutEach(Library.Entry incident) throws Mistakes {
        Map<String, Object> sweep = read(incident).sweep();

        assertThat(sweep).hasSize(1);
        List<String> variants = ((Map<?, ?>) sweep.values().iterator().next())
                .keySet().stream().map(String::valueOf).toList();
        assertThat(variants.getFirst()).endsWith(FAILING);
        assertThat(variants.getLast()).endsWith(CURE);
        assertThat(variants).allSatisfy(name -> assertThat(incident.text()).contains(" with " + name + "\n"));
    }

    @Test
    void aRunThatComparesNackWithRejectDoesNotCallThatALimitOfTheModel(@TempDir Path out) {
        Done done = Done.drydock("run", "nack-loop", "--trials", 1, "--out", out, "--no-report");

        assertThat(done.out()).contains("Passed").doesNotContain("Every failure counts");
    }

    /** Another seed than the file's, so that no claim holds by luck. */
    @ParameterizedTest
    @MethodSource("incidents")
    @Tag("simulation")
    void passesQuicklyAndTellsItsCauseOnOneScreen(Library.Entry incident, @TempDir Path out) throws IOException {
        Done done = Done.inTerminal(80, 24, "run", incident.name(), "--seed", 2, "--out", out, "--no-report");
        String screen = done.out().replaceAll(".*\r\u001b\\[K", "");
        RunRecord run = new RunFolder(out).read();

        assertThat(done.status()).as(screen).isZero();
        assertThat(screen.replace(out.toString(), "").lines())
                .hasSizeLessThan(24)
                .allMatch(line -> line.length() <= 80);
        assertThat(screen.replaceAll("\\s+", " ")).contains(Answer.of(run).orElseThrow());
        assertThat(Answer.selection(run).cause()).isPresent();
        assertThat(Answer.to(run, Optional.empty()).rest())
                .as("that the cure removes the cause")
                .anyMatch(sentence -> sentence.matches(
                        Pattern.quote("With "
                                        + new SettingWords(run)
                                                .of(List.of(run.variants().getLast()))) + ", .* fell from .*"));
        assertThat(run.variants().stream()
                        .flatMap(variant -> variant.trials().stream())
                        .mapToLong(TrialRecord::events)
                        .sum())
                .isLessThan(MOST_EVENTS);
    }
}
