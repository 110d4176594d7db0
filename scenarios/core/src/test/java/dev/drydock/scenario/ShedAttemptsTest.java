package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Attempts that a server rejects when they reach the front of its queue. */
class ShedAttemptsTest {
    private static final double WORK_NANOS = 100e6;

    /** Without a network or a backoff, a request is in the queue whenever it is not being served. */
    @ParameterizedTest
    @ValueSource(strings = {"deadline: 150ms", "codel: {}", "controlledDelay: {}"})
    void theirTimeInTheQueueIsPartOfTheWaitOfARequestThatSucceedsLater(String rule) {
        Map<String, Double> measures = trial("""
                duration: 5s
                services:
                  api:
                    traffic: { arrivals: { poisson: 15/s } }
                    work: 100ms
                    servers: { count: 1, admission: { %s } }
                    balancer: { policy: random }
                    caller: { timeout: 1s, retries: { most: 2 } }
                """.formatted(rule)).measures();

        assertThat(measures.get("extraAttempts")).isPositive();
        assertThat(measures.get("wait.mean")).isCloseTo(measures.get("sojourn.mean") - WORK_NANOS, within(1.0));
    }
}
