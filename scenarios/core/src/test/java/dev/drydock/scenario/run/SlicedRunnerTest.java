package dev.drydock.scenario.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that slices change nothing, and that a run can end between them. */
class SlicedRunnerTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String SCENARIO = """
            scenario: x
            duration: 3s
            nodes: { group: { protocol: raft } }
            workload: { arrivals: { poisson: 100/s } }
            faults: [{ at: 1s, crash: leader, for: 500ms }]
            """;
    private static final String SWEEP = SCENARIO + "sweep: { network.loss: [0%, 2%] }\n";

    private static List<Variant> variants(String text) {
        return new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("x.yaml", text), List.of())
                .variants();
    }

    @ParameterizedTest
    @ValueSource(strings = {SWEEP, SCENARIO + "measure: { warmup: auto, trials: 3 }\n", SCENARIO + """
            measure: { precision: { write.p50: 5% }, trials: 3 }
            """})
    void theResultsAreThoseOfTheRunnerWithThreads(String text) {
        Runner runner = new Runner(variants(text), PROTOCOLS, 3, Trials::run, RunProgress.SILENT);
        runner.run(2);

        SlicedRunner sliced = new SlicedRunner(variants(text), PROTOCOLS, 3);
        double before = 0;
        int slices = 0;
        while (sliced.advance(() -> true)) {
            assertThat(sliced.share()).isBetween(before, 1.0);
            before = text.contains("precision") ? 0 : sliced.share();
            slices++;
        }

        assertThat(slices).isGreaterThan(5);
        assertThat(sliced.records()).isEqualTo(runner.records());
        assertThat(sliced.notes()).isEqualTo(runner.notes());
        assertThat(sliced.warmupNanos()).isEqualTo(runner.warmupNanos());
        assertThat(sliced.share()).isEqualTo(1);
        assertThat(sliced.isInterrupted()).isFalse();
    }

    @Test
    void finishedTrialsStayWhenItIsStopped() {
        SlicedRunner sliced = new SlicedRunner(variants(SWEEP), PROTOCOLS, 5);
        while (sliced.done() < 3) {
            sliced.advance(() -> true);
        }
        sliced.stop();

        assertThat(sliced.advance(() -> false)).isFalse();
        assertThat(sliced.isInterrupted()).isTrue();
        assertThat(sliced.done()).isEqualTo(3);
        assertThat(sliced.records()).hasSize(2);
    }

    @Test
    void aSeriesThatDoesNotFitIntoMemoryIsRefusedAtTheStart() {
        List<Variant> detailed = variants("""
                scenario: x
                duration: 10000s
                nodes: { group: { protocol: raft } }
                measure: { interval: 10ms }
                """);

        assertThatThrownBy(() -> new SlicedRunner(detailed, PROTOCOLS, 20)).isInstanceOf(TooLittleMemory.class);
    }
}
