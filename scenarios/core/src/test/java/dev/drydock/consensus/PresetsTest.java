package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.raft.RaftOptions;
import dev.drydock.record.Measures;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Groups that behave like etcd and ZooKeeper. */
class PresetsTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String ZOOKEEPER = "nodes.like=zookeeper";
    private static final String KILL = """
            scenario: A leader is killed
            duration: 12s
            nodes:
              like: etcd
              group: { protocol: raft }
              raft: { heartbeat: 100ms, electionTimeout: 1s..2s }
            faults: [{ at: 5s, crash: leader }]
            measure: { warmup: 4s }
            """;

    @Test
    @Tag("simulation")
    void writtenKeysWinOverThePreset() throws Mistakes {
        RaftOptions options =
                (RaftOptions) cluster(ZOOKEEPER).group().protocol().options();
        assertThat(options.heartbeat()).isEqualTo(Duration.ofMillis(100));
        assertThat(options.watchConnections()).isTrue();
        assertThat(cluster().disk().blocking()).isTrue();
        assertThat(cluster("nodes.disk.sync=1ms").disk().blocking()).isTrue();
        assertThat(cluster("nodes.disk.blocking=false").disk().blocking()).isFalse();
    }

    @Test
    void followersServeReadsWithoutARedirect() throws Mistakes {
        String reads =
                "workload={ operations: { read: 100% }, arrivals: { constant: 5/s }, clients: { reads: nearest } }";

        assertThat(measured(Measures.RETRIES, 1, reads, "faults=[]")).containsExactly(0.0);
        assertThat(measured(Measures.RETRIES, 1, reads, "faults=[]", ZOOKEEPER)).containsExactly(0.0);
        assertThat(measured(Measures.RETRIES, 1, reads, "faults=[]", "nodes.raft.followerReads=false"))
                .allMatch(retries -> retries > 0);
    }

    @Test
    void aResolvedSweepOfPresetsReadsBackToTheSameVariants() throws Mistakes {
        ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
        ScenarioLoader.Loaded swept = load(
                "sweep.nodes.like=[etcd, zookeeper]",
                "workload.arrivals={ constant: 5/s }",
                "sweep.workload.clients.reads=[leader, nearest]");
        assertThat(loader.load(new ScenarioText("resolved.yaml", loader.print(swept)), List.of())
                        .variants())
                .isEqualTo(swept.variants());
    }

    @Test
    void presetsChooseConnectionsUnlessTheScenarioSaysOtherwise() throws Mistakes {
        assertThat(cluster().network().connections()).isTrue();
        assertThat(cluster(ZOOKEEPER, "network.latency=1ms").network().connections())
                .isTrue();
        assertThat(cluster("network.connections=false").network().connections()).isFalse();
        assertThat(cluster("network.ordered=false").network().connections()).isFalse();
        assertThat(load("network.duplicate=1%", "faults=[{ at: 5s, for: 1s, network: { reorder: 5% } }]")
                        .remarks()
                        .toString())
                .contains("each message once", "keep their order");
        ScenarioLoader loader = new ScenarioLoader(PROTOCOLS);
        ScenarioLoader.Loaded swept = load("nodes={ group: { protocol: raft } }", "sweep.nodes.like=[etcd, zookeeper]");
        assertThat(loader.load(new ScenarioText("resolved.yaml", loader.print(swept)), List.of())
                        .variants())
                .isEqualTo(swept.variants());
    }

    @Test
    void costsAreAddedOnlyWhereThereAreNone() throws Mistakes {
        for (String other :
                List.of(ZOOKEEPER, "nodes.cpu.start=1s", "nodes.cpu.sharedCores=2", "nodes.disk.capacity=1GiB")) {
            assertThat(cluster(other).cpu().takesTime()).as(other).isTrue();
            assertThat(cluster(other).disk().instant()).as(other).isFalse();
        }
        assertThat(cluster("nodes.cpu.sharedCores=2").cpu().sharedMillicores()).hasValue(2000);
        assertThat(cluster("nodes.disk.sync=1ms").cpu().takesTime()).isFalse();
        assertThat(cluster("nodes.cpu.perSend=0s").cpu().takesTime()).isFalse();
        assertThat(cluster("nodes.cpu.perSend=0s").disk().instant()).isTrue();
        String registered =
                "services.api={ work: 1ms, traffic: { arrivals: { poisson: 1/s } }, balancer: { policy: random, discovery: { etcd: {} } } }";
        assertThat(cluster(registered).cpu().takesTime()).isFalse();
    }

    @Test
    void anotherProtocolIsRefused() {
        assertThatThrownBy(() -> load("nodes.group.protocol=multi-paxos"))
                .hasMessageContaining("set nodes.group.protocol to raft");
    }

    @Test
    void anUnusedUpperEndIsRemarked() throws Mistakes {
        assertThat(load().remarks()).isEmpty();
        assertThat(load(ZOOKEEPER).remarks().toString()).contains("upper end");
        assertThat(load("nodes.raft.electionTimeout=1s..3s").remarks().toString())
                .contains("upper end");
    }

    @Test
    @Tag("simulation")
    void ticksCauseSecondRoundsUnlessNodesAskFirst() throws Mistakes {
        assertThat(secondRounds()).isBetween(10L, 35L);
        assertThat(secondRounds("nodes.raft.preVote=true")).isLessThan(3);
        assertThat(secondRounds("nodes.raft.ticks=false")).isLessThan(3);
    }

    @Test
    @Tag("simulation")
    void aKillIsNoticedAtOnceAndAFreezeAfterTheTimeout() throws Mistakes {
        assertThat(leaderless(ZOOKEEPER)).allMatch(seconds -> seconds >= 0.4 && seconds < 0.42);
        assertThat(leaderless(ZOOKEEPER, "faults=[{ at: 5s, pause: leader, for: 6s }]"))
                .allMatch(seconds -> seconds >= 1.29 && seconds < 1.42);
    }

    @Test
    void rankedElectionsNeedOneRoundAlsoWhenMessagesOvertakeTheNewsOfACrash() throws Mistakes {
        // With the costs of the preset, about one election in 200 needs a second round.
        assertThat(leaderless(
                        ZOOKEEPER,
                        "nodes.cpu.perRequest=0s",
                        "nodes.group.count=5",
                        "network.latency=1ms..30ms",
                        "faults[0].at=5010ms"))
                .allMatch(seconds -> seconds < 1);
    }

    private static long secondRounds(String... settings) throws Mistakes {
        return measured(Measures.ELECTIONS, 200, settings).stream()
                .filter(elections -> elections > 2)
                .count();
    }

    private static List<Double> leaderless(String... settings) throws Mistakes {
        return measured(Measures.LEADERLESS_LONGEST, 20, settings).stream()
                .map(nanos -> nanos / 1e9)
                .toList();
    }

    private static List<Double> measured(String measure, int trials, String... settings) throws Mistakes {
        ClusterSpec spec = cluster(settings);
        return IntStream.range(0, trials)
                .mapToObj(seed -> Trial.run(spec, seed, 1).record().measures().get(measure))
                .toList();
    }

    private static ClusterSpec cluster(String... settings) throws Mistakes {
        return load(settings).scenario().trial(PROTOCOLS).cluster().orElseThrow();
    }

    private static ScenarioLoader.Loaded load(String... settings) throws Mistakes {
        List<Setting> all = new ArrayList<>();
        for (String setting : settings) {
            all.add(Setting.parse(setting));
        }
        return new ScenarioLoader(PROTOCOLS).load(new ScenarioText("kill.yaml", KILL), all);
    }
}
