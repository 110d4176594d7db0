package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.TrialRecord;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where hedges go, and what the oracle sees. */
class HedgesAndOracleTest {
    static Set<String> policies() {
        return InlineTrials.PROTOCOLS.policies().keySet();
    }

    /**
     * The least of three exponential times of mean 3 ms has a mean of 1 ms. Each attempt has the same work under every
     * policy, so that the means are equal if no copy waits behind another.
     */
    @ParameterizedTest
    @MethodSource("policies")
    void threeCopiesGoToThreeServers(String policy) {
        assertThat(meanOfThreeCopies(policy))
                .isCloseTo(meanOfThreeCopies("nginx-least-conn"), within(1.0))
                .isCloseTo(1e6, within(0.2e6));
    }

    private static double meanOfThreeCopies(String policy) {
        return trial("""
            duration: 20s
            services:
              api:
                traffic: { arrivals: { constant: 10/s } }
                work: { exponential: 3ms }
                servers: { count: 3 }
                balancer: { policy: %s }
                caller: { hedge: { after: 0s, most: 2 } }
            """.formatted(policy)).measures().get("sojourn.mean");
    }

    /** The fast server is the best even with a copy, and one drawn at random in its place would often be slow. */
    @Test
    void aSecondHedgeGoesToTheBestServerWithoutACopy() {
        TrialRecord record = trial("""
            duration: 5s
            services:
              api:
                traffic: { arrivals: { constant: 10/s } }
                work: 3ms
                servers: { groups: [ { count: 1, speed: 10 }, { count: 2 }, { count: 5, speed: 0.1 } ] }
                balancer: { policy: clairvoyant }
                caller: { hedge: { after: 0s, most: 2 } }
            """);
        assertThat(record.loads().subList(0, 3)).allMatch(load -> load.utilisation() > 0);
        assertThat(record.loads().subList(3, 8)).allMatch(load -> load.utilisation() == 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"refresh: 100ms", "age: 100ms", "delay: 50ms, loss: 10%"})
    void theOracleSeesThePresent(String information) {
        String scenario = """
            duration: 2s
            services:
              api:
                traffic: { arrivals: { poisson: 800/s } }
                work: { exponential: 10ms }
                servers: { count: 10 }
                balancer: { policy: %s, information: { %s } }
            """;
        Map<String, Double> present =
                trial(scenario.formatted("clairvoyant", "")).measures();
        assertThat(trial(scenario.formatted("clairvoyant", information)).measures())
                .isEqualTo(present);
        assertThat(trial(scenario.formatted("least-work", information))
                        .measures()
                        .get("sojourn.mean"))
                .isGreaterThan(2 * present.get("sojourn.mean"));
    }
}
