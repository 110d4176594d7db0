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

/** The number of keys that change their server when servers are added or removed. */
class KeysMovedTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    /** 3,000 keys, each of which is requested before and after the fourth server is drained. */
    private static Map<String, Double> measures(String policy, String faults) throws Mistakes {
        String text = """
            scenario: a test
            duration: 10s
            measure: { warmup: 1s }
            services:
              api:
                traffic: { arrivals: { constant: 6000/s }, keys: { uniform: 3000 } }
                work: 1us
                servers: { count: 4, faults: [ FAULTS ] }
                balancer: { policy: POLICY }
            """.replace("FAULTS", faults).replace("POLICY", policy);
        Scenario scenario = new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test", text), List.of())
                .scenario();
        return Trials.run(scenario.trial(PROTOCOLS), 1, 1).record().measures();
    }

    @Test
    void onlyTheKeysOfAServerThatGoesMove() throws Mistakes {
        for (String policy : List.of("rendezvous", "{ ring-hash: { virtualNodes: 2000 } }")) {
            assertThat(measures(policy, "{ at: 5s, drain: s4 }").get("keys.moved"))
                    .as(policy)
                    .isCloseTo(0.25, within(0.04));
            assertThat(measures(policy, "").get("keys.moved")).as(policy).isZero();
        }
    }

    /** Four servers have two points each, and three have three each. */
    @Test
    void moreKeysMoveOnARingOfALeastSize() throws Mistakes {
        assertThat(measures("{ ring-hash: { minimumRingSize: 8 } }", "{ at: 5s, drain: s4 }")
                        .get("keys.moved"))
                .isGreaterThan(0.35);
    }

    @Test
    void keysThatNoPolicyKeepsTogetherAreNotMeasured() throws Mistakes {
        assertThat(measures("random", "")).doesNotContainKey("keys.moved");
    }
}
