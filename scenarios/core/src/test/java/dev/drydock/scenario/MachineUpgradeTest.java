package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Completeness;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios that upgrade machines in turn. */
class MachineUpgradeTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static TrialRecord run(String orchestrator, String web, String upgrade) throws Mistakes {
        String text = """
            scenario: a test
            duration: 10m
            machines: { count: 3, cpu: 4 }
            nodes:
              orchestrator: %s
              containers: { web: { replicas: 3, start: 500ms, ready: 500ms, stop: 200ms%s } }
              changes: [ { at: 30s, upgrade: %s } ]
            """.formatted(orchestrator, web, upgrade);
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test", text), List.of())
                .scenario();
        return Trials.run(scenario.trial(PROTOCOLS), 1, 1).record();
    }

    private static double seconds(TrialRecord record, String measure) {
        return record.measures().get(measure) / 1e9;
    }

    private static Verdict complete(TrialRecord record) {
        return record.verdicts().stream()
                .filter(verdict -> verdict.name().equals(Completeness.NAME))
                .findFirst()
                .orElseThrow();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kubernetes", "swarm"})
    void machinesAreUpgradedOneAfterTheOther(String orchestrator) throws Mistakes {
        TrialRecord record = run(orchestrator, "", "all, takes: 60s");
        assertThat(complete(record).status()).isEqualTo(Verdict.Status.HELD);
        assertThat(seconds(record, Measures.UPGRADE)).isBetween(3 * 60.0, 3 * 60.0 + 60);
        assertThat(record.measures().get("web." + Measures.SERVING_LEAST)).isLessThan(1);
    }

    @Test
    void severalAtOnceAreFaster() throws Mistakes {
        TrialRecord record = run("kubernetes", "", "all, takes: 60s, atOnce: 2");
        assertThat(seconds(record, Measures.UPGRADE)).isBetween(2 * 60.0, 2 * 60.0 + 40);
        assertThat(seconds(run("kubernetes", "", "m2, takes: 60s"), Measures.UPGRADE))
                .isBetween(60.0, 80.0);
    }

    @Test
    void aBudgetThatAllowsNothingIsNamed() throws Mistakes {
        TrialRecord record = run("kubernetes", ", budget: { minAvailable: 3 }", "all");
        assertThat(complete(record).status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(complete(record).detail())
                .contains(
                        "upgrade 3 machines at 30 s did not finish during the trial: none is done, m1 is being drained",
                        "the disruption budget of web needs 3 healthy pods and has 3; try: kubectl get pdb,pods");
        assertThat(seconds(record, Measures.UPGRADE_HELD)).isBetween(560.0, 571.0);
    }

    @Test
    void whatIsWrongIsSaid() {
        assertThatThrownBy(() -> run("kubernetes", "", "m7")).hasMessageContaining("there is no machine 'm7'");
        assertThatThrownBy(() -> run("compose", "", "all")).hasMessageContaining("choose another orchestrator");
        assertThatThrownBy(() -> run("kubernetes", "", "all, atOnce: 0")).hasMessageContaining("atOnce");
    }
}
