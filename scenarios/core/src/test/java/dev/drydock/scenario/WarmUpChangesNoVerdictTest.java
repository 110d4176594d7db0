package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.run.ScenarioRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates healthy groups and containers, and runs each with and without a warm-up. No bound on a measure may be clearly met
 * in one run and clearly broken in the other, so their intervals must overlap.
 */
@Tag("simulation")
class WarmUpChangesNoVerdictTest {
    private static final int SCENARIOS = 24;
    private static final List<String> MEASURES = List.of(
            "all.mean",
            "all.p99",
            "lost.operations",
            "leaderless.total",
            "sojourn.mean",
            "sojourn.p99",
            "errors",
            "lost",
            "overloaded");
    /** Allows for measures that hardly vary between trials, and for percentiles of fewer requests. */
    private static final double SLACK = 1.1;

    static IntStream seeds() {
        return IntStream.range(0, SCENARIOS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWarmUpChangesNoVerdict(int seed) {
        String scenario = scenario(seed);
        VariantRecord warmedUp = run(scenario, "measure.warmup=3s");

        assertThat(differences(run(scenario), warmedUp)).as(scenario).isEmpty();
        assertThat(differences(run(scenario, "measure.start=cold"), warmedUp))
                .as("a cold start must show in %s", scenario)
                .isNotEmpty();
    }

    private static VariantRecord run(String scenario, String... settings) {
        return ScenarioRun.of(InlineTrials.text(scenario), settings)
                .run()
                .variants()
                .getFirst();
    }

    private static List<String> differences(VariantRecord one, VariantRecord other) {
        List<String> found = new ArrayList<>();
        for (MeasureSummary ours : one.summary()) {
            String name = ours.measure().name();
            other.summary().stream()
                    .filter(theirs ->
                            MEASURES.contains(name) && theirs.measure().name().equals(name))
                    .filter(theirs -> isAbove(ours, theirs) || isAbove(theirs, ours))
                    .forEach(theirs -> found.add(name + ": " + ours.mean() + " against " + theirs.mean()));
        }
        one.verdicts()
                .forEach(ours -> other.verdicts().stream()
                        .filter(theirs -> theirs.name().equals(ours.name()) && theirs.status() != ours.status())
                        .forEach(theirs -> found.add(ours + " against " + theirs)));
        return found;
    }

    private static boolean isAbove(MeasureSummary one, MeasureSummary other) {
        return one.mean().low() > SLACK * other.mean().high();
    }

    private static String scenario(int seed) {
        Random random = new Random(31L * seed + 7);
        String system = switch (seed % 4) {
            case 0 -> group(random, false);
            case 1 -> group(random, true);
            case 2 -> containers(random) + service(random);
            default -> containers(random) + queue(random);
        };
        return "seed: %d\nduration: 6s\nmeasure: { trials: 6, confidence: 99%% }\n%s".formatted(seed + 1, system);
    }

    private static String group(Random random, boolean inContainers) {
        int count = pick(random, 3, 5);
        String protocol =
                inContainers ? pick(random, "raft", "multi-paxos", "epaxos") : pick(random, "raft", "multi-paxos");
        return """
            network: { latency: %dms }
            workload: { arrivals: { poisson: %d/s } }
            %s
            nodes:
              disk: { sync: %dms }
              group: { protocol: %s, count: %d%s }
            """.formatted(
                                pick(random, 1, 2, 5),
                                pick(random, 40, 80),
                                inContainers ? "machines: { count: 5 }" : "",
                                pick(random, 1, 3),
                                protocol,
                                count,
                                inContainers ? ", containers: store" : "")
                + (protocol.equals("raft") ? pick(random, "", "  like: etcd\n", "  like: zookeeper\n") : "")
                + (inContainers
                        ? "  orchestrator: kubernetes\n  containers: { store: { kind: stateful, replicas: %d, start: %ds } }\n"
                                .formatted(count, pick(random, 1, 4))
                        : "");
    }

    private static String containers(Random random) {
        String orchestrator = pick(random, "kubernetes", "swarm", "compose");
        String check = orchestrator.equals("kubernetes")
                ? "probes: { readiness: { period: 2s } }"
                : "health: { interval: 2s, startPeriod: 1m }";
        return """
            machines: { count: %d }
            nodes:
              orchestrator: %s
              containers: { web: { replicas: %d, start: 1s..3s, ready: %ds%s } }
            """.formatted(
                        orchestrator.equals("compose") ? 1 : 3,
                        orchestrator,
                        pick(random, 2, 4),
                        pick(random, 0, 2, 20),
                        pick(random, "", ", " + check));
    }

    private static String service(Random random) {
        return """
            services:
              api:
                traffic: { arrivals: { poisson: %d/s } }
                work: 5ms
                servers: { containers: web }
                caller: { timeout: 1s }
                balancer: { policy: round-robin%s }
            """.formatted(
                        pick(random, 50, 150),
                        pick(random, "", ", connections: { mode: client }", ", health: { active: { interval: 2s } }"));
    }

    private static String queue(Random random) {
        return "queues: { jobs: { %s, publish: { poisson: %d/s }, consumers: { containers: web, work: 5ms } } }\n"
                .formatted(pick(random, "kafka: { partitions: 4 }", "rabbitmq: {}"), pick(random, 50, 150));
    }

    @SafeVarargs
    private static <T> T pick(Random random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
