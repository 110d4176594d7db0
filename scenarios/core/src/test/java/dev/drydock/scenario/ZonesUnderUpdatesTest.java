package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rolling updates replace every server: balancers must not count the old ones. */
class ZonesUnderUpdatesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static final String SCENARIO = """
        scenario: Updates in two zones
        duration: 60s
        machines: { groups: [ { count: 2, cpu: 4, zone: a }, { count: 2, cpu: 4, zone: b } ] }
        nodes:
          orchestrator: kubernetes
          containers:
            web: { replicas: 8, cpu: 0.5, start: 200ms, ready: 200ms, stop: 200ms, spread: [ zone ] }
          changes:
            - { at: 5s, update: web, with: { image: { name: b } } }
            - { at: 15s, update: web, with: { image: { name: c } } }
            - { at: 25s, update: web, with: { image: { name: d } } }
        services:
          api:
            traffic: { arrivals: { constant: 50/s } }
            work: 1ms
            servers: { containers: web }
            balancer: { policy: { zone-aware: OPTIONS }, count: 2, health: { outliers: {} } }
        measure: { warmup: 40s }
        """;

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(strings = {"{ failOnPanic: true }", "{ failOnPanic: true, panicThreshold: 0.9 }"})
    void replacedServersAreNoReasonToPanic(String options) throws Mistakes {
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test", SCENARIO.replace("OPTIONS", options)), List.of())
                .scenario();
        TrialRecord record = Trials.run(scenario.trial(PROTOCOLS), 1, 1).record();

        assertThat(record.measures()).containsEntry("errors", 0.0).containsEntry("panic", 0.0);
    }
}
