package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.text.ListText;
import dev.drydock.raft.RaftOptions;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.sim.fault.FaultTraits.Advice;
import dev.drydock.sim.fault.FaultTraits.OnRealNodes;
import dev.drydock.sim.fault.RandomFault;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.random.Distribution;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the nodes of a real system can do in a live run.
 *
 * @param system its name in sentences
 * @param linked true if proxies between its nodes can delay and cut their messages
 * @param linkRemedy ends the refusal of what needs such proxies, if they can be had; otherwise empty
 */
record RealNodes(String system, boolean linked, String linkRemedy) {
    /** For the Java machine that runs a program; the rest of the container's memory is the program's. */
    private static final long SUPERVISOR_HEAP_BYTES = 32L << 20;

    /** For one that also holds the delayed bytes of its node's links. */
    private static final long LINKED_SUPERVISOR_HEAP_BYTES = 48L << 20;

    /** Up to this mean latency, the real network between the processes can take the place of the scenario's. */
    static final long LOCAL_NANOS = 1_000_000;

    /** Passing through proxies takes longer than this, so they cannot add such a latency. */
    private static final long PROXY_NANOS = 100_000;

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
        refuseIf(!cluster.group().protocol().learners().isEmpty(), "learners", "remove nodes.group.learners");
        refuseIf(
                cluster.group().protocol().options() instanceof RaftOptions raft
                        && !raft.batchDelay().isZero(),
                "a wait for batches",
                "remove nodes.raft.batchDelay");
        refuseIf(!cluster.group().initialLog().isEmpty(), "initial logs", "remove nodes.group.initialLog");
        refuseIf(!cluster.clock().equals(ClockSpec.TRUE), "wrong clocks", "remove nodes.clock");
        NetworkSpec network = cluster.network();
        refuseIf(
                !linked && !isPlain(network, LOCAL_NANOS), "losses or delays above 1ms", "remove network" + linkRemedy);
        if (network.loss() + network.duplicate() + network.reorder() > 0
                || network.links().stream().anyMatch(link -> link.loss().orElse(0) > 0)) {
            refuse(Advice.onlyTcp("under network"));
        }
        cluster.faults().forEach(this::require);
    }

    /** Returns true if a group has delays or faults between its nodes that are worth the cost of proxies. */
    static boolean needsProxies(ClusterSpec cluster) {
        return !isPlain(cluster.network(), PROXY_NANOS)
                || cluster.faults().stream()
                        .flatMap(fault -> FaultTraits.of(fault).stream())
                        .anyMatch(traits -> traits.onRealNodes() == OnRealNodes.WITH_PROXIES);
    }

    private static boolean isPlain(NetworkSpec network, long maxNanos) {
        return network.topology() instanceof Topology.Anywhere(Distribution latency)
                && latency.mean() <= maxNanos
                && network.links().isEmpty()
                && network.jitter().isEmpty()
                && network.loss() + network.duplicate() + network.reorder() == 0;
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
        FaultTraits traits = kind.traits();
        refuseIf(
                !supports(traits) || traits.realRefusal().isPresent(),
                "random faults of the kind " + kind.text(),
                "use " + supportedKinds() + (traits.realRefusal().isEmpty() ? proxyRemedy(traits) : ""));
    }

    /** Lists the kinds of random faults that can be injected, such as {@code crash, pause or slow}. */
    private String supportedKinds() {
        List<String> kinds = Stream.of(RandomFault.values())
                .filter(kind ->
                        supports(kind.traits()) && kind.traits().realRefusal().isEmpty())
                .sorted(Comparator.comparing(kind -> kind.traits().onRealNodes()))
                .map(RandomFault::text)
                .toList();
        return ListText.of(kinds, "or");
    }

    private void require(Fault fault) {
        FaultTraits traits = fault.traits();
        refuseIf(
                !supports(traits),
                "the fault '" + fault.text() + "'",
                linked
                        ? "use crash, restart, rollingRestart, pause, slow, partition, split, isolate, oneWay, topology or network"
                        : "use crash, restart, rollingRestart, pause or slow" + proxyRemedy(traits));
        traits.realRefusal().ifPresent(this::refuse);
    }

    private boolean supports(FaultTraits traits) {
        return traits.onRealNodes() == OnRealNodes.ALWAYS
                || (linked && traits.onRealNodes() == OnRealNodes.WITH_PROXIES);
    }

    private String proxyRemedy(FaultTraits unsupported) {
        return unsupported.onRealNodes() == OnRealNodes.WITH_PROXIES ? linkRemedy : "";
    }

    private void refuse(Advice refusal) {
        refuseIf(true, refusal.problem(), refusal.remedy());
    }

    void refuseIf(boolean asked, String what, String remedy) {
        if (asked) {
            throw new InputException(
                    "live runs do not support " + what + " on the nodes of a real " + system + ": " + remedy);
        }
    }

    /** Returns the process that runs a program of the system within these limits. */
    static Member member(String name, SystemPart part, ProcessAddress at, Member.Limits limits) {
        long heapBytes = part.links().isPresent() ? LINKED_SUPERVISOR_HEAP_BYTES : SUPERVISOR_HEAP_BYTES;
        return new Member(
                name,
                part.isNode() ? Member.Kind.NODE : Member.Kind.AGENT,
                part,
                at,
                new Member.Limits(limits.processors(), limits.memoryBytes(), heapBytes));
    }

    static SystemPart.Ports ports(ProcessAddress at) {
        return new SystemPart.Ports(at.client(), at.peer(), at.other());
    }
}
