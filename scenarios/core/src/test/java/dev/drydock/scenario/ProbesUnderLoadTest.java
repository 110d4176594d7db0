package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TimelineEvent;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Probes and health checks wait in the queue of the service in their container. */
class ProbesUnderLoadTest {
    /** From 20 s on, a request waits one second longer for each second that has passed. */
    private static final String OVERLOAD = """
            scenario: a test
            duration: 50s
            machines: { count: 1 }
            nodes: { %s }
            services:
              api:
                traffic: { arrivals: { spike: { rate: 1/s, peak: 20/s, at: 20s, for: 20s } } }
                work: 100ms
                servers: { containers: web }
            measure: { warmup: 10s, trials: 1 }
            """;

    private static final String LIVENESS = "probes: { liveness: { period: 2s } }";
    private static final String RESTARTS = "web.probes.restarts";

    @TempDir
    private Path folder;

    private static ProbedTrial run(String orchestrator, String web, String... settings) {
        ProbedTrial trial = ProbedTrial.of(
                OVERLOAD.formatted("orchestrator: " + orchestrator + ", containers: { web: { " + web + " } }"),
                settings);
        assertThat(trial.broken()).isEmpty();
        return trial;
    }

    private ProbedTrial runFile(String nodes, String file, String... settings) throws IOException {
        Files.writeString(folder.resolve("web.yaml"), file);
        Path scenario = Files.writeString(folder.resolve("test.yaml"), OVERLOAD.formatted(nodes));
        return ProbedTrial.of(ScenarioText.read(scenario), settings);
    }

    @Test
    void aLivenessProbeRestartsABusyContainerAndSaysWhy() {
        ProbedTrial trial = run("kubernetes", LIVENESS);

        TimelineEvent kill = trial.record().timeline().stream()
                .filter(event -> event.text().contains("is killed"))
                .findFirst()
                .orElseThrow();
        assertThat(kill.text())
                .containsPattern("Liveness probe failed 3 times \\(no answer within 1 s, with \\d\\d requests");
        // The first failure comes within a few seconds, the third one 4 s later.
        assertThat(kill.timeNanos() / 1e9).isBetween(25.0, 31.0);
        assertThat(trial.measure("web.probes.failed")).isGreaterThanOrEqualTo(3 * trial.measure(RESTARTS));
        assertThat(trial.measure("errors")).isPositive();
    }

    @Test
    void theAnswerNamesRestartsOnlyIfThereAreAny() {
        String text = OVERLOAD.formatted("orchestrator: kubernetes, containers: { web: { " + LIVENESS + " } }");
        ScenarioText scenario = new ScenarioText("test", text);

        assertThat(Answer.of(ScenarioRun.of(scenario).run()).orElseThrow())
                .contains("restarted", "probes.liveness.queued");
        assertThat(Answer.of(ScenarioRun.of(scenario, "nodes.containers.web.probes.queued=false")
                                .run())
                        .orElseThrow())
                .doesNotContain("probes");
    }

    @Test
    void aReadinessProbeTakesABusyPodOutUntilItsQueueIsShort() {
        ProbedTrial trial = run("kubernetes", "probes: { readiness: { period: 2s } }");

        assertThat(trial.measure("web.probes.unready")).isPositive();
        assertThat(trial.measure(RESTARTS)).isZero();
        assertThat(trial.measure("web.serving.min")).isZero();
        assertThat(trial.record().replicas().getLast().serving()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"kubernetes, true", "swarm, true", "'{ placement: spread }', true", "compose, false"})
    void aHealthCheckFailsUnderEveryOrchestrator(String orchestrator, boolean restarts) {
        ProbedTrial trial = run(orchestrator, "health: { interval: 2s, timeout: 1s }");

        assertThat(trial.measure("web.probes.unready")).isPositive();
        assertThat(trial.measure(RESTARTS) > 0).isEqualTo(restarts);
        assertThat(trial.remarks()).anyMatch(text -> text.contains("no answer within 1 s"));
    }

    @ParameterizedTest
    @CsvSource({
        "'probes: { liveness: { period: 2s, queued: false } }', fifo",
        "'probes: { liveness: { period: 2s }, queued: false }', fifo",
        "'health: { interval: 2s, timeout: 1s }, probes: { queued: false }', fifo",
        "'probes: { liveness: { period: 2s, timeout: 30s } }', fifo",
        "'probes: { liveness: { period: 2s } }', processor-sharing"
    })
    void aProbeThatDoesNotWaitTooLongPasses(String web, String discipline) {
        ProbedTrial trial = run("kubernetes", web, "services.api.servers.discipline=" + discipline);

        assertThat(trial.measure("web.probes.failed")).isZero();
        assertThat(trial.measure("errors")).isZero();
        assertThat(trial.measure("sojourn.max")).isGreaterThan(10e9);
    }

    @Test
    void aProbeIsNotRepeatedWhileItWaits() {
        ProbedTrial trial =
                run("kubernetes", "probes: { liveness: { period: 1s, timeout: 4s, failureThreshold: 99 } }");

        List<Double> failed = trial.record().tracks().stream()
                .filter(track -> track.name().equals("probes.failed"))
                .findFirst()
                .orElseThrow()
                .values();
        // Waits exceed 4 s from about 24 s to the end.
        assertThat(failed.getLast()).isBetween(5.0, 7.0).isEqualTo(trial.measure("web.probes.failed"));
    }

    @Test
    void aFullQueueRejectsProbes() {
        ProbedTrial trial = run(
                "kubernetes",
                "probes: { liveness: { period: 1s, failureThreshold: 1 } }",
                "services.api.servers.queue=2");

        assertThat(trial.remarks()).anyMatch(text -> text.contains("(rejected, with 3 requests at the server)"));
    }

    @Test
    void probesDoNotLeaveAMachineThatIsCutOff() {
        ProbedTrial trial = run("kubernetes", LIVENESS, "machines.faults=[{ at: 15s, cut: m1, for: 30s }]");

        assertThat(trial.measure("web.probes.failed")).isZero();
    }

    @Test
    void anAutoscalerDoesNotCountProbesAsRequests() {
        ProbedTrial trial = run(
                "kubernetes",
                "probes: { liveness: { period: 100ms, initialDelay: 2s } }, autoscale: { max: 5, requests: 3/s }",
                "services.api.traffic.arrivals={ constant: 1/s }");

        assertThat(trial.record().replicas()).allMatch(point -> point.wanted() == 1);
    }

    @ParameterizedTest
    @CsvSource({
        "'httpGet: { port: 80 }', true",
        "'grpc: { port: 80 }', true",
        "'exec: { command: [curl, localhost] }', true",
        "'exec: { command: [cat, /tmp/healthy] }', false",
        "'tcpSocket: { port: 80 }', false"
    })
    void onlyProbesThatAskTheServerWait(String handler, boolean waits) throws IOException {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: { name: web }
                spec: { containers: [ { name: app, image: web, livenessProbe: { %s, periodSeconds: 2 } } ] }
                """.formatted(handler);
        String nodes = "orchestrator: kubernetes, kubernetes: web.yaml";

        assertThat(runFile(nodes, pod).measure(RESTARTS) > 0).isEqualTo(waits);
        assertThat(runFile(nodes, pod, "nodes.containers.web.probes.liveness=none")
                        .measure("errors"))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"'[CMD, curl, localhost]', true", "nc -z localhost 80, false", "'[CMD-SHELL, test -f up]', false"})
    void onlyHealthChecksThatAskTheServerWait(String test, boolean waits) throws IOException {
        String stack =
                "services: { web: { image: web, healthcheck: { test: " + test + ", interval: 2s, timeout: 1s } } }";

        assertThat(runFile("orchestrator: swarm, compose: web.yaml", stack).measure(RESTARTS) > 0)
                .isEqualTo(waits);
    }
}
