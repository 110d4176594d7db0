package dev.drydock.lab.controls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.lab.controls.Controls.Control;
import dev.drydock.report.lead.MainPicture;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ControlsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String GROUP = """
            scenario: Does the heartbeat matter?
            duration: 5s
            nodes:
              group: { protocol: raft, count: 3 }
              raft: { electionTimeout: 1s..2s, heartbeat: 200ms }  # as in production
            """;

    static List<Path> library() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../library"))) {
            return FixedSeeds.ofLongSearch(files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList());
        }
    }

    private static Controls of(String yaml) {
        return new Controls(new ScenarioText("s.yaml", yaml), PROTOCOLS);
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(
            strings = {
                "balancing/two-slow-servers",
                "balancing/trace-replay",
                "queues/pull-against-push",
                "incidents/requeue-loop",
                "placement/cpu-limit-ruins-the-tail",
                "raft/leader-crash-five-regions"
            })
    void eachKindOfScenarioHasThem(String name) {
        aReadyMadeScenarioHasThreeOrFourWhoseEndsAreValid(Path.of("../library", name + ".yaml"));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("library")
    void aReadyMadeScenarioHasThreeOrFourWhoseEndsAreValid(Path file) {
        ScenarioText text = ScenarioText.read(file);
        Controls controls = new Controls(text, PROTOCOLS);
        List<Control> chosen = controls.chosen();
        assertThat(chosen).hasSizeBetween(3, 4);
        for (Control control : chosen) {
            assertThat(control.values()).contains(control.value());
            assertThat(Stream.of(control.values().getFirst(), control.values().getLast())
                            .map(end -> new ScenarioText(text.name(), controls.with(control.key(), end)))
                            .map(edited -> ScenarioRun.of(edited, List.of(), PROTOCOLS)
                                    .loaded()
                                    .variants()))
                    .as(control.key())
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void theKeyOfTheQuestionComesFirstAndEndsWhereAnotherKeyLimitsIt() {
        Control first = of(GROUP).chosen().getFirst();
        assertThat(first.key()).isEqualTo("nodes.raft.heartbeat");
        assertThat(first.values()).startsWith("20ms", "50ms").endsWith("800ms");
        assertThat(of(GROUP).with(first.key(), "50ms")).isEqualTo(GROUP.replace("200ms", "50ms"));
    }

    @Test
    void aSweptKeyGetsOneVariantBesideTheNamedOnes() {
        String key = "nodes.raft.heartbeat";
        String swept = GROUP + "sweep:\n  " + key + ":\n    slow: 500ms\n    fast: 100ms\n";
        String twice = of(of(swept).with(key, "50ms")).with(key, "20ms");
        assertThat(twice).isEqualTo(swept + "    20ms (yours): 20ms\n");
        assertThat(of(twice).chosen().getFirst().value()).isEqualTo("20ms");
        assertThat(of(twice).with(key, "100ms")).isEqualTo(swept);
        assertThat(moves(swept, twice)).containsExactly("Raft heartbeat: 20ms added");
        assertThat(moves(twice, of(twice).with(key, "50ms"))).containsExactly("Raft heartbeat: 20ms → 50ms");
        assertThat(moves(twice, swept)).containsExactly("Raft heartbeat: 20ms removed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"live/raft-leader-kill", "raft/leader-crash-five-regions"})
    void aCrashGetsASliderForTheClientTimeoutThatTheFileLeavesOut(String name) throws IOException {
        String key = "workload.timeout";
        String crash = Files.readString(Path.of("../library", name + ".yaml"));
        List<String> keys = keys(crash);
        assertThat(keys).contains(key, "nodes.raft.electionTimeout");
        String moved = of(crash).with(key, "500ms");
        assertThat(moves(crash, moved)).containsExactly("Client timeout: 2s → 500ms");
        assertThat(moves(moved, of(moved).with(key, "1s"))).containsExactly("Client timeout: 500ms → 1s");
        assertThat(keys(moved)).isEqualTo(keys);
        assertThat(keys(crash + "sweep: { workload.timeout: [1s, 2s] }\n")).doesNotContain(key);
    }

    @ParameterizedTest
    @ValueSource(strings = {"faults: [{ at: 2s, crash: leader }]", "workload: { arrivals: { poisson: 9/s } }"})
    void theDefaultClientTimeoutNeedsBothClientsAndFaults(String one) {
        assertThat(keys(GROUP + one)).doesNotContain("workload.timeout");
    }

    @Test
    void aClientTimeoutThatIsWrittenAsAListHasNoDefault() {
        assertThat(keys(GROUP + "faults: [{ at: 2s, crash: leader }]\nworkload: { timeout: [1s, 3s] }"))
                .doesNotContain("workload.timeout");
    }

    private static List<String> keys(String yaml) {
        return of(yaml).chosen().stream().map(Control::key).toList();
    }

    private static List<String> moves(String before, String after) {
        return of(before).movesTo(new ScenarioText("s.yaml", after));
    }

    @Test
    void changesHaveTheLabelsOfSlidersUnlessThatWouldHideOne() {
        String moved = GROUP.replace("200ms", "50ms").replace("5s", "4s");
        assertThat(moves(GROUP, moved)).hasSize(2).endsWith("Raft heartbeat: 200ms → 50ms");
        assertThat(moves(GROUP, moved + "seed: 7\n")).isEmpty();
        assertThat(moves(GROUP, moved.replace("matter", "count"))).isEmpty();
    }

    @Test
    void theAddedVariantIsFirstOnANarrowPageOnly() {
        String swept = GROUP + """
                answer: elections
                sweep: { nodes.raft.heartbeat: { slow: 500ms } }
                """;
        ScenarioText text = new ScenarioText("s.yaml", of(swept).with("nodes.raft.heartbeat", "50ms"));
        assertThat(MainPicture.html(
                        ScenarioRun.of(text, "measure.trials=1").run(), Optional.empty(), Controls::isAdded))
                .containsSubsequence("drawing wide", "slow", "(yours)", "drawing narrow", "(yours)", "slow");
    }

    @Test
    void aKeyThatTheVariantsShareChangesInAllOfThem() {
        String swept = GROUP + """
                sweep:
                  nodes.raft:
                    plain: { heartbeat: 30ms, preVote: false }
                    careful: { heartbeat: 30ms, preVote: true }
                """;
        assertThat(of(swept).with("nodes.raft.heartbeat", "10ms")).isEqualTo(swept.replace("30ms", "10ms"));
        for (String key : List.of("nodes.raft.preVote", "nodes.raft.electionTimeout")) {
            assertThatThrownBy(() -> of(swept).with(key, "1")).hasMessageContaining("no single value");
        }
    }
}
