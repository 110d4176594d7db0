package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answer names the setting of a container that is really at fault. */
class ContainerAnswersTest {
    private static final String API =
            "services: { api: { traffic: { arrivals: { constant: %d/s } }, work: 100ms, servers: { containers: web }, caller: { timeout: 2s } } }\n";

    private static RunRecord run(
            String duration, String machines, String orchestrator, String containers, String rest) {
        return ScenarioRun.of(InlineTrials.text("""
                        duration: %s
                        machines: { %s }
                        nodes: { orchestrator: %s, containers: { %s } }
                        measure: { trials: 1 }
                        %s""".formatted(duration, machines, orchestrator, containers, rest)))
                .run();
    }

    /** Returns the answer, followed by the findings under Why. */
    private static String answer(RunRecord run) {
        Answer answer = Answer.to(run, Optional.empty());
        return answer.text() + " " + String.join(" ", answer.rest());
    }

    private static String scaled(String duration, String web, String rest) {
        return answer(run(duration, "count: 4, cpu: 4", "kubernetes", "web: { " + web + " }", rest));
    }

    @Test
    void aQuestionAboutReplicasAndLatencyGetsBothCauses() {
        assertThat(scaled("2m", "replicas: 2, cpu: 0.2, cpuLimit: 0.2, autoscale: { min: 2, max: 20, cpu: 80% }", """
                        services: { api: { traffic: { arrivals: { poisson: 45/s } }, work: 10ms, servers: { containers: web, cores: 4 } } }
                        answer: [web.replicas, sojourn.p99]
                        """))
                .contains("autoscale.cpu", "cpuLimit: 0.2");
    }

    @Test
    void anAutoscalerNeedsARequest() {
        assertThat(scaled("1m", "autoscale: { max: 5, cpu: 60% }", API.formatted(15)))
                .contains("`web` has no CPU request, so its autoscaler cannot act (`cpu`)");
    }

    @ParameterizedTest
    @CsvSource({"rabbitmq: {}, queueLength", "kafka: { partitions: 6 }, lagThreshold"})
    void consumersThatWaitNeedAnotherMetric(String broker, String key) {
        assertThat(scaled(
                        "2m", "replicas: 3, cpu: 0.5, autoscale: { min: 3, max: 6, cpu: 60% }", """
                        services: { db: { work: 480ms, servers: { cores: 9 }, balancer: { policy: random } } }
                        queues: { jobs: { %s, publish: { constant: 15/s }, consumers: { containers: web, work: 20ms, calls: [ { service: db } ] } } }
                        """.formatted(broker)))
                .containsPattern("the autoscaler saw CPU use stay at [78] %")
                .contains("autoscale." + key);
    }

    @Test
    void aLimitThatSlowsTheAutoscalerForAWhileExplainsTheLossesOfThatWhile() {
        assertThat(scaled("10m", "cpu: 0.2, cpuLimit: 0.2, autoscale: { max: 20, cpu: 60% }", API.formatted(8)))
                .contains("hiding demand from the autoscaler");
    }

    @Test
    void aMaximumExplainsTheReplicasButNotLossesOfIdleServers() {
        String web = "cpu: 0.01, autoscale: { max: 2, cpu: 60% }";

        assertThat(scaled("3m", web, API.formatted(2) + "answer: [web.replicas]"))
                .contains("above its target", "autoscale.max: 2");
        assertThat(scaled("3m", web, API.formatted(2).replace("2s", "50ms")))
                .contains("caller.timeout: 50ms")
                .doesNotContain("autoscaler");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kubernetes | web: { cpuLimit: 250 } | each requests 250 cores, its cpuLimit, but machines have 2 (`cpu`)
        kubernetes | web: { memory: 9GiB }  | each requests 9 GiB, but machines have 8 GiB (`memory`)
        swarm      | web: { cpu: 3 }        | each requests 3 cores, but machines have 2
        { placement: best-fit } | web: { cpu: 3 }        | each requests 3 cores, but machines have 2
        kubernetes | big: { cpu: 1.5 }, web: { cpu: 1 } | Insufficient cpu (`machines`)
        """)
    void replicasThatFitNowhereAreNotSaidToBeStarting(String orchestrator, String containers, String why) {
        assertThat(answer(run("10s", "count: 1, cpu: 2, memory: 8GiB", orchestrator, containers, API.formatted(5))))
                .containsPattern("no `web` (pod|container) could be scheduled: ")
                .contains(why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        swarm   | cpu: 0.1       | job.cpuLimit  | and reservations give no weight under Swarm (`job.cpuLimit`)
        compose | cpuShares: 512 | web.cpuShares | with a weight of 1,024 against 512 (`web.cpuShares`)
        compose | cpuShares: 1024 | job.cpuLimit  | core on m1 (`job.cpuLimit`)
        """)
    void aNeighbourIsNamedEvenIfTheVariantsAreEqual(String orchestrator, String web, String key, String why) {
        RunRecord run = run(
                "10s",
                "count: 1, cpu: 1",
                orchestrator,
                "web: { " + web + " }, job: { replicas: 2, idleCpu: 1 }",
                API.formatted(1) + "sweep: { services.api.caller.timeout: [2s, 3s] }\nanswer: [sojourn.p99]");

        assertThat(answer(run)).contains(". Most of it was spent", "`job` used", why);
        assertThat(run.variants()
                        .getFirst()
                        .times()
                        .getFirst()
                        .largest()
                        .cause()
                        .key())
                .isEqualTo(key);
    }
}
