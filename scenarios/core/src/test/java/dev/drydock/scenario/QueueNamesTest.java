package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.PROTOCOLS;
import static dev.drydock.scenario.InlineTrials.text;
import static dev.drydock.scenario.InlineTrials.trial;
import static dev.drydock.scenario.InlineTrials.variants;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.record.Measures;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.KeyPath;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The usual names of topics and queues work wherever a name goes. */
class QueueNamesTest {
    private static String beside(String name) {
        return """
                duration: 1s
                queues:
                  orders: { kafka: {}, publish: { poisson: 20/s }, consumers: { count: 1 } }
                  "%s": { kafka: {}, publish: { poisson: 20/s }, consumers: { count: 1 } }
                """.formatted(name);
    }

    private static List<ServiceSpec> set(String name, String setting) {
        return new ScenarioLoader(PROTOCOLS)
                .load(text(beside(name)), List.of(Setting.parse(setting)))
                .variants()
                .getFirst()
                .scenario()
                .services();
    }

    private static List<Integer> consumers(List<ServiceSpec> queues) {
        return queues.stream().map(queue -> queue.servers().servers().size()).toList();
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(
            strings = {
                "order_events",
                "orders.v1",
                "Orders",
                "orders.DLT",
                "orders-retry-5000",
                "orders.retry",
                "orders.wait",
                "orders.lag",
                "orders.sojourn",
                "_schemas",
                "2024.orders",
                "shop.orders.created.v2",
                "kafka.consumers"
            })
    void aNameWorksInMeasuresExpectationsSweepsAndSettings(String name) {
        List<Variant> swept = variants(beside(name) + """
                expect: [ "p99(%1$s.sojourn) < 1s", "%1$s.lag.max < 100" ]
                answer: [ "%1$s.lost" ]
                sweep: { "queues.%1$s.consumers.count": [2, 3] }
                """.formatted(name));

        assertThat(trial(beside(name)).measures()).containsKeys(name + ".lag.max", name + ".sojourn.p99");
        assertThat(Measures.serviceOf(name + ".lag.max")).contains(name);
        assertThat(consumers(swept.getLast().scenario().services())).containsExactly(1, 3);
        assertThat(consumers(set(name, "queues." + name + ".consumers.count=4")))
                .containsExactly(1, 4);
        assertThat(consumers(set(name, name + ".consumers.count=4"))).containsExactly(1, 4);
        assertThat(consumers(set(name, "queues.orders.consumers.count=4"))).containsExactly(4, 1);
    }

    @Test
    void aKeyOfOneQueueIsToldFromTheNameOfAnother() {
        assertThat(set("orders.retry", "queues.orders.retry.via=[orders.retry]")
                        .getFirst()
                        .deadLetterTargets())
                .containsExactly("orders.retry");
        assertThat(set("orders.retry", "queues.orders.retry.delay=1s")
                        .getLast()
                        .routing()
                        .delayNanos())
                .hasValue(1_000_000_000L);
        assertThatThrownBy(() -> set("orders.v1", "queues.orders.v1.consumerz.count=2"))
                .hasMessageContaining("did you mean 'consumers'");
    }

    @Test
    void pathsKnowEveryKeyOfAQueue() {
        assertThatThrownBy(() -> variants("queues: { q: { zzzzzzzzzz: 1 } }"))
                .hasMessageFindingMatch("(?m)valid keys are " + String.join("(, | or )", KeyPath.OF_QUEUES) + "$");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        orders.lag.max | is a measure of orders: rename the queue, such as to orders-lag-max
        orders.errors | orders.errors is a measure of orders
        from.europe   | must not look like a measure
        orders..v1    | with single dots between them
        orders/v1     | such as order_events or orders.v1, not 'orders/v1'
        """)
    void aNameThatCouldBeMisreadIsRefused(String name, String message) {
        assertThatThrownBy(() -> variants(beside(name)))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        jobs.lost: { kafka: {} }                                         | :5:3: queues.jobs.lost: the name of the queue
        mail: { kafka: {}, retry: { via: [job] }, consumers: {} }        | :5:36: queues.mail.retry.via: mail sends its retries to 'job'
        mail: { retry: { parkIn: x, via: [jobs] }, kafka: {} }           | :5:28: queues.mail.retry.parkIn: mail parks messages in 'x'
        mail: { kafka: {}, consumers: { calls: [ { service: db } ] } }   | :5:42: queues.mail.consumers.calls: mail calls the service 'db'
        mail: { rabbitmq: { dead-letter-exchange: x } }                  | :5:3: queues.mail: mail sends dead letters to 'x'
        mail: { rabbitmq: {}, delay: 1s }                                | :5:32: queues.mail.delay: only a topic
        """)
    void aQueueThatDoesNotFitTheOthersIsPointedAt(String queue, String error) {
        assertThatThrownBy(() -> variants("""
                        duration: 1s
                        queues:
                          jobs: { kafka: {}, publish: { poisson: 20/s }, consumers: { count: 1 } }
                          %s
                        """.formatted(queue)))
                .isInstanceOf(Mistakes.class)
                .hasMessageContaining(error);
    }

    @Test
    void aServiceMayHaveUnderscoresButNoDots() {
        String scenario = """
                duration: 1s
                services:
                  api: { traffic: { arrivals: { poisson: 20/s } }, balancer: { policy: random }, calls: [ { service: NAME } ] }
                  NAME: { balancer: { policy: random } }
                """;

        assertThat(trial(scenario.replace("NAME", "order_db")).measures()).containsKey("order_db.errors");
        assertThatThrownBy(() -> variants(scenario.replace("NAME", "order.db"))).hasMessageContaining("order_service");
    }
}
