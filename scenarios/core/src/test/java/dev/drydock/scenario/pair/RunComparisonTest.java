package dev.drydock.scenario.pair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.InputException;
import dev.drydock.record.RunRecord;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.verdict.pair.PairOutcome;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two runs are judged without a command line or a folder. */
class RunComparisonTest {
    private static final RunRecord USUAL = run();

    private static RunRecord run(String... settings) {
        String text = """
                scenario: Two servers
                duration: 2s
                measure: { trials: 8, warmup: 0s }
                services:
                  api:
                    traffic: { arrivals: { poisson: 20/s } }
                    work: 10ms
                    servers: { count: 2 }
                    balancer: { policy: round-robin }
                """;
        return ScenarioRun.of(new ScenarioText("s.yaml", text), settings).run();
    }

    @Test
    void aSlowerRunFailsAndItsChangeIsNamed() {
        RunRecord slow = run("services.api.work=20ms");

        RunComparison comparison = RunComparison.of(USUAL, slow);

        assertThat(comparison.outcome()).isEqualTo(PairOutcome.WORSE).matches(PairOutcome::fails);
        assertThat(comparison.answer()).startsWith("B is worse");
        assertThat(comparison.json()).contains("services.api.work");
        assertThat(RunComparison.of(slow, USUAL).outcome()).isEqualTo(PairOutcome.BETTER);
        assertThat(RunComparison.of(USUAL, run()).outcome()).isEqualTo(PairOutcome.NO_DIFFERENCE);
    }

    @Test
    void runsAreEqualWithinFivePercentUnlessAnotherMarginIsGiven() {
        RunRecord slower = run("services.api.work=10.7ms");

        assertThat(RunComparison.of(USUAL, slower).outcome()).isEqualTo(PairOutcome.WORSE);
        assertThat(RunComparison.of(USUAL, slower, List.of("sojourn.mean"), 0.1).outcome())
                .isEqualTo(PairOutcome.NO_DIFFERENCE);
    }

    @Test
    void oneTrialIsNoPass() {
        assertThat(RunComparison.of(USUAL, run("measure.trials=1", "seed=99")).outcome())
                .isEqualTo(PairOutcome.NOT_CHECKED)
                .matches(PairOutcome::fails);
    }

    @Test
    void anUnknownMeasureAndAMarginInPercentAreRefused() {
        assertThatThrownBy(() -> RunComparison.of(USUAL, USUAL, List.of("sojourn.maen"), 0.05))
                .isInstanceOf(InputException.class)
                .hasMessageContaining("'sojourn.mean'");
        assertThatThrownBy(() -> RunComparison.of(USUAL, USUAL, List.of(), 5)).isInstanceOf(InputException.class);
    }
}
