package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Measures;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A replica whose machine is cut off keeps running, but no caller reaches it. */
class CutOffReplicasTest {
    @Test
    void doNotServeEvenIfTheOrchestratorNeverNotices() throws Mistakes {
        String text = """
            scenario: a test
            duration: 60s
            machines: { count: 3, cpu: 4, faults: [ { at: 20s, cut: m2, for: 10s } ] }
            nodes:
              orchestrator: kubernetes
              containers: { web: { replicas: 3, start: 500ms, ready: 500ms } }
            """;
        Protocols protocols = Protocols.builtIn();
        Scenario scenario = new ScenarioLoader(protocols)
                .load(new ScenarioText("test", text), List.of())
                .scenario();

        Map<String, Double> measures =
                Trials.run(scenario.trial(protocols), 1, 1).record().measures();

        assertThat(measures.get("web." + Measures.SERVING_LEAST)).isCloseTo(2 / 3.0, within(1e-9));
        assertThat(measures.get("web." + Measures.DEGRADED_LONGEST)).isEqualTo(10e9);
    }
}
