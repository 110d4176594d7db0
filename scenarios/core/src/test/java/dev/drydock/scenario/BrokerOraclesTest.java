package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenario files give what was measured of RabbitMQ, or what theory says. The tests beside the real brokers are in scenarios/brokers. */
class BrokerOraclesTest {
    private static Map<String, Double> measures(String duration, String queue) {
        return InlineTrials.trial(
                        "duration: " + duration + "\nmeasure: { warmup: 0s }\nqueues: { orders: { " + queue + " } }")
                .measures();
    }

    /** Measured, with the time that the clients need: 5.2 s, 10.6 s, 3.5 s, 1.7 s and 1.6 s. */
    @ParameterizedTest
    @CsvSource({"0, false, 5", "0, true, 10", "50, false, 2.95", "10, true, 1.35", "1, true, 0.95"})
    void aSlowConsumerDelaysWhatItPrefetches(int prefetch, boolean fullFirst, double seconds) {
        String messages =
                fullFirst ? "backlog: 200" : "publish: { trace: { times: " + Collections.nCopies(200, "1s") + " } }";
        assertThat(measures(
                                        "20s",
                                        messages + ", rabbitmq: { prefetch: " + prefetch
                                                + " }, consumers: { groups: [ { count: 1, speed: 0.1 }, { count: 1 } ], work: 5ms }")
                                .get("age.max")
                        / 1e9)
                .isCloseTo(seconds, within(0.06));
    }

    /** Erlang's C for a shared queue, and every second arrival for a queue of each consumer. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"12, 100, 2, 1, 156.3", "12, 100, 2, 0, 198.3", "100, 20, 4, 1, 21.74"})
    void theMeanTimeInTheSystemIsThatOfTheory(int rate, int work, int consumers, int prefetch, double millis) {
        String queue =
                "rabbitmq: { prefetch: %d }, publish: { poisson: %d/s }, consumers: { count: %d, work: { exponential: %dms } }"
                        .formatted(prefetch, rate, consumers, work);
        assertThat(measures(200_000 / rate + "s", queue).get("sojourn.mean") / 1e6)
                .isCloseTo(millis, withinPercentage(3));
    }

    @ParameterizedTest
    @CsvSource({
        "'message-ttl: 3s', 3",
        "'message-ttl: 3s, expiration: 500ms', 0.5",
        "'message-ttl: 2s, expiration: 1m', 2"
    })
    void theShorterTimeToLiveCounts(String settings, double seconds) {
        Map<String, Double> measures = measures("10s", "backlog: 5, rabbitmq: { " + settings + " }");
        assertThat(measures.get("deadLetters")).isEqualTo(5);
        assertThat(measures.get("age.max") / 1e9).isEqualTo(seconds);
    }
}
