package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The latency between zones, and the measures of it. */
class CrossingZonesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static Map<String, Double> measures(String servers, String balancer) throws Mistakes {
        String text = """
            scenario: a test
            duration: 10s
            services:
              api:
                traffic: { arrivals: { constant: 100/s } }
                work: 1ms
                servers: { groups: [ SERVERS ] }
                balancer: { BALANCER }
            """.replace("SERVERS", servers).replace("BALANCER", balancer);
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test", text), List.of())
                .scenario();
        return Trials.run(scenario.trial(PROTOCOLS), 1, 1).record().measures();
    }

    /** Every other request goes to zone b and back, 3 ms each way instead of the latency within a zone. */
    @ParameterizedTest
    @CsvSource({"'latency: 1ms,', 2, 5", "'', 3, 4"})
    void crossingTakesTimeThereAndBack(String latency, double added, double mean) throws Mistakes {
        Map<String, Double> measures =
                measures("{ zone: a }, { zone: b }", "policy: round-robin, zones: a, betweenZones: 3ms, " + latency);

        assertThat(measures.get("zones.crossed")).isCloseTo(0.5, within(0.001));
        assertThat(measures.get("zones.latency")).isCloseTo(added * 1e6, within(0.01e6));
        assertThat(measures.get("sojourn.mean")).isCloseTo(mean * 1e6, within(0.01e6));
        assertThat(measures.get("sojourn.max")).isCloseTo(7e6, within(0.01e6));
    }

    /** One balancer for each named zone; otherwise one after the other in the zones of the servers. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "zones: [a, b] | 0",
                "count: 2 | 0",
                "zones: [b, a], count: 2 | 0",
                "zones: [c, d] | 1",
                "zones: [a, c], assign: round-robin | 0.5",
            })
    void balancersAreWhereTheyArePlaced(String placement, double crossed) throws Mistakes {
        Map<String, Double> measures = measures(
                "{ count: 3, zone: a }, { count: 3, zone: b }", "policy: zone-aware, betweenZones: 1ms, " + placement);

        assertThat(measures.get("zones.crossed")).isCloseTo(crossed, within(0.001));
        assertThat(measures.get("zones.latency")).isCloseTo(crossed * 2e6, within(0.01e6));
    }

    @Test
    void withoutZonesThereIsNothingToMeasure() throws Mistakes {
        assertThat(measures("{ count: 3 }, { count: 3, speed: 2 }", "policy: random, count: 2"))
                .doesNotContainKeys("zones.crossed", "zones.latency");
        assertThat(measures("{ zone: a }, { zone: b }", "policy: random"))
                .containsKey("zones.crossed")
                .doesNotContainKey("zones.latency");
    }
}
