package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.RegistryLink;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.plan.SystemPlan;
import dev.drydock.live.system.RealSystem;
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
import java.util.Optional;

/** A scenario's group as the nodes of a real ZooKeeper, etcd or Consul, and the agents that belong to them. */
final class RegistryMembers {
    /** For the Java machine that runs a program; the rest of the container's memory is the program's. */
    private static final long SUPERVISOR_HEAP_BYTES = 32L << 20;

    /** Up to this mean latency, the real network between the processes takes the place of the scenario's. */
    private static final long LOCAL_NANOS = 1_000_000;

    private static final String AGENT = "-agent";
    private static final List<RandomFault> RANDOM_FAULTS =
            List.of(RandomFault.CRASH, RandomFault.PAUSE, RandomFault.SLOW);

    private final ClusterSpec cluster;
    private final SystemPlan system;
    private final Member.Limits limits;

    /** @throws InputException if the real system cannot do what the scenario asks of its nodes */
    RegistryMembers(ClusterSpec cluster, SystemPlan system, Member.Limits limits) {
        this.cluster = cluster;
        this.system = system;
        this.limits = limits;
        refuseIf(cluster.workload().isPresent(), "a workload", "remove workload");
        refuseIf(
                !cluster.operator().isEmpty() || !cluster.group().spares().isEmpty(),
                "changes of members",
                "remove operator and nodes.group.spares");
        refuseIf(!cluster.group().initialLog().isEmpty(), "initial logs", "remove nodes.group.initialLog");
        refuseIf(!cluster.clock().equals(ClockSpec.TRUE), "wrong clocks", "remove nodes.clock");
        refuseIf(!isPlain(cluster.network()), "losses or delays above 1ms", "remove network");
        cluster.faults().forEach(this::requirePossible);
    }

    private static boolean isPlain(NetworkSpec network) {
        return network.topology() instanceof Topology.Anywhere(Distribution latency)
                && latency.mean() <= LOCAL_NANOS
                && network.links().isEmpty()
                && network.jitter().isEmpty()
                && network.loss() + network.duplicate() + network.reorder() == 0;
    }

    private void requirePossible(FaultSpec spec) {
        switch (spec) {
            case FaultSpec.Once once -> require(once.fault());
            case FaultSpec.Repeated repeated -> require(repeated.fault());
            case FaultSpec.RollingRestart rolling -> {}
            case FaultSpec.RandomFaults random ->
                random.kinds()
                        .forEach(kind -> refuseIf(
                                !RANDOM_FAULTS.contains(kind),
                                "random faults of the kind " + kind.text(),
                                "use crash, pause or slow"));
        }
    }

    private void require(Fault fault) {
        refuseIf(fault instanceof Fault.Crash crash && crash.torn(), "torn writes", "remove torn");
        boolean possible = fault instanceof Fault.Crash
                || fault instanceof Fault.Restart
                || fault instanceof Fault.Pause
                || fault instanceof Fault.Slow;
        refuseIf(!possible, "the fault '" + fault.text() + "'", "use crash, restart, rollingRestart, pause or slow");
    }

    private void refuseIf(boolean asked, String what, String remedy) {
        if (asked) {
            throw new InputException("live runs do not support " + what + " on the nodes of a real "
                    + RealSystem.of(system).name() + ": " + remedy);
        }
    }

    SystemPlan system() {
        return system;
    }

    /** Returns true if each server and balancer needs an agent. */
    boolean hasAgents() {
        return system instanceof ConsulPlan;
    }

    /** Returns the sentence that says which settings the real nodes do not have. */
    String note() {
        return "The nodes are those of a real " + RealSystem.of(system).name()
                + ", so the latency under network, the protocol under nodes and its options apply only to the simulation.";
    }

    /** Places the nodes at the first of the run's addresses. */
    List<Member> nodes(List<ProcessAddress> all) {
        return cluster.group().nodes().stream()
                .map(node -> member(node.toString(), node.number(), node.toString(), all.get(node.number() - 1), all))
                .toList();
    }

    /** Returns the agent on the machine of a server or balancer. */
    Member agent(String machine, ProcessAddress at, List<ProcessAddress> all) {
        return member(machine + AGENT, SystemPart.AGENT, machine, at, all);
    }

    /** Returns true if a process is an agent, whose death is part of its server's fault and not one of its own. */
    static boolean isAgent(String process) {
        return process.endsWith(AGENT);
    }

    private Member member(String process, int number, String name, ProcessAddress at, List<ProcessAddress> all) {
        SystemPart part =
                new SystemPart(system, number, name, ports(at), nodePorts(all), at.folder(), limits.heapBytes());
        return new Member(
                process,
                part.isNode() ? Member.Kind.NODE : Member.Kind.AGENT,
                part,
                at,
                new Member.Limits(limits.processors(), limits.memoryBytes(), SUPERVISOR_HEAP_BYTES));
    }

    /** Returns how a server or balancer reaches the registry: through its agent if it has one. */
    RegistryLink link(Member.Kind kind, Optional<Member> agent, List<ProcessAddress> all) {
        boolean dns = kind == Member.Kind.BALANCER
                && system instanceof ConsulPlan consul
                && consul.reading().dns();
        return new RegistryLink(
                system,
                agent.map(each -> List.of(dns ? each.at().other() : each.at().client()))
                        .orElseGet(() -> nodePorts(all).stream()
                                .map(SystemPart.Ports::client)
                                .toList()));
    }

    private List<SystemPart.Ports> nodePorts(List<ProcessAddress> all) {
        return all.subList(0, cluster.group().count()).stream()
                .map(RegistryMembers::ports)
                .toList();
    }

    private static SystemPart.Ports ports(ProcessAddress at) {
        return new SystemPart.Ports(at.client(), at.peer(), at.other());
    }
}
