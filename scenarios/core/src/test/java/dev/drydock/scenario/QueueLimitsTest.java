package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the limits of a queue and its dead letters say about it, and what they do not. */
class QueueLimitsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            max-length: 100000                         | poison: { at: [9s] }              | deadLetters | 1
            message-ttl: 1h                            | poison: { at: [9s] }              | deadLetters | 1
            max-length: 100000                         | outages: [ { at: 9s, for: 50ms } ] | refused     | 1
            max-length: 1200                           | backlog: 0                        | deadLetters | 0
            max-length: 1200, overflow: reject-publish | backlog: 0                        | refused     | 0
            message-ttl: 8s                            | backlog: 0                        | deadLetters | 0
            """)
    void otherDeadLettersAndRefusalsDoNotHideAnOverload(String limit, String more, String count, double overloaded) {
        TrialRecord trial = trial("""
                duration: 30s
                queues:
                  orders:
                    rabbitmq: { prefetch: 1, requeue: false, %s }
                    publish: { constant: 150/s }
                    consumers: { count: 1, work: 10ms }
                    %s
                """.formatted(limit, more));

        assertThat(trial.measures().get(count)).isPositive();
        assertThat(trial.measures()).containsEntry("overloaded", overloaded);
    }

    @ParameterizedTest
    @CsvSource({"'', true", "'{ at: 0s, crash: all }', false"})
    void anEmptyQueueOfDeadLettersIsAResultOnlyIfItsSourceHadMessages(String fault, boolean measured) {
        TrialRecord trial = trial("""
                duration: 2s
                services:
                  api:
                    traffic: { arrivals: { constant: 10/s } }
                    servers: { count: 1, faults: [ %s ] }
                    balancer: { policy: random }
                    calls: [ { service: orders } ]
                queues:
                  orders: { rabbitmq: { dead-letter-exchange: failed }, consumers: { count: 1, work: 1ms } }
                  failed: { rabbitmq: {} }
                """.formatted(fault));

        assertThat(trial.measures().containsKey("failed.length.max")).isEqualTo(measured);
    }
}
