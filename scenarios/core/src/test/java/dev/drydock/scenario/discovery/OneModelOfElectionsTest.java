package dev.drydock.scenario.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.raft.RaftOptions;
import dev.drydock.record.Measures;
import dev.drydock.scenario.text.Mistakes;
import dev.drydock.sim.cluster.ClusterSpec;
import java.util.DoubleSummaryStatistics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A system elects in the same way as a registry and as a preset. */
class OneModelOfElectionsTest {
    private static final String GROUP = "group: { protocol: raft }";

    private static Registry preset(String nodes) {
        return Registry.of("")
                .with("services={}")
                .with("nodes={ " + GROUP + ", cpu: { perRequest: 0s }, like: " + nodes + " }");
    }

    private static ClusterSpec cluster(Registry registry) {
        return registry.spec().cluster().orElseThrow();
    }

    private static DoubleSummaryStatistics leaderless(Registry registry, String fault, int seconds, int trials) {
        return registry.nodeFaults("{ at: 2s, " + fault + " }")
                .with("duration=" + seconds + "s")
                .seconds(trials, Measures.LEADERLESS_LONGEST);
    }

    /** Each expected mean follows from the system's rules: the wait from the last heartbeat, plus the election. */
    @ParameterizedTest
    @Tag("simulation")
    @CsvSource(delimiter = '|', textBlock = """
            zookeeper: {}                                 | zookeeper | crash | 4  | 10  | 0.40 | 0.005
            zookeeper: {}                                 | zookeeper | pause | 14 | 60  | 9.90 | 0.12
            zookeeper: { tickTime: 200ms, syncLimit: 8 }  | zookeeper, raft: { heartbeat: 100ms, electionTimeout: 1600ms } | crash | 4 | 10 | 0.40 | 0.005
            zookeeper: { tickTime: 200ms, syncLimit: 8 }  | zookeeper, raft: { heartbeat: 100ms, electionTimeout: 1600ms } | pause | 5 | 40 | 1.95 | 0.02
            etcd: {}                                      | etcd      | crash | 8  | 200 | 1.34 | 0.10
            etcd: {}                                      | etcd      | pause | 8  | 200 | 1.34 | 0.10
            etcd: { election-timeout: 400ms, heartbeat-interval: 80ms, pre-vote: true } | etcd, raft: { heartbeat: 80ms, electionTimeout: 400ms..800ms, preVote: true } | crash | 4 | 100 | 0.47 | 0.04
            etcd: { election-timeout: 400ms, heartbeat-interval: 80ms, pre-vote: true } | etcd, raft: { heartbeat: 80ms, electionTimeout: 400ms..800ms, preVote: true } | pause | 4 | 100 | 0.47 | 0.04
            """)
    void bothAreWithoutALeaderForEquallyLong(
            String system, String like, String fault, int seconds, int trials, double mean, double tolerance) {
        Registry registry = Registry.of(system);
        Registry preset = preset(like);
        double asRegistry =
                leaderless(registry, fault + ": leader", seconds, trials).getAverage();
        double asPreset =
                leaderless(preset, fault + ": leader", seconds, trials).getAverage();

        assertThat(cluster(registry).group().protocol().options())
                .usingRecursiveComparison()
                .ignoringFields("snapshotEvery", "maxBytesPerAppend")
                .isEqualTo(cluster(preset).group().protocol().options());
        assertThat(cluster(registry).disk()).isEqualTo(cluster(preset).disk());
        assertThat(asRegistry).isCloseTo(asPreset, within(tolerance)).isCloseTo(mean, within(tolerance));
        assertThat(asPreset).isCloseTo(mean, within(tolerance));
    }

    /** A leader whose followers are killed stops at once, and one that is cut off 9 to 10 s later. */
    @ParameterizedTest
    @CsvSource({"'crash: [n1, n2]', 27.99, 28", "'partition: [n1, n2, n3]', 18, 19.01"})
    void zooKeepersLeaderStopsWithoutItsMajorityInBoth(String fault, double least, double most) {
        for (Registry each : new Registry[] {Registry.of("zookeeper: {}"), preset("zookeeper")}) {
            DoubleSummaryStatistics seconds = leaderless(each, fault, 30, 10);

            assertThat(seconds.getMin()).isGreaterThanOrEqualTo(least);
            assertThat(seconds.getMax()).isLessThanOrEqualTo(most);
        }
    }

    /** Real nodes talk over TCP, so a lost vote does not cost ten seconds of syncLimit. */
    @Test
    void zooKeepersElectionOutlastsLostMessages() {
        Registry lossy = Registry.of("zookeeper: {}").with("network.loss=15%");

        assertThat(lossy.nodeFaults("{ at: 14s, crash: leader }")
                        .with("duration=30s")
                        .seconds(20, Measures.LEADERLESS_LONGEST)
                        .getMax())
                .isLessThan(5);
    }

    @Test
    void etcdReplacesALeaderWhoseDiskStallsInBoth() {
        for (Registry each : new Registry[] {Registry.of("etcd: {}"), preset("etcd")}) {
            Registry stalled = each.with("workload={ arrivals: { poisson: 10/s } }")
                    .with("nodes.group.protocol=raft")
                    .with("nodes.disk.sync=1ms")
                    .nodeFaults("{ at: 2s, for: 6s, slowDisk: leader, factor: 5000 }")
                    .with("duration=8s");

            assertThat(stalled.over(3, Registry::lastElection).getMin()).isGreaterThan(2);
        }
    }

    @Test
    void optionsThatAreWrittenWinOverThoseThatContradictThem() {
        Registry delayed = Registry.of("etcd: {}").with("nodes={ " + GROUP + ", raft: { electionDelay: 1s } }");
        Registry slow = Registry.of("etcd: { election-timeout: 200ms, heartbeat-interval: 20ms }")
                .with("nodes={ " + GROUP + ", raft: { heartbeat: 120ms } }");
        Registry quick = Registry.of("zookeeper: { tickTime: 10ms }")
                .with("nodes={ " + GROUP + ", raft: { heartbeat: 120ms } }");

        assertThat(options(delayed).electionDelay()).hasSeconds(1);
        assertThat(options(slow).ticks()).isFalse();
        assertThat(options(quick).heartbeat()).hasMillis(5);
    }

    private static RaftOptions options(Registry registry) {
        return (RaftOptions) cluster(registry).group().protocol().options();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            etcd: {}                    | disk: { sync: 1ms, blocking: false } | nodes.disk.blocking
            etcd: {}                    | raft: { preVote: true }              | nodes.raft.preVote
            zookeeper: {}               | raft: { stopWithoutQuorum: false }   | nodes.raft.stopWithoutQuorum
            zookeeper: { syncLimit: 2 } | like: zookeeper                      | zookeeper.syncLimit
            """)
    void aKeyThatTheElectionsIgnoreIsRemarked(String system, String nodes, String key) throws Mistakes {
        Registry plain = Registry.of(system).with("nodes={ " + GROUP + " }");

        assertThat(plain.load().remarks()).isEmpty();
        assertThat(plain.with("nodes={ " + GROUP + ", " + nodes + " }").load().remarks())
                .anyMatch(remark -> remark.toString().contains(key));
    }
}
