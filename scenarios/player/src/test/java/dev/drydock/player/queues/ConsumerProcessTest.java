package dev.drydock.player.queues;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What happens to the process of a consumer is in the ways of its messages, the trace and the timeline. */
class ConsumerProcessTest {
    private static final String POISON = """
            rabbitmq: { type: quorum, delivery-limit: 1 }
            backlog: 2
            poison: { at: [0s], crashFor: 100ms }
            consumers: { count: 1, work: 10ms, faults: [ FAULT ] }
            """;

    private final List<String> trace = new ArrayList<>();

    private Recorded run(String scenario) {
        return Recorded.of(
                scenario,
                new MessageTape(0, Optional.empty()),
                event -> trace.add(event.timeNanos() / 1_000_000 + " " + event.node() + " " + event.what() + " "
                        + event.detail()));
    }

    private static List<String> timeline(Recorded trial) {
        return trial.record().timeline().stream()
                .filter(event -> event.kind() != Kind.REMARK)
                .map(event -> event.timeNanos() / 1_000_000 + " " + event.node() + " " + event.kind())
                .toList();
    }

    @Test
    void theCrashBeforeACommitExplainsTheDuplicate() {
        Recorded trial = run(Recorded.scenario("20s", """
                kafka: { partitions: 1, sessionTimeout: 10s, autoCommitInterval: 1h }
                backlog: 1
                consumers:
                  count: 1
                  work: 10ms
                  faults: [ { at: 100ms, for: 100ms, pause: s1 }, { at: 1s, for: 1s, crash: s1 } ]
                """));

        assertThat(trial.way(1))
                .contains("""
                10 s1 finishes it after 10 ms.
                100 Meanwhile, s1 freezes.
                200 Meanwhile, s1 resumes.
                1000 Meanwhile, s1 crashes.
                2000 Meanwhile, s1 starts again.
                2000 Meanwhile, a rebalance begins, because s1 joined.
                """, "the session of s1 expired (that of its previous process).", "This is a duplicate");
        assertThat(trace)
                .containsSubsequence(
                        "100 s1 PAUSE its process freezes",
                        "200 s1 RESUME its process resumes",
                        "1000 s1 CRASH its process crashes",
                        "2000 s1 START its process starts again");
    }

    @Test
    void aContainerThatIsReplacedDoesNotCrash() {
        run("""
                scenario: a test
                duration: 20s
                machines: { count: 1, cpu: 4, memory: 8GiB }
                nodes:
                  orchestrator: swarm
                  containers: { worker: { replicas: 1, cpu: 1, memory: 256MiB } }
                  changes: [ { at: 8s, update: worker, with: { image: { name: next } } } ]
                queues:
                  orders: { rabbitmq: {}, publish: { constant: 2/s }, consumers: { containers: worker, work: 10ms } }
                """);

        assertThat(String.join("\n", trace))
                .containsSubsequence("s1 REMARK its process is asked to stop", "s1 HALT", "s2 START")
                .doesNotContain("CRASH");
    }

    @Test
    void poisonTakesItsServerDown() {
        Recorded trial = Recorded.of("1s", POISON.replace("FAULT", ""));

        assertThat(timeline(trial))
                .containsExactly("11 s1 CRASHED", "111 s1 STARTED", "122 s1 CRASHED", "222 s1 STARTED");
        assertThat(trial.desk().overview())
                .contains("\"from\":11000000,\"until\":111000000,\"server\":0,\"text\":\"down\"");
        assertThat(trial.way(1)).contains("11 It crashes s1.\n").doesNotContain("poison message");
        assertThat(trial.way(2)).contains("11 Meanwhile, poison message 1 crashes s1.\n");
    }

    @Test
    void aServerIsDownUntilBothThePoisonAndAFaultAreOver() {
        assertThat(timeline(Recorded.of("1s", POISON.replace("FAULT", "{ at: 50ms, for: 100ms, crash: s1 }"))))
                .startsWith("11 s1 CRASHED", "50 s1 CRASHED", "150 s1 STARTED");
        assertThat(timeline(Recorded.of("1s", POISON.replace("FAULT", "{ at: 50ms, for: 10ms, crash: s1 }"))))
                .containsSubsequence("60 s1 STARTED", "60 s1 CRASHED", "111 s1 STARTED");
    }

    @Test
    void aCrashLoopInASecondQueueHasItsPrefixAndALimit() {
        Recorded trial = run(Recorded.scenario("20s", "rabbitmq: {}\nbacklog: 1\nconsumers: { count: 1 }") + """
                  mail:
                    rabbitmq: {}
                    backlog: 1
                    poison: { at: [0s], crashFor: 1ms }
                    consumers: { count: 1, work: 1ms }
                """);

        assertThat(timeline(trial)).hasSize(2_000).allMatch(event -> event.contains(" mail.s1 "));
        assertThat(timeline(trial).getLast()).endsWith("STARTED");
    }

    @Test
    void aLostAcknowledgementIsNamed() {
        Recorded trial = run(Recorded.scenario("1s", """
                kafka: { partitions: 1, backOff: 100ms }
                backlog: 1
                consumers: { count: 1, work: 10ms, faults: [ { at: 5ms, for: 10ms, leak: s1 } ] }
                """));

        assertThat(trial.way(1))
                .contains(
                        "10 s1 finishes it after 10 ms. But its acknowledgement is lost, so the attempt counts as failed.")
                .containsOnlyOnce("acknowledgement");
        assertThat(trace)
                .contains("10 s1 APPLY message 1: done 10.000 ms after publishing, but its acknowledgement is lost");
    }
}
