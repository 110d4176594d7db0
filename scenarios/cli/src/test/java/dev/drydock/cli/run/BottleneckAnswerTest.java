package dev.drydock.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.answer.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The answer names the tier that cannot keep up. */
class BottleneckAnswerTest {
    private static final String TIERS = """
            duration: 2s
            services:
              web: { traffic: { arrivals: { poisson: 51/s } }, work: 1ms, balancer: { policy: random }, calls: [ { service: store } ] }
              store: { work: 20ms, balancer: { policy: random } }
            """;

    private static final String BACKLOG = """
            duration: 2s
            answer: catchUp
            queues: { jobs: { kafka: { partitions: 4 }, backlog: 1000, publish: { poisson: 60/s }, consumers: { work: 20ms } } }
            """;

    @TempDir
    Path folder;

    private Answered run(String scenario) {
        return Answered.by(folder, "run", scenario, "--trials", 2);
    }

    @Test
    void itHasTheArithmeticAlsoForAStoredRun() {
        Answered run = run(TIERS);

        assertThat(run.answer()).contains("Overloaded: `store` receives 51/s from web but can handle only 50/s. ");
        assertThat(Answer.of(run.run(), Optional.empty())).contains(run.answer());
    }

    @Test
    @Tag("simulation")
    void aQueueWhoseDatabaseIsDownIsNoBottleneck() {
        for (String broker : List.of("kafka: { backOff: 1s }", "rabbitmq: { prefetch: 1 }")) {
            Answered run = run("""
                    duration: 20s
                    services:
                      db: { work: 1ms, balancer: { policy: random }, servers: { faults: [ { at: 5s, crash: all } ] } }
                    queues:
                      jobs: { %s, publish: { poisson: 20/s }, consumers: { work: 20ms, calls: [ { service: db } ] } }
                    """.formatted(broker));

            assertThat(run.answer()).contains("db was down", "never reached a steady state");
            assertThat(run.text()).containsPattern("(?m)^db .*← down").doesNotContain("← bottleneck", "← busiest");
        }
    }

    @Test
    @Tag("simulation")
    void aFailedExpectationIsFollowedByTheCause() {
        assertThat(run(TIERS + "expect: [ p99(sojourn) < 1ms ]").answer())
                .contains("(expected: less than 1 ms)")
                .contains("`store` receives 51/s from web but can handle only 50/s");
    }

    @Test
    void aSweepNamesTheVariantThatComesClosest() {
        assertThat(run(TIERS + "sweep: { services.store.work: [10ms, 25ms, 50ms] }")
                        .text())
                .contains("With `work: 25ms`, `store` receives 51/s from web but can handle only 40/s.");
    }

    @Test
    @Tag("simulation")
    void consumersThatNeverCatchUpAreToldFromThoseThatNeedLonger() {
        assertThat(run(BACKLOG).answer()).contains("consumers never catch up at this rate");
        assertThat(run(BACKLOG + "sweep: { queues.jobs.consumers.count: [1, 4] }")
                        .answer())
                .containsIgnoringCase("with `count: 1`, the consumers never catch up at this rate")
                .containsIgnoringCase("with `count: 4`, the consumers were still behind at the end");
    }

    /** 300 messages take 7.5 s with two consumers, and 3.3 s with three. */
    @Test
    @Tag("simulation")
    void aSearchSaysWhichDurationItNeedsAndThenFindsTheBoundary() {
        String scenario = """
                duration: 2s
                measure: { trials: 3 }
                queues: { jobs: { rabbitmq: { prefetch: 1 }, backlog: 300, publish: { constant: 60/s }, consumers: { work: 20ms } } }
                """;
        List<String> find = List.of("--find", "catchUp < 5s", "--over", "queues.jobs.consumers.count=1..8");

        assertThat(Answered.by(folder, "run", scenario, find.toArray()).text().replace('\n', ' '))
                .contains(
                        "has no clear boundary",
                        "With `count: 1`, the consumers never catch up at this rate.",
                        "too short to tell: add `--set duration=10s`.");
        assertThat(Answered.by(folder, "run", scenario.replace("2s", "10s"), find.toArray())
                        .answer())
                .contains("holds at `queues.jobs.consumers.count` = 3 and above");
    }

    @Test
    void anExpectationSaysWhichDurationItNeeds() {
        assertThat(run("""
                        duration: 2s
                        expect: [ catchUp < 5s ]
                        queues: { jobs: { rabbitmq: { prefetch: 1 }, backlog: 300, publish: { constant: 60/s }, consumers: { count: 3, work: 20ms } } }
                        """).answer())
                .endsWith("Not checked: `catchUp < 5s`. The trials are too short to tell: add `--set duration=10s`.");
    }

    @Test
    void aGroupBesideServicesIsNamed() {
        assertThat(run("""
                duration: 2s
                network: { latency: 1ms }
                nodes: { cpu: { perRequest: 10ms }, group: { protocol: raft, count: 3, leader: n1 } }
                workload: { arrivals: { poisson: 110/s }, operations: { write: 100% } }
                services: { web: { traffic: { arrivals: { poisson: 10/s } }, balancer: { policy: random } } }
                """).answer()).contains("The backlog of the group kept growing.");
    }
}
