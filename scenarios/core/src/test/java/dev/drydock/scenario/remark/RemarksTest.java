package dev.drydock.scenario.remark;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class RemarksTest {
    private static final ScenarioLoader LOADER = new ScenarioLoader(Protocols.builtIn());

    private static List<Remark> remarks(String text) throws Mistakes {
        return LOADER.load(new ScenarioText("x.yaml", "scenario: x\n" + text), List.of())
                .remarks();
    }

    private static String group(String more) {
        return "nodes: { group: { protocol: raft, count: 3 } }\n" + more;
    }

    @Test
    void aLoadThatScalesASpikeIsExplained() {
        String spiked = "services: { api: { servers: { count: 2 }, balancer: { policy: random }, traffic: { load: 50%%,"
                + " arrivals: { spike: { rate: 9/s, peak: 99/s, at: %s, for: 10s } } } } }";

        assertThat(remarks(spiked.formatted("5s")))
                .extracting(Remark::key)
                .containsExactly("services.api.traffic.load");
        assertThat(remarks(spiked.formatted("50s"))).isEmpty();
    }

    private static String topics(String sweep) {
        return "queues: { feeds: { kafka: { partitions: 2, topics: 3 }, publish: { poisson: 9/s }, consumers: { count: 5 } } }\n"
                + "sweep: { " + sweep + " }";
    }

    @Test
    void aWarningThatIsTrueOfSomeVariantsNamesThem() {
        String assignors = "queues.feeds.kafka.assignor: [range, sticky]";

        assertThat(remarks(topics(assignors + ", queues.feeds.consumers.work: [1ms, 2ms]")))
                .singleElement()
                .hasToString("queues.feeds.consumers has consumers that get no Kafka partition, because"
                        + " the range assignor assigns each topic separately (with assignor = range); set assignor to"
                        + " roundrobin, unless you want standby consumers.");
        assertThat(remarks(topics(assignors + ", queues.feeds.consumers.count: [2, 7]")))
                .extracting(Remark::toString)
                .satisfiesExactly(
                        range -> assertThat(range)
                                .contains("(with count = 7, assignor = range)", "roundrobin and add partitions"),
                        sticky -> assertThat(sticky)
                                .contains("(with count = 7, assignor = sticky)", "add partitions until"));
        assertThat(remarks(topics("queues.feeds.consumers.count: [2, 3, 4, 5]")))
                .singleElement()
                .asString()
                .contains("(with count = 3, 4 or 5)");
        assertThat(remarks(topics("queues.feeds.consumers.work: [1ms, 2ms]")))
                .singleElement()
                .asString()
                .doesNotContain("(with");
    }

    @Test
    void aKeyThatIsIdleForDifferentReasonsNamesTheVariantsOfTheOneThatItGives() {
        assertThat(remarks("""
                        queues:
                          feeds: &feeds { kafka: { backOff: 1s }, publish: { poisson: 9/s } }
                        sweep: { queues.feeds: { kept: *feeds, read: { <<: *feeds, consumers: {} } } }
                        """))
                .extracting(Remark::what)
                .containsExactly(
                        "has no effect: the queue has no consumers (with feeds = kept; the other variants have other reasons)");
    }

    private static String service(String parts) {
        return "services: { api: { traffic: { arrivals: { poisson: 9/s } }, " + parts + " } }\n";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        faults: [{ at: 10s, crash: leader }, { at: 60s, crash: any }]               | faults[1]
        faults: [{ at: 59s..70s, crash: leader }]                                   |
        faults: [{ from: 2m, every: 1s, crash: any, for: 1s }]                      | faults[0]
        operator: [{ at: 61s, transfer: follower }]                                 | operator[0]
        workload: { arrivals: { spike: { rate: 9/s, peak: 99/s, at: 80s, for: 5s } } } | workload.arrivals.spike
        workload: { arrivals: { spike: { rate: 9/s, peak: 99/s, at: 50s, for: 50s } } } |
        workload: { arrivals: { profile: [{ at: 0s, rate: 9/s }, { at: 70s, rate: 5/s }, { at: 80s, rate: 1/s }] } } | workload.arrivals.profile[2]
        network: { loss: 1 }                                                        | network.loss
        network: { loss: 100%, duplicate: 0.01 }                                    |
        sweep: { network.loss: [0, 1] }                                             | network.loss
        sweep: { network.loss: [0, 0,5%, 1%] }                                      | sweep.network.loss[1]
        sweep: { network.loss: [0,5%,10%] }                                         |
        measure: { maxTrials: 50 }                                                  | measure.maxTrials
        measure: { trials: 5, maxTrials: 5, precision: { firstLeader: 5% } }        | measure.precision
        measure: { trials: 5, maxTrials: 6, precision: { firstLeader: 5% } }        |
        """)
    void whatCannotHappenToAGroupIsRemarkedOn(String part, String key) throws Mistakes {
        assertThat(remarks(group(part))).extracting(Remark::key).isEqualTo(key == null ? List.of() : List.of(key));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        balancer: { policy: random, health: { slowStart: { window: 9s } } }, servers: { count: 2 } | services.api.balancer.health.slowStart
        balancer: { policy: weighted-random, health: { slowStart: { window: 9s } } }, servers: { count: 2 } |
        balancer: { policy: [random, weighted-random], health: { slowStart: { window: 9s } } }, servers: { count: 2 } |
        balancer: { policy: [random, prequal], health: { slowStart: { window: 9s } } }, servers: { count: 2 } | services.api.balancer.health.slowStart
        balancer: { policy: ring-hash, health: { slowStart: { window: 9s } } }, servers: { count: 2 } | services.api.balancer.health.slowStart
        balancer: { policy: ring-hash }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } |
        balancer: { policy: { least: { metric: latency } } }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } | services.api.servers.groups[0].weight
        balancer: { policy: round-robin }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } | services.api.servers.groups[0].weight
        balancer: { policy: two-choices }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } |
        balancer: { policy: [round-robin, two-choices] }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } | services.api.servers.groups
        balancer: { policy: [random, two-choices] }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } |
        balancer: { policy: [round-robin, weighted-round-robin] }, servers: { count: 2 } | services.api.balancer.policy
        balancer: { policy: weighted-round-robin }, servers: { count: 2 } |
        balancer: { policy: [jsq, { envoy-least-request: { choiceCount: 5 } }] }, servers: { groups: [{ count: 1, weight: 2 }, { count: 1 }] } | services.api.balancer.policy.envoy-least-request.choiceCount
        balancer: { policy: { envoy-least-request: { choiceCount: 5 } } }, servers: { count: 9 } |
        balancer: { policy: [jsq, { envoy-least-request: { activeRequestBias: 2 } }] }, servers: { count: 2 } | services.api.balancer.policy.envoy-least-request.activeRequestBias
        balancer: { policy: { envoy-least-request: { activeRequestBias: 2 } }, health: { slowStart: { window: 9s } } }, servers: { count: 2 } |
        balancer: { policy: random, health: { outliers: {} } }                      | services.api.balancer.health
        balancer: { policy: random, health: { outliers: {}, panic: { threshold: 0% } } } |
        balancer: { policy: random, health: { outliers: {} } }, servers: { count: 9 } | services.api.balancer.health.outliers
        balancer: { policy: random, health: { outliers: {} } }, servers: { count: 10 } |
        balancer: { policy: random, health: { outliers: { alwaysEjectOne: true } } }, servers: { count: 3 } |
        balancer: { policy: random, betweenZones: 1ms }, servers: { count: 3, zone: a } | services.api.balancer.betweenZones
        balancer: { policy: random, betweenZones: 1ms, zones: b }, servers: { count: 3, zone: a } |
        balancer: { policy: random }, caller: { hedge: { after: 5ms } }             | services.api.caller.hedge
        balancer: { policy: random }, caller: { hedge: { after: 5ms } }, servers: { cores: 2 } |
        balancer: { policy: random }, caller: { hedge: { after: 5ms } }, servers: { count: 2 } |
        balancer: { policy: random }, caller: { retries: { most: 0, budget: { tokens: { share: 9% } } } } | services.api.caller.retries.budget
        balancer: { policy: random }, workPer: request                              | services.api.workPer
        balancer: { policy: random }, workPer: request, caller: { retries: {} }     |
        balancer: { policy: random }, servers: { count: 2, faults: [{ at: 1m, crash: s1 }] } | services.api.servers.faults[0]
        """)
    void whatAServiceDoesNotUseIsRemarkedOn(String parts, String key) throws Mistakes {
        assertThat(remarks(service(parts))).extracting(Remark::key).isEqualTo(key == null ? List.of() : List.of(key));
    }

    @Test
    void optionsOfAnotherProtocolAndOfLeasesAreRemarkedOn() throws Mistakes {
        assertThat(remarks("nodes: { group: { protocol: raft }, multi-paxos: { reads: log } }"))
                .extracting(Remark::toString)
                .containsExactly(
                        "nodes.multi-paxos has no effect: the group uses the protocol raft; write the options under"
                                + " nodes.raft, or set nodes.group.protocol to multi-paxos.");
        assertThat(remarks("nodes: { group: { protocol: [raft, multi-paxos] }, multi-paxos: { reads: log } }"))
                .isEmpty();
        assertThat(remarks("nodes: { group: { protocol: raft }, raft: { clockErrorBound: 5ms } }"))
                .extracting(Remark::key)
                .containsExactly("nodes.raft.clockErrorBound");
        assertThat(remarks("nodes: { group: { protocol: raft }, raft: { clockErrorBound: 5ms, checkQuorum: true,"
                        + " reads: lease } }"))
                .isEmpty();
    }

    @Test
    void faultsOfMachinesAndChangesAfterTheEndAreRemarkedOn() throws Mistakes {
        String text = """
            duration: 5s
            machines: { count: 3, cpu: 4, memory: 8GiB, faults: [{ at: 4s, crash: m1 }, { at: 9s, cut: m2 }] }
            nodes:
              orchestrator: swarm
              containers: { web: { replicas: 2 } }
              changes: [{ at: 5s, scale: web, to: 4 }]
            """;

        assertThat(remarks(text)).extracting(Remark::key).containsExactly("machines.faults[1]", "nodes.changes[0]");
    }

    @Test
    void aDefaultIsOnlyRemarkedOnIfASweepChangesIt() throws Mistakes {
        String text =
                service("balancer: { policy: random, probes: { loss: 0% } }") + "network: { loss: 0% }\nfaults: []\n";

        assertThat(remarks(text)).isEmpty();
        assertThat(remarks(text + "sweep: { services.api.balancer.probes.loss: [0%, 5%] }"))
                .extracting(Remark::key)
                .containsExactly("services.api.balancer.probes");
    }

    @Test
    void aModelKeepsTheRateOfALoadOnContainers(@TempDir Path folder) throws IOException, Mistakes {
        Files.writeString(folder.resolve("model.yaml"), "services: { api: { work: 20ms } }\n");
        String text = """
            scenario: x
            model: model.yaml
            machines: {}
            nodes: { orchestrator: swarm, containers: { web: {} } }
            services: { api: { traffic: { load: 30% }, work: 10ms, servers: { containers: web } } }
            """;

        assertThat(LOADER.load(new ScenarioText(folder.resolve("x.yaml").toString(), text), List.of())
                        .scenario()
                        .services()
                        .getFirst()
                        .traffic()
                        .orElseThrow()
                        .load())
                .contains(0.6);
    }

    @Test
    void whatAModelSetsIsNotRemarkedOn(@TempDir Path folder) throws IOException, Mistakes {
        Files.writeString(folder.resolve("model.yaml"), "network: { jitter: 1ms }\n");
        String text = "scenario: x\nmodel: model.yaml\n" + service("balancer: { policy: random }");

        assertThat(LOADER.load(new ScenarioText(folder.resolve("x.yaml").toString(), text), List.of())
                        .remarks())
                .isEmpty();
    }

    @Test
    void aSweepThatChangesNothingIsRemarkedOn() throws Mistakes {
        assertThat(remarks(group("sweep: { about: [a, b], duration: [10s, 20s] }")))
                .extracting(Remark::key)
                .containsExactly("sweep.about");
    }

    @Test
    void aFaultThatComesInSomeVariantsIsNoneToRemarkOn() throws Mistakes {
        assertThat(remarks(group("faults: [{ at: 30s, crash: leader }]\nsweep: { duration: [20s, 40s] }")))
                .isEmpty();
        assertThat(remarks(group("faults: [{ at: 50s, crash: leader }]\nsweep: { duration: [20s, 40s] }")))
                .extracting(Remark::key)
                .containsExactly("faults[0]");
    }

    @Test
    void aModelThatChangesNothingIsRemarkedOn(@TempDir Path folder) throws IOException, Mistakes {
        Files.writeString(folder.resolve("model.yaml"), "network: { jitter: 1ms }\n");
        String text =
                "scenario: x\nmodel: model.yaml\nnodes: { group: { protocol: raft } }\nnetwork: { jitter: 1ms }\n";

        assertThat(LOADER.load(new ScenarioText(folder.resolve("x.yaml").toString(), text), List.of())
                        .remarks())
                .extracting(Remark::key)
                .containsExactly("model");
    }

    static Stream<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("../library"))) {
            return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @Tag("simulation")
    @MethodSource("files")
    @ValueSource(strings = {"../reference.yaml", "../reference-services.yaml", "../reference-containers.yaml"})
    void readyMadeScenariosHaveNothingInVain(Path file) throws Mistakes {
        List<Remark> remarks = LOADER.load(ScenarioText.read(file), List.of()).remarks();

        if (file.endsWith("idle-consumers.yaml")) {
            // This incident is about the mistake that the remark warns of.
            assertThat(remarks).singleElement().asString().contains("with assignor = range (failing)");
        } else {
            assertThat(remarks).isEmpty();
        }
    }
}
