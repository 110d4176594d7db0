package dev.drydock.cli.run;

import static dev.drydock.cli.run.Answered.service;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.report.TextReport;
import dev.drydock.report.text.TextStyle;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An answer names the cure that the question is about. */
class CureAnswersTest {
    @TempDir
    Path folder;

    private Answered run(String scenario) {
        return Answered.by(folder, "run", scenario);
    }

    @Test
    @Tag("simulation")
    void policiesAreComparedUnderTheSameLoad() {
        Answered run = run("""
                duration: 10s
                measure: { trials: 4 }
                answer: sojourn.p99
                services:
                  api: { traffic: { load: 50% }, work: { exponential: 5ms }, servers: { count: 6 }, balancer: { policy: [random, jsq] } }
                sweep: { services.api.traffic.load: [10%, 40%, 75%] }
                """);

        assertThat(run.cause().key()).isEqualTo("balancer.policy");
        assertThat(run.why()).containsPattern("With `jsq`, that time fell from .* to");
    }

    /** The crash and the return each cause one rebalance. */
    @Test
    void ofTwoEqualCausesTheOneWithAKeyIsNamed() {
        Answered run = run("""
                duration: 40s
                measure: { trials: 2 }
                answer: rebalances
                queues:
                  jobs:
                    kafka: { partitions: 4, sessionTimeout: 8s }
                    publish: { poisson: 5/s }
                    consumers: { count: 2, work: 5ms, faults: [ { at: 5s, for: 20s, crash: s2 } ] }
                """);

        assertThat(run.answer()).contains("sessionTimeout: 8s").doesNotContain("joined or left");
    }

    @Test
    void aSlowConsumerIsNamed() {
        Answered run = run("""
                duration: 20s
                measure: { trials: 2 }
                queues:
                  jobs: { rabbitmq: {}, publish: { poisson: 150/s }, consumers: { work: 10ms, groups: [ { count: 2 }, { count: 1, speed: 0.4 } ] } }
                """);

        assertThat(run.answer()).contains("the slowest consumer gets 33");
        assertThat(run.why()).contains("speeds differed 2.5-fold");
    }

    @Test
    void theTableNamesTheBoundOfAnAutoscaler() {
        Answered run = run("""
                duration: 2m
                measure: { trials: 1 }
                machines: { count: 3 }
                nodes: { orchestrator: kubernetes, containers: { web: { cpu: 1, autoscale: { min: 1, max: 2, cpu: 50% } } } }
                """ + service("30/s", "work: 100ms, servers: { containers: web }, caller: { timeout: 1s }"));

        assertThat(run.text()).containsPattern("timeouts in the queue of api .*\n.*held back by autoscale.max");
    }

    @Test
    void aLongKeyStaysBesideItsCause() {
        Answered run = run(
                "duration: 5s\nmeasure: { trials: 1 }\n"
                        + service(
                                "50/s",
                                "work: 1ms, servers: { count: 3, faults: [ { sinkhole: s1 } ] }, balancer: { policy: random, health: { outliers: {} } }"));

        assertThat(TextReport.render(run.run(), new TextStyle(false, true, 80)).lines())
                .anyMatch(
                        line -> line.length() <= 80 && line.matches("requests to failing servers .*maxEjectionShare"));
    }
}
