package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Verdict;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A queue behind a service that handled nothing got no message, which says nothing good about it. */
class UnusedQueueTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"rabbitmq", "kafka"})
    void theHeadlineNamesTheLossesAndClaimsNothingOfTheQueue(String broker) {
        Answered answered = Answered.by(
                folder,
                "run",
                Answered.service(
                                "20/s",
                                "work: 1ms, servers: { count: 1, faults: [ { at: 0s, crash: all } ] },"
                                        + " balancer: { policy: random }, calls: [ { service: orders } ]")
                        + """
                        queues: { orders: { %s: {}, consumers: { count: 1, work: 1ms } } }
                        duration: 5s
                        measure: { trials: 2 }
                        answer: [ orders.deadLetters, orders.length.max ]
                        expect: [ orders.deadLetters = 0, orders.lost = 0 ]
                        """.formatted(broker));

        assertThat(answered.answer())
                .contains("100 % of requests failed", "`orders.deadLetters = 0` and `orders.lost = 0`")
                .doesNotContain("no message became a dead letter", "was 0");
        assertThat(answered.status()).isEqualTo(1);
        assertThat(answered.expectations())
                .hasSize(2)
                .allMatch(each -> each.startsWith(Verdict.Status.UNDECIDED.toString()));
    }
}
