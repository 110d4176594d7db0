package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Track;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generates services, consumers and groups in containers, with limits, neighbours, faults and updates. The laws must hold in all of them. */
class GeneratedContainersTest {
    private static final List<String> LAWS = List.of("Processor time", "Conservation", "Little's law", "accounted");

    private Random random;

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("drydock.scenarios", 40));
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("seeds")
    void theLawsHoldAndNoThreadComputesWithoutAJob(int seed) {
        random = new Random(seed * 7919L);
        String scenario = scenario();

        TrialRecord trial = InlineTrials.trial(scenario, seed);

        assertThat(trial.verdicts())
                .as(scenario)
                .filteredOn(verdict -> LAWS.contains(verdict.name()))
                .allMatch(verdict -> verdict.status() != Verdict.Status.BROKEN)
                .anyMatch(verdict -> verdict.name().equals(LAWS.getFirst()));
        double inFlight = sum(trial, "inFlight", "api") + sum(trial, "inFlight", "admin");
        if (!scenario.contains("timeout")) {
            assertThat(sum(trial, "cpu", "web")).as(scenario).isLessThanOrEqualTo(inFlight + 0.05);
        }
    }

    private static double sum(TrialRecord trial, String name, String owner) {
        return trial.tracks().stream()
                .filter(track -> track.name().equals(name) && track.owner().equals(owner))
                .map(Track::values)
                .flatMap(List::stream)
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns a text in one of three cases. */
    private String maybe(String text) {
        return random.nextInt(3) == 0 ? text : "";
    }

    private String at() {
        return "at: " + (500 + random.nextInt(9_000)) + "ms";
    }

    private String scenario() {
        boolean queue = random.nextBoolean();
        boolean group = random.nextInt(4) == 0;
        List<String> changes = new ArrayList<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            String workload = queue ? any("web", "worker") : "web";
            changes.add("{ " + at() + ", "
                    + any("update: " + workload, "scale: " + workload + ", to: " + (1 + random.nextInt(4))) + " }");
        }
        return """
                duration: 12s
                measure: { warmup: %s }
                machines: { count: 2, cpu: %s, speed: %s, faults: [ %s ] }
                nodes:
                  orchestrator: %s
                  containers: { web: %s, hog: { replicas: %d, idleCpu: %s %s } %s }
                  changes: %s
                  %s
                services:
                  api: %s
                  %s
                  db: { work: { exponential: 20ms }, servers: { cores: 50 }, balancer: { policy: random } }
                %s
                """.formatted(
                any("0s", "1300ms"),
                any("1", "1.5", "4"),
                any("1", "0.6", "1.7"),
                maybe("{ " + at() + ", for: 2s, " + any("crash", "cut") + ": m1 }"),
                any("kubernetes", "swarm"),
                workload(),
                1 + random.nextInt(2),
                any("0.01", "0.5", "3"),
                maybe(", cpuLimit: 0.4"),
                (queue ? ", worker: " + workload() : "") + (group ? ", store: { kind: global, cpuLimit: 0.05 }" : ""),
                changes,
                group ? "group: { protocol: raft, count: 2, containers: store }\n  cpu: { perMessage: 2ms }" : "",
                service(true),
                maybe("admin: " + service(false)),
                queue ? queue() : "");
    }

    private String workload() {
        return "{ replicas: " + (1 + random.nextInt(3)) + ", cpu: 0.005, start: 200ms"
                + any("", ", cpuLimit: 0.005", ", cpuLimit: 0.2", ", cpuLimit: 0.55", ", cpuLimit: 1.5")
                + maybe(", exits: { after: { exponential: 4s } }")
                + maybe(", sickens: { after: { exponential: 4s }, for: 1s }") + " }";
    }

    private String work() {
        return "work: " + any("10ms", "{ exponential: 8ms }", "{ exponential: 40ms }", "3us");
    }

    private String speeds() {
        return maybe(", warmup: { from: 20%, over: 3s }")
                + maybe(", speed: 2.5")
                + maybe(", noise: { sigma: 0.5, every: 130ms }")
                + maybe(", pauses: { every: { exponential: 1s }, lasting: 150ms }");
    }

    private String service(boolean calls) {
        String discipline = any("fifo", "lifo", "priority", "preemptive-lifo", "srpt", "processor-sharing");
        boolean mayHold = List.of("fifo", "lifo", "priority").contains(discipline);
        return "{ traffic: { arrivals: { " + any("poisson", "constant") + ": " + any("10", "50", "100") + "/s } }, "
                + work() + ", servers: { containers: web, cores: " + any("1", "2", "8") + ", discipline: " + discipline
                + maybe(", queue: 5") + speeds() + " }"
                + (calls && random.nextBoolean() ? ", calls: [ { service: db } ], holdsCore: " + mayHold : "")
                + maybe(", caller: { timeout: 150ms, tell: " + random.nextBoolean() + " }") + " }";
    }

    private String queue() {
        return "queues: { jobs: { " + any("rabbitmq: { prefetch: 3 }", "kafka: { partitions: 4 }")
                + ", publish: { poisson: 40/s }, consumers: { containers: worker, cores: " + any("1", "3") + ", "
                + work() + speeds() + maybe(", calls: [ { service: db } ]") + " } } }";
    }
}
