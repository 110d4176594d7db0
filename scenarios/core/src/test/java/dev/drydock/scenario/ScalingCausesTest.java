package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.files.RunFolder;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why autoscalers add and remove replicas, and what holds them back. */
class ScalingCausesTest {
    private static final String SERVICE =
            "services: { api: { traffic: { arrivals: %s }, work: 50ms, caller: { timeout: 5s, tell: false }, servers: { containers: web%s } } }";

    private static TrialRecord run(String workload, String changes, String load) {
        return trial("""
                duration: 5m
                machines: { count: 6 }
                nodes:
                  orchestrator: kubernetes
                  containers: { web: { cpu: 1, cpuLimit: 1, %s } }
                  changes: [ %s ]
                %s
                """.formatted(workload, changes, load));
    }

    private static List<CauseCount> causes(TrialRecord trial, String noun) {
        return trial.causes().stream()
                .filter(count -> count.of().noun().equals(noun))
                .sorted(Comparator.comparingLong(count -> -count.count()))
                .toList();
    }

    private static long count(TrialRecord trial, String name) {
        return trial.causes().stream()
                .filter(count -> count.cause().name().equals(name))
                .mapToLong(CauseCount::count)
                .sum();
    }

    @Test
    void theReplicasThatAreAddedAndRemovedAddUp() {
        TrialRecord trial = run(
                "replicas: 1, autoscale: { min: 1, max: 4, cpu: 50%, stabiliseDown: 30s }",
                "", SERVICE.formatted("{ spike: { rate: 2/s, peak: 50/s, at: 20s, for: 2m } }", ""));

        assertThat(causes(trial, "replica"))
                .allMatch(count -> count.fate() == Fate.HAPPENED)
                .extracting(count -> count.count() + " " + count.measure() + ": "
                        + count.cause().reason())
                .containsExactly(
                        "3 web.replicas: the autoscaler scaled up because CPU use was above its target (autoscale.cpu: 50%)",
                        "3 : the autoscaler scaled down because CPU use was below its target (autoscale.cpu: 50%)");
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"2, 10, new pods fit on no machine", "6, 2, autoscale.max: 2"})
    void theAnswerSaysWhatKeptTheAutoscalerFromHelping(int machines, int max, String words, @TempDir Path folder) {
        RunRecord run = ScenarioRun.of(new ScenarioText("x.yaml", """
                scenario: x
                duration: 3m
                machines: { count: %d, cpu: 1.5 }
                nodes:
                  orchestrator: kubernetes
                  containers: { web: { replicas: 2, cpu: 1, autoscale: { min: 2, max: %d, cpu: 70%% } } }
                services:
                  api: { traffic: { arrivals: { poisson: 30/s } }, work: 100ms, servers: { containers: web }, caller: { timeout: 2s } }
                measure: { trials: 1 }
                """.formatted(machines, max)))
                .run();

        RunFolder.create(folder.resolve("run")).write(run);

        assertThat(Answer.of(run).orElseThrow()).contains(words);
        assertThat(Answer.to(run, Optional.empty()).rest())
                .anyMatch(sentence -> sentence.startsWith("When there were too few replicas, requests")
                        && sentence.contains("timed out"));
        assertThat(Answer.of(RunFolder.open(folder.resolve("run")).read())).isEqualTo(Answer.of(run));
    }

    @Test
    void podsThatWarmUpAddReplicasUnlessTheAutoscalerWaits() {
        String workload = "replicas: 2, autoscale: { min: 2, max: 9, cpu: 50%%, stabiliseUp: %s }";
        String load = SERVICE.formatted("{ poisson: 8/s }", ", warmup: { from: 20%, over: 4m }");

        TrialRecord eager = run(workload.formatted("0s"), "{ at: 1s, update: web }", load);
        TrialRecord patient = run(workload.formatted("3m"), "{ at: 1s, update: web }", load);

        assertThat(causes(eager, "replica").getFirst().cause().key()).isEqualTo("autoscale.stabiliseUp");
        assertThat(count(eager, "high-cpu")).isZero();
        assertThat(count(patient, "warm-up")).isZero();
        assertThat(count(patient, "held-by-stabilise-up")).isPositive();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        held-by-max            | autoscale.max           | 3 / 9        | 60 | replicas: 2, autoscale: { min: 2, max: $, cpu: 50% }
        held-by-min            | autoscale.min           | 4 / 1        | 5  | replicas: 4, autoscale: { min: $, max: 9, cpu: 50%, stabiliseDown: 0s }
        held-by-stabilise-down | autoscale.stabiliseDown | 5m / 0s      | 5  | replicas: 4, autoscale: { min: 1, max: 9, cpu: 50%, stabiliseDown: $ }
        held-by-unready-pods   | probes.readiness        | true / false | 90 | replicas: 2, autoscale: { min: 2, max: 12, cpu: 60% }, probes: { readiness: { period: 2s, failureThreshold: 1, queued: $ } }
        """)
    void anObstacleGoesWithItsKey(String name, String key, String values, int rate, String workload) {
        String[] both = values.split(" / ", -1);
        String load = SERVICE.formatted("{ poisson: " + rate + "/s }", "");

        CauseCount largest = causes(run(workload.replace("$", both[0]), "", load), "evaluation")
                .getFirst();
        TrialRecord cured = run(workload.replace("$", both[1]), "", load);

        assertThat(largest.cause().name()).isEqualTo(name);
        assertThat(largest.cause().key()).isEqualTo(key);
        assertThat(largest.among()).isEqualTo(20);
        assertThat(count(cured, name)).isLessThan(largest.count() / 2);
    }

    @Test
    void theLagAddsReplicasUpToOneMoreThanThePartitions() {
        TrialRecord trial = run(
                "replicas: 1, autoscale: { min: 1, max: 9, lagThreshold: 20 }",
                "",
                "queues: { jobs: { kafka: { partitions: 3 }, publish: { poisson: 9/s }, consumers: { containers: web, work: 500ms } } }");

        assertThat(count(trial, "high-lag")).isEqualTo(3);
        assertThat(causes(trial, "evaluation").getFirst().cause().key()).isEqualTo("partitions");
    }
}
