package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.answer.Answer;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.Trials;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The processor time of containers as measures, curves, autoscalers and the law see it. */
class CpuUseTest {
    private static final double SECOND = 1e9;

    private static String scenario(String duration, String machines, String containers, String rest) {
        return """
                duration: %s
                machines: %s
                nodes: { orchestrator: kubernetes, containers: { %s } }
                %s
                """.formatted(duration, machines, containers, rest);
    }

    private static TrialRecord trial(String duration, String machines, String containers, String rest) {
        return InlineTrials.trial(scenario(duration, machines, containers, rest));
    }

    private static String service(String name, int rate, String work, String more) {
        return "%s: { traffic: { arrivals: { constant: %d/s } }, work: %s, balancer: { policy: round-robin }, servers: { containers: web%s } }"
                .formatted(name, rate, work, more);
    }

    private static List<Double> track(TrialRecord trial, String owner, String name) {
        return trial.tracks().stream()
                .filter(track -> track.owner().equals(owner) && track.name().equals(name))
                .map(Track::values)
                .findFirst()
                .orElseThrow();
    }

    private static Verdict law(TrialRecord trial) {
        return trial.verdicts().stream()
                .filter(verdict -> verdict.name().equals("Processor time"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void steadyUseAndEachServiceCountOnceInTheMeasuredTime() {
        TrialRecord trial = trial(
                "20s",
                "{ count: 3, cpu: 2 }",
                "web: { replicas: 2, cpu: 1.5, idleCpu: 0.1 }, idle: { replicas: 1 }",
                "measure: { warmup: 5s }\nservices: { " + service("api", 40, "10ms", "") + ", "
                        + service("admin", 20, "5ms", "") + " }");

        assertThat(trial.measures().get("web.cpu")).isCloseTo(0.1 + 0.2 + 0.05, within(0.002));
        assertThat(trial.measures().get("machines.cpu.mean")).isCloseTo(0.7 / 6, within(0.001));
        assertThat(trial.measures().get("machines.cpu.max")).isCloseTo(0.35 / 2, within(0.001));
        assertThat(trial.measures()).containsEntry("web.throttled", 0.0).doesNotContainKey("idle.cpu");
        assertThat(track(trial, "web", "cpu"))
                .hasSize(40)
                .allSatisfy(cores -> assertThat(cores).isCloseTo(0.7, within(0.04)));
        assertThat(law(trial).detail()).endsWith("(2 containers)");
    }

    @Test
    void aLimitStopsAContainerForTheRestOfEachPeriod() {
        TrialRecord trial = trial(
                "12s", "{ count: 1 }", "hog: { replicas: 2, cpuLimit: 0.25, idleCpu: 1 }", "measure: { warmup: 2s }");

        assertThat(trial.measures().get("hog.cpu")).isCloseTo(0.25, within(1e-6));
        assertThat(trial.measures()).containsEntry("hog.throttled", 1.0).containsEntry("hog.cpu.wait", 0.0);
        assertThat(trial.measures().get("hog.throttled.time")).isCloseTo(7.5 * SECOND, withinPercentage(0.01));
        assertThat(track(trial, "hog", "throttled.time").subList(4, 24)).containsOnly(1.5);
    }

    @Test
    void containersWaitForTheCoresThatTheyShare() {
        TrialRecord trial = trial(
                "12s",
                "{ count: 1, cpu: 1 }",
                "big: { replicas: 1, cpu: 0.75, idleCpu: 1 }, small: { replicas: 1, cpu: 0.25, idleCpu: 1 }",
                "measure: { warmup: 2s }");

        assertThat(trial.measures().get("big.cpu.wait")).isCloseTo(2.5 * SECOND, withinPercentage(0.01));
        assertThat(trial.measures().get("small.cpu.wait")).isCloseTo(7.5 * SECOND, withinPercentage(0.01));
        assertThat(trial.measures().get("machines.cpu.mean")).isCloseTo(1, within(1e-6));
    }

    @Test
    void replicasCountOnlyWhileTheyRun() {
        TrialRecord trial = InlineTrials.trial("""
                duration: 40s
                machines: { count: 2 }
                nodes:
                  orchestrator: swarm
                  containers: { web: { replicas: 1, idleCpu: 0.3 } }
                  changes: [ { at: 10s, scale: web, to: 5 }, { at: 20s, update: web } ]
                """);

        assertThat(trial.measures().get("web.cpu")).isCloseTo(0.3, within(1e-6));
    }

    @Test
    void theIntervalChangesNoMeasure() {
        String load =
                "services: { api: { traffic: { arrivals: { poisson: 90/s } }, work: 10ms, servers: { containers: web, cores: 4 } } }";
        String web = "web: { replicas: 2, cpu: 0.2, cpuLimit: 0.6 }";

        assertThat(trial("5s", "{ count: 1, cpu: 1 }", web, load + "\nmeasure: { warmup: 1s, interval: 70ms }")
                        .measures())
                .isEqualTo(trial("5s", "{ count: 1, cpu: 1 }", web, load + "\nmeasure: { warmup: 1s, interval: 3s }")
                        .measures());
    }

    @Test
    void containersThatNeverComputeHaveNoMeasuresAndNoLaw() {
        TrialRecord trial = trial("5s", "{ count: 1 }", "web: { replicas: 1, cpuLimit: 1 }", "");

        assertThat(trial.measures().keySet()).noneMatch(name -> name.contains("cpu") || name.contains("throttled"));
        assertThat(trial.tracks()).isEmpty();
        assertThat(trial.verdicts()).extracting(Verdict::name).doesNotContain("Processor time");
    }

    /** The seeded mistake: the scheduler misses one of four threads, so all its own counters agree with each other. */
    @ParameterizedTest
    @CsvSource({"fifo", "srpt", "processor-sharing"})
    void theLawFindsWorkThatTheSchedulerHasNotCounted(String discipline) {
        String scenario = scenario(
                "5s",
                "{ count: 1, cpu: 2 }",
                "web: { replicas: 1 }",
                "services: { " + service("api", 300, "10ms", ", cores: 4, discipline: " + discipline) + " }");
        assertThat(law(InlineTrials.trial(scenario)).status()).isEqualTo(Verdict.Status.HELD);
        TrialRun run =
                Trials.of(InlineTrials.variants(scenario).getFirst().scenario().trial(InlineTrials.PROTOCOLS), 1, null);
        while (run.now() < SECOND / 5) {
            run.step();
        }
        Docker engine = (Docker) run.parts().stream()
                .filter(DeploymentRun.class::isInstance)
                .map(part -> ((DeploymentRun) part).world().engine())
                .findFirst()
                .orElseThrow();
        engine.controlGroup(engine.containers(0).getFirst()).threads(-1);
        while (run.now() < 4 * SECOND) {
            run.step();
        }
        engine.controlGroup(engine.containers(0).getFirst()).threads(1);

        Verdict law = law(run.run(1, 1, () -> false).record());

        assertThat(law.status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(law.detail()).startsWith("a container of web completed work that needs");
    }

    /** The use is 0.2 + 0.5 + 0.3 cores with one replica, and 0.2 + 0.8 / n with n; the target is 0.5. */
    @Test
    void anAutoscalerCountsSteadyUseAndEachServiceOnce() {
        TrialRecord trial = trial(
                "2m",
                "{ count: 4 }",
                "web: { replicas: 1, cpu: 1, idleCpu: 0.2, autoscale: { min: 1, max: 9, cpu: 50% } }",
                "services: { " + service("api", 10, "50ms", "") + ", " + service("admin", 10, "30ms", "") + " }");

        assertThat(trial.replicas().getLast().wanted()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"0.9, 4", "0.55, 1"})
    void anAutoscalerSeesAWorkloadWithoutAService(double use, int replicas) {
        TrialRecord trial = trial(
                "2m",
                "{ count: 4 }",
                "web: { replicas: 1, cpu: 1, idleCpu: " + use + ", autoscale: { min: 1, max: 4, cpu: 55% } }",
                "");

        assertThat(trial.replicas().getLast().wanted()).isEqualTo(replicas);
    }

    /** Nodes whose work takes no time say nothing about the CPU that real ones need. */
    @ParameterizedTest
    @CsvSource({"perMessage: 1ms, high-cpu", "start: 1ms, held-by-no-metric"})
    void anAutoscalerSeesTheNodesOfAGroupIfTheyCompute(String cpu, String cause) {
        TrialRecord trial = InlineTrials.trial("""
                duration: 50s
                machines: { count: 4 }
                nodes:
                  orchestrator: kubernetes
                  group: { protocol: raft, count: 3, containers: store }
                  cpu: { %s }
                  containers: { store: { replicas: 3, cpu: 0.01, autoscale: { min: 3, max: 4, cpu: 50%% } } }
                """.formatted(cpu));

        assertThat(trial.causes())
                .filteredOn(count -> count.cause().name().equals(cause))
                .singleElement()
                .matches(count -> count.among() == 0 || count.count() == count.among());
    }

    private static String answer(String web, String rest) {
        RunRecord run = ScenarioRun.of(InlineTrials.text(scenario(
                        "90s", "{ count: 8 }", "web: { replicas: 1, " + web + " }", rest + "\nmeasure: { trials: 1 }")))
                .run();
        return Answer.of(run).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cpu: 1 | 60% | 5ms, holdsCore: true, calls: [ { service: bank } ] | 2 | autoscaler saw CPU use stay at \\d+ %; threads were waiting for `bank` \\(`autoscale.cpu: 60%`\\)",
                "cpu: 2 | 60% | 60ms | 1 | autoscaler saw CPU use stay at \\d+ %; `servers.cores` gives a replica 1 thread",
                "cpu: 0.5, cpuLimit: 0.5 | 95% | 60ms | 4 | autoscaler saw CPU use stay at \\d+ %; a `cpuLimit` of 0.5 caps it",
                "cpu: 0.1, cpuLimit: 0.1 | 80% | 150ms | 4 | CPU limit held utilisation at \\d+ %, hiding demand from the autoscaler \\(`cpuLimit`\\)"
            })
    void theAnswerSaysWhatHidTheLoadFromTheAutoscaler(String cpu, String target, String work, int threads, String why) {
        String bank = work.contains("bank")
                ? "bank: { work: 300ms, servers: { cores: 100 }, balancer: { policy: random } },"
                : "";

        assertThat(answer(
                        cpu + ", autoscale: { min: 1, max: 40, cpu: " + target + " }",
                        "services: { %s api: { traffic: { arrivals: { poisson: 20/s } }, work: %s, caller: { timeout: 2s }, servers: { containers: web, cores: %d } } }"
                                .formatted(bank, work, threads)))
                .containsPattern("the " + why);
    }

    @Test
    void consumersThatWaitForCallsUseNoProcessor() {
        TrialRecord trial = trial(
                "90s", "{ count: 4 }", "web: { replicas: 2, cpu: 0.5, autoscale: { min: 2, max: 8, cpu: 50% } }", """
                services: { mail: { work: 190ms, servers: { cores: 100 }, balancer: { policy: random } } }
                queues: { jobs: { rabbitmq: {}, publish: { constant: 15/s }, consumers: { containers: web, work: 10ms, calls: [ { service: mail } ] } } }""");

        assertThat(trial.replicas().getLast().wanted()).isEqualTo(2);
        assertThat(trial.measures().get("web.cpu")).isCloseTo(0.05, within(0.002));
        assertThat(trial.causes())
                .anyMatch(count ->
                        count.cause().reason().endsWith("; threads were waiting for mail (autoscale.queueLength)"));
    }

    @Test
    void threadsThatComputeNearTheTargetHoldNothingBack() {
        TrialRecord trial = trial(
                "90s",
                "{ count: 4 }",
                "web: { replicas: 1, cpu: 1, cpuLimit: 1, autoscale: { min: 1, max: 8, cpu: 85% } }",
                "services: { " + service("api", 10, "90ms", "") + " }");

        assertThat(trial.causes()).noneMatch(count -> count.cause().shortage());
    }
}
