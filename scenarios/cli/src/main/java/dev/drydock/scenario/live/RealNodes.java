package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.protocol.InputException;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.random.Distribution;
import java.util.List;

/**
 * What the nodes of a real system can do in a live run.
 *
 * @param system its name in sentences
 * @param linked true if proxies between its nodes can delay and cut their messages
 * @param linkRemedy ends the refusal of what needs such proxies, if they can be had; otherwise empty
 */
record RealNodes(String system, boolean linked, String linkRemedy) {
    /** For the Java machine that runs a program; the rest of the container's memory is the program's. */
    private static final long SUPERVISOR_HEAP_BYTES = 48L << 20;

    /** Up to this mean latency, the real network between the processes can take the place of the scenario's. */
    static final long LOCAL_NANOS = 1_000_000;

    private static final List<RandomFault> OF_NODES = List.of(RandomFault.CRASH, RandomFault.PAUSE, RandomFault.SLOW);
    private static final List<RandomFault> OF_LINKS =
            List.of(RandomFault.PARTITION, RandomFault.ONE_WAY, RandomFault.PARTIAL);

    /**
     * Checks a group's settings and faults.
     *
     * @throws InputException if the real system cannot do what they ask
     */
    void require(ClusterSpec cluster) {
        refuseIf(
                !cluster.operator().isEmpty() || !cluster.group().spares().isEmpty(),
                "changes of members",
                "remove operator and nodes.group.spares");
        refuseIf(!cluster.group().initialLog().isEmpty(), "initial logs", "remove nodes.group.initialLog");
        refuseIf(!cluster.clock().equals(ClockSpec.TRUE), "wrong clocks", "remove nodes.clock");
        NetworkSpec network = cluster.network();
        refuseIf(!linked && !isPlain(network), "losses or delays above 1ms", "remove network" + linkRemedy);
        requireStream(
                network.loss() + network.duplicate() + network.reorder() > 0
                        || network.links().stream().anyMatch(link -> link.loss().orElse(0) > 0),
                "under network");
        cluster.faults().forEach(this::require);
    }

    private static boolean isPlain(NetworkSpec network) {
        return network.topology() instanceof Topology.Anywhere(Distribution latency)
                && latency.mean() <= LOCAL_NANOS
                && network.links().isEmpty()
                && network.jitter().isEmpty()
                && network.loss() + network.duplicate() + network.reorder() == 0;
    }

    private void requireStream(boolean broken, String where) {
        refuseIf(
                broken,
                "lost, repeated or reordered messages",
                "they speak TCP, which has none; remove loss, duplicate and reorder " + where);
    }

    private void require(FaultSpec spec) {
        switch (spec) {
            case FaultSpec.Once once -> require(once.fault());
            case FaultSpec.Repeated repeated -> require(repeated.fault());
            case FaultSpec.RollingRestart rolling -> {}
            case FaultSpec.RandomFaults random -> random.kinds().forEach(this::require);
        }
    }

    private void require(RandomFault kind) {
        boolean ofLinks = OF_LINKS.contains(kind);
        refuseIf(
                !OF_NODES.contains(kind) && !(linked && ofLinks),
                "random faults of the kind " + kind.text(),
                linked
                        ? "use crash, pause, slow, partition, oneWay or topology"
                        : "use crash, pause or slow" + (ofLinks ? linkRemedy : ""));
    }

    private void require(Fault fault) {
        refuseIf(fault instanceof Fault.Crash crash && crash.torn(), "torn writes", "remove torn");
        refuseIf(fault instanceof Fault.Crash crash && crash.wipe(), "empty disks", "remove wipe");
        boolean ofNodes = fault instanceof Fault.Crash
                || fault instanceof Fault.Restart
                || fault instanceof Fault.Pause
                || fault instanceof Fault.Slow;
        boolean ofLinks = fault instanceof Fault.Partition
                || fault instanceof Fault.Isolate
                || fault instanceof Fault.OneWay
                || fault instanceof Fault.PartialPartition
                || fault instanceof Fault.Network;
        refuseIf(
                !ofNodes && !(linked && ofLinks),
                "the fault '" + fault.text() + "'",
                linked
                        ? "use crash, restart, rollingRestart, pause, slow, partition, isolate, oneWay, topology or network"
                        : "use crash, restart, rollingRestart, pause or slow" + (ofLinks ? linkRemedy : ""));
        requireStream(
                fault instanceof Fault.Network worse && worse.loss() + worse.duplicate() + worse.reorder() > 0,
                "from the fault network");
    }

    void refuseIf(boolean asked, String what, String remedy) {
        if (asked) {
            throw new InputException(
                    "live runs do not support " + what + " on the nodes of a real " + system + ": " + remedy);
        }
    }

    /** Returns the process that runs a program of the system within these limits. */
    static Member member(String name, SystemPart part, ProcessAddress at, Member.Limits limits) {
        return new Member(
                name,
                part.isNode() ? Member.Kind.NODE : Member.Kind.AGENT,
                part,
                at,
                new Member.Limits(limits.processors(), limits.memoryBytes(), SUPERVISOR_HEAP_BYTES));
    }

    static SystemPart.Ports ports(ProcessAddress at) {
        return new SystemPart.Ports(at.client(), at.peer(), at.other());
    }
}
