package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answer counts a message once, however many queues it passes. */
class FollowedMessagesTest {
    @TempDir
    private Path folder;

    private Answered run(String scenario) {
        return Answered.by(folder, "run", "duration: 10s\nmeasure: { trials: 2, warmup: 0s }\n" + scenario);
    }

    @Test
    void aDelayQueueIsAnsweredByItsDelay() {
        Answered run = run("""
                queues:
                  later: { rabbitmq: { message-ttl: 2s, dead-letter-exchange: mail }, publish: { poisson: 20/s }, poison: { share: 0.0001% } }
                  mail: { rabbitmq: { requeue: false }, consumers: { work: 1ms } }
                """);

        assertThat(run.answer()).contains("2.00 s", "waiting out a delay").doesNotContain("failed", "dead letters");
        assertThat(run.text()).doesNotContain("has no effect");
    }

    @Test
    void theLossesOfARetryTopicAreThoseOfItsMainTopic() {
        Answered run = run("""
                queues:
                  orders.v1:
                    kafka: {}
                    retry: { via: [orders.v1.retry] }
                    publish: { constant: 50/s }
                    poison: { at: [1s] }
                    consumers: { work: 1ms }
                  orders.v1.retry: { kafka: {}, delay: 3s, consumers: { work: 1ms } }
                expect: [ lost < 1%, orders.v1.retry.lost = 100% ]
                """);

        assertThat(run.status()).as(run.text()).isZero();
        assertThat(run.text())
                .contains("orders.v1: messages dropped due to")
                .doesNotContain("orders.v1.retry: dead letters", "orders.v1.retry: messages dropped");
    }
}
