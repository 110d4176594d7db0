package dev.drydock.scenario.theory;

import dev.drydock.paxos.multi.MultiPaxosOptions;
import dev.drydock.raft.RaftOptions;
import dev.drydock.scenario.Drawn;
import dev.drydock.scenario.NodeGroup;
import dev.drydock.scenario.Nodes;
import dev.drydock.scenario.Scenario;
import dev.drydock.scenario.TimeShape;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.workload.ArrivalSpec;
import dev.drydock.sim.workload.ClientSpec;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.math3.util.FastMath;

/**
 * The mean latency of a write to a stable leader, if only the network takes time and its latencies are exponential: one round
 * trip of the client, and that of the follower which completes the majority. It is a limit for light load, because writes that
 * overlap wait for each other.
 */
final class QuorumTheory {
    static final String MEASURE = "write.mean";
    static final String MODEL = "a majority's round trips at light load";
    static final String SOURCE = "the mean of an order statistic of independent round trips";

    /** Far below the default election timeouts. */
    private static final double LONGEST_LATENCY = 10e6;

    /** The most operations that may be under way on average. */
    private static final double LIGHT_LOAD = 0.2;

    /** The integral is taken in steps of this many mean latencies. */
    private static final double STEP = 0.01;

    private static final int STEPS = 4000;

    private QuorumTheory() {}

    /** Returns the latency in nanoseconds; empty if the scenario has anything else that could change it. */
    static Optional<Double> of(Scenario scenario) {
        Nodes nodes = scenario.nodes().orElse(null);
        WorkloadSpec workload = scenario.workload().orElse(null);
        if (nodes == null
                || workload == null
                || !isPlain(nodes)
                || !scenario.faults().isEmpty()
                || !scenario.operator().isEmpty()
                || !scenario.parts().isEmpty()
                || !workload.clients().equals(ClientSpec.EVERYWHERE)
                || !(workload.arrivals() instanceof ArrivalSpec.Poisson arrivals)
                || !(scenario.network().topology() instanceof Topology.Anywhere anywhere)
                || !(anywhere.oneWay() instanceof Drawn latency && latency.shape() instanceof TimeShape.Exponential)
                || latency.mean() > LONGEST_LATENCY
                || !scenario.network().equals(NetworkSpec.of(anywhere))) {
            return Optional.empty();
        }
        NodeGroup group = nodes.group().orElseThrow();
        return Optional.of(latency.mean()
                        * (2 + majority(group.count() - group.learners().size())))
                .filter(nanos -> nanos / 1e9 * arrivals.perSecond() <= LIGHT_LOAD)
                .filter(nanos -> 10 * nanos < workload.timeoutNanos());
    }

    private static boolean isPlain(Nodes nodes) {
        NodeGroup group = nodes.group().orElse(null);
        return group != null
                && group.shards().isEmpty()
                && group.protocols().size() == 1
                && Stream.of(RaftOptions.DEFAULTS, MultiPaxosOptions.DEFAULTS)
                        .anyMatch(usual -> usual.equals(nodes.options().get(group.protocol())))
                && group.down().isEmpty()
                && group.spares().isEmpty()
                && group.containers().isEmpty()
                && nodes.like().isEmpty()
                && nodes.disk().equals(DiskSpec.INSTANT)
                && nodes.cpu().equals(CpuSpec.INSTANT)
                && nodes.clock().equals(ClockSpec.TRUE);
    }

    /** Returns the mean time until a majority has answered, in mean latencies: the integral of the chance that it has not. */
    private static double majority(int nodes) {
        int followers = nodes - 1;
        double sum = 0;
        for (int step = 0; step < STEPS; step++) {
            double time = (step + 0.5) * STEP;
            double waiting = FastMath.exp(-time) * (1 + time);
            double ways = 1;
            for (int answered = 0; answered < nodes / 2; answered++) {
                sum += ways * FastMath.pow(1 - waiting, answered) * FastMath.pow(waiting, followers - answered);
                ways *= (double) (followers - answered) / (answered + 1);
            }
        }
        return sum * STEP;
    }
}
