package dev.drydock.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.paxos.multi.MultiPaxosOptions;
import dev.drydock.paxos.multi.MultiPaxosProvider;
import dev.drydock.paxos.multi.ReadMode;
import dev.drydock.protocol.TimeRange;
import dev.drydock.raft.RaftOptions;
import dev.drydock.raft.RaftProvider;
import dev.drydock.record.Measures;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.cluster.Trial;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.network.LinkSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.ClientSpec;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.OperationMix;
import dev.drydock.sim.workload.WorkloadSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.apache.commons.math3.analysis.integration.SimpsonIntegrator;
import org.apache.commons.math3.distribution.NormalDistribution;
import org.apache.commons.math3.stat.descriptive.SummaryStatistics;
import org.apache.commons.math3.util.CombinatoricsUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Costs and latencies of protocols with a stable leader, against their formulas. No timer disturbs the leader for 200
 * simulated seconds at a time. One client beside each node sends one operation after the other with a long pause between
 * them: about 10,000 operations, no two of which overlap.
 */
@Tag("simulation")
class StableLeaderSimulationTest {
    private static final long MILLI = 1_000_000;
    private static final long SECOND = 1_000 * MILLI;
    private static final double MEAN = 10.0 * MILLI;
    private static final OperationMix READS = new OperationMix(1, 0, 0);
    private static final OperationMix WRITES = new OperationMix(0, 1, 0);

    /** Tolerance for heartbeats: one round in 90 s, beside ten operations a second. */
    private static final double HEARTBEATS = 0.02;

    private static final TimeRange TIMEOUT = new TimeRange(100 * SECOND, 200 * SECOND);
    private static final Duration HEARTBEAT = Duration.ofSeconds(90);
    private static final MultiPaxosOptions PAXOS = MultiPaxosOptions.DEFAULTS
            .with()
            .leaderTimeout(TIMEOUT)
            .heartbeat(HEARTBEAT)
            .build();

    /** A group by the name of its protocol, and how it serves reads if not by a round of heartbeats. */
    private static GroupSpec group(String protocol, int nodes) {
        return switch (protocol) {
            case "raft" ->
                GroupSpec.of(
                        new ProtocolSpec<>(
                                new RaftProvider(),
                                RaftOptions.DEFAULTS
                                        .withTimes(TIMEOUT, HEARTBEAT)
                                        .withPreVote(false)
                                        .withCheckQuorum(false)),
                        nodes);
            case "multi-paxos" -> group(PAXOS, nodes);
            case "multi-paxos lease" -> group(PAXOS.withReads(ReadMode.LEASE), nodes);
            case "multi-paxos log" -> group(PAXOS.withReads(ReadMode.LOG), nodes);
            default -> throw new IllegalArgumentException(protocol);
        };
    }

    private static GroupSpec group(MultiPaxosOptions options, int nodes) {
        return GroupSpec.of(new ProtocolSpec<>(new MultiPaxosProvider(), options), nodes);
    }

    /** One message to each follower and one back. */
    @ParameterizedTest
    @CsvSource({"raft, 2", "raft, 3", "raft, 5", "raft, 7", "multi-paxos, 2", "multi-paxos, 3", "multi-paxos, 5"})
    void aWriteCostsTwoMessagesForEachFollower(String protocol, int nodes) {
        assertThat(measured(protocol, nodes, WRITES).get(Measures.MESSAGES_PER_OPERATION))
                .isCloseTo(2.0 * (nodes - 1), within(HEARTBEATS));
    }

    /** A round of heartbeats, a slot in the log, or nothing if the leader holds a lease. */
    @ParameterizedTest
    @CsvSource({
        "raft, 3, 4",
        "raft, 5, 8",
        "multi-paxos, 3, 4",
        "multi-paxos, 5, 8",
        "multi-paxos log, 3, 4",
        "multi-paxos lease, 3, 0"
    })
    void aReadCostsWhatItsConfirmationDoes(String protocol, int nodes, double messages) {
        assertThat(measured(protocol, nodes, READS).get(Measures.MESSAGES_PER_OPERATION))
                .isCloseTo(messages, within(HEARTBEATS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void everyNodeSyncsAWriteOnce(String protocol) {
        assertThat(measured(protocol, 5, WRITES).get(Measures.SYNCS_PER_OPERATION))
                .isCloseTo(5, within(HEARTBEATS));
    }

    /** The leader sends two copies of every write, so 1 Gb/s carries 10^9 / (2 * 8 * 1,024) = 61,035 of 1,024 bytes. */
    @ParameterizedTest
    @ValueSource(strings = {"raft", "multi-paxos"})
    void aGigabitCardLimitsThreeNodesTo61ThousandWritesOfOneKilobyte(String protocol) {
        NetworkSpec network = new NetworkSpec(
                new Topology.Anywhere(Distribution.constant(MILLI)),
                List.of(),
                Optional.empty(),
                OptionalLong.of(1_000_000_000),
                0,
                0,
                0,
                true);
        WorkloadSpec workload = new WorkloadSpec(
                ClientSpec.EVERYWHERE,
                new ArrivalSpec.Closed(2_000, Optional.empty()),
                WRITES,
                new KeySpec.Uniform(10),
                1_000,
                2 * SECOND,
                10 * SECOND);
        GroupSpec group = protocol.equals("raft")
                ? GroupSpec.of(ProtocolSpec.of(new RaftProvider()), 3)
                : GroupSpec.of(ProtocolSpec.of(new MultiPaxosProvider()), 3);
        ClusterSpec spec = ClusterSpec.of(group, network, new MeasureSpec(SECOND, SECOND / 2, SECOND, false))
                .with(workload);
        assertThat(Trial.run(spec, 1, 1).record().measures().get(Measures.THROUGHPUT))
                .isBetween(0.93 * 61_035, 1.03 * 61_035);
    }

    private static Map<String, Double> measured(String protocol, int nodes, OperationMix mix) {
        NetworkSpec network = NetworkSpec.of(new Topology.Anywhere(Distribution.uniform(MILLI, 2 * MILLI)));
        return Trial.run(undisturbed(group(protocol, nodes), network, mix), nodes, 1)
                .record()
                .measures();
    }

    /**
     * A write is committed when floor(n/2) of the n - 1 followers have answered: its latency is that order statistic of n -
     * 1 independent round trips, here exponential ones.
     */
    @ParameterizedTest
    @CsvSource({
        "raft, 3",
        "raft, 4",
        "raft, 5",
        "raft, 6",
        "raft, 7",
        "multi-paxos, 3",
        "multi-paxos, 4",
        "multi-paxos, 5"
    })
    void latencyWithExponentialRoundTrips(String protocol, int nodes) {
        double expected = 0;
        for (int i = 0; i < nodes / 2; i++) {
            expected += MEAN / (nodes - 1 - i);
        }
        assertLatency(commits(group(protocol, nodes), nodes, exponential(nodes)), expected);
    }

    @ParameterizedTest
    @CsvSource({"raft, 3", "raft, 4", "raft, 5", "raft, 7", "multi-paxos, 3", "multi-paxos, 5"})
    void latencyWithNormalRoundTrips(String protocol, int nodes) {
        double deviation = MEAN / 10;
        NetworkSpec network =
                NetworkSpec.of(new Topology.Anywhere(Distribution.normal(MEAN / 2, deviation / Math.sqrt(2))));
        assertLatency(
                commits(group(protocol, nodes), nodes, network),
                MEAN + deviation * standardNormalOrderStatistic(nodes / 2, nodes - 1));
    }

    /** Flexible Paxos: ten acceptors, and phase-2 quorums of this size. */
    @ParameterizedTest
    @CsvSource({"2, 0.1111", "3, 0.2361", "4, 0.3790", "5, 0.5456", "6, 0.7456"})
    void smallerPhase2QuorumsAnswerSooner(int phase2, double expected) {
        GroupSpec group = group(
                PAXOS.with().phase1Quorum(11 - phase2).phase2Quorum(phase2).build(), 10);
        assertLatency(commits(group, 10, exponential(10)), MEAN * expected);
    }

    /** In each pair of nodes, one direction takes no time and the other an exponential one, so round trips are exponential. */
    private static NetworkSpec exponential(int nodes) {
        List<LinkSpec> links = new ArrayList<>();
        for (int from = 2; from <= nodes; from++) {
            for (int to = 1; to < from; to++) {
                links.add(new LinkSpec(
                        "n" + from,
                        "n" + to,
                        Optional.of(Distribution.exponential(MEAN)),
                        OptionalDouble.empty(),
                        OptionalLong.empty()));
            }
        }
        return new NetworkSpec(
                new Topology.Anywhere(Distribution.constant(0)),
                links,
                Optional.empty(),
                OptionalLong.empty(),
                0,
                0,
                0,
                false);
    }

    private static void assertLatency(SummaryStatistics seen, double expected) {
        double error = seen.getStandardDeviation() / Math.sqrt((double) seen.getN());
        assertThat(seen.getN()).isGreaterThan(5_000);
        assertThat(seen.getMean()).isCloseTo(expected, within(5 * error));
        assertThat(error).as("sampling error").isLessThan(0.02 * expected);
    }

    private static SummaryStatistics commits(GroupSpec group, int nodes, NetworkSpec network) {
        ClusterSpec spec = undisturbed(group, network, WRITES);
        SummaryStatistics seen = new SummaryStatistics();
        for (Operation operation : Trial.run(spec, nodes, 1).history().operations()) {
            if (operation.outcome() == Outcome.OK
                    && operation.intendedNanos() >= spec.measure().warmupNanos()) {
                seen.addValue((double) operation.latencyNanos());
            }
        }
        return seen;
    }

    private static ClusterSpec undisturbed(GroupSpec group, NetworkSpec network, OperationMix mix) {
        WorkloadSpec workload = new WorkloadSpec(
                new ClientSpec(List.of(), Optional.of(Distribution.constant(0))),
                new ArrivalSpec.Closed(1, Optional.of(Distribution.constant(100 * MILLI))),
                mix,
                new KeySpec.Uniform(10),
                8,
                10 * SECOND,
                1_000 * SECOND);
        MeasureSpec measure = new MeasureSpec(1_250 * SECOND, 250 * SECOND, SECOND, false);
        return ClusterSpec.of(group, network, measure).with(workload);
    }

    /** Returns the mean of the k-th smallest of m standard normal variates. */
    private static double standardNormalOrderStatistic(int k, int m) {
        NormalDistribution normal = new NormalDistribution(0, 1);
        double ways = m * CombinatoricsUtils.binomialCoefficientDouble(m - 1, k - 1);
        return new SimpsonIntegrator(10, SimpsonIntegrator.SIMPSON_MAX_ITERATIONS_COUNT)
                .integrate(
                        1_000_000,
                        x -> {
                            double below = normal.cumulativeProbability(x);
                            return x * ways * Math.pow(below, k - 1) * Math.pow(1 - below, m - k) * normal.density(x);
                        },
                        -10,
                        10);
    }
}
