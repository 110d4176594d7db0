package dev.drydock.scenario.theory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The closed formulas of queues: when they apply, and that the simulation agrees. Messages come at 12/s and take 100 ms. */
class BrokerTheoryTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();

    private static TrialSpec queue(String keys, int consumers) {
        String text = "scenario: a test\nduration: 4h\nqueues: { q: { " + keys
                + ", publish: { poisson: 12/s }, consumers: { count: " + consumers
                + ", work: { exponential: 100ms } } } }";
        return new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test.yaml", text), List.of())
                .scenario()
                .trial(PROTOCOLS);
    }

    private static Optional<KnownQueue> theory(TrialSpec spec) {
        return KnownQueue.of(spec.services().orElseThrow());
    }

    /** The first two rows are oracle 18. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(
            delimiter = '|',
            value = {
                "rabbitmq: { prefetch: 1 }   | 2 | M/M/2  | sojourn.mean | 156.3e6",
                "rabbitmq: {}                | 2 | E2/M/1 | sojourn.mean | 198.3e6",
                "rabbitmq: { prefetch: 10 }  | 2 | E2/M/1 | sojourn.mean | 198.3e6",
                "rabbitmq: { prefetch: 1 }   | 3 | M/M/3  | sojourn.mean | 107.8e6",
                "kafka: { partitions: 2 }    | 2 | M/M/1  | sojourn.mean | 250e6",
                "kafka: { partitions: 12 }   | 3 | M/M/1  | sojourn.mean | 166.7e6",
                "rabbitmq: { prefetch: 1, max-length: 5 } | 1 | M/M/1/6 | errors | 0.231",
                "rabbitmq: { prefetch: 1, max-length: 5, overflow: reject-publish } | 1 | M/M/1/6 | errors | 0.231"
            })
    void formulaAndSimulationAgree(String broker, int consumers, String model, String measure, double exact) {
        TrialSpec spec = queue(broker, consumers);
        KnownQueue known = theory(spec).orElseThrow();

        assertThat(known.model().name()).isEqualTo(model);
        assertThat(known.value(measure).orElseThrow()).isCloseTo(exact, withinPercentage(0.1));
        assertThat(Trials.run(spec, 1, 1).record().measures().get(measure)).isCloseTo(exact, withinPercentage(3));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rabbitmq: { prefetch: 2 }",
                "rabbitmq: { prefetch: 1, message-ttl: 1s }",
                "rabbitmq: { prefetch: 1 }, latency: 1ms",
                "rabbitmq: { prefetch: 1 }, backlog: 10",
                "rabbitmq: { prefetch: 1 }, poison: { share: 1% }",
                "rabbitmq: { prefetch: 1 }, outages: [ { at: 1s, for: 1s } ]",
                "rabbitmq: { single-active-consumer: true }",
                "kafka: { partitions: 3 }",
                "kafka: { partitions: 2, ignoreKeys: true }",
                "kafka: { partitions: 2, maxPollInterval: 1s }",
                "kafka: { partitions: 2 }, keys: { uniform: 5 }"
            })
    void thereIsNoFormulaFor(String keys) {
        assertThat(theory(queue(keys, 2))).isEmpty();
    }

    @Test
    void formulasLeaveOutWhatTheOrderChanges() {
        assertThat(theory(queue("rabbitmq: { prefetch: 1, max-length: 5 }", 1))
                        .orElseThrow()
                        .value("sojourn.mean"))
                .isEmpty();
        assertThat(theory(queue("kafka: { partitions: 4 }", 2)).orElseThrow().value("sojourn.p99"))
                .isEmpty();
    }
}
