package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.ConsulPlan;
import dev.drydock.live.plan.RegistryLink;
import dev.drydock.live.plan.RegistryPlan;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.system.Systems;
import dev.drydock.protocol.InputException;
import dev.drydock.sim.cluster.ClusterSpec;
import java.util.List;
import java.util.Optional;

/** A scenario's group as the nodes of a real ZooKeeper, etcd or Consul, and the agents that belong to them. */
final class RegistryMembers {
    private static final String AGENT = "-agent";

    private final ClusterSpec cluster;
    private final RegistryPlan system;
    private final Member.Limits limits;

    /** @throws InputException if the real system cannot do what the scenario asks of its nodes */
    RegistryMembers(ClusterSpec cluster, RegistryPlan system, Member.Limits limits) {
        this.cluster = cluster;
        this.system = system;
        this.limits = limits;
        RealNodes real = new RealNodes(Systems.of(system).name(), false, "");
        real.refuseIf(cluster.workload().isPresent(), "a workload", "remove workload");
        real.require(cluster);
    }

    RegistryPlan system() {
        return system;
    }

    /** Returns true if each server and balancer needs an agent. */
    boolean hasAgents() {
        return system instanceof ConsulPlan;
    }

    /** Returns the name of the system with its version. */
    String measured(String version) {
        return (Systems.of(system).name() + " " + version).strip();
    }

    /** Returns the sentence that says which settings the real nodes do not have. */
    String note() {
        return "The nodes are those of a real " + Systems.of(system).name()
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
        SystemPart part = new SystemPart(
                system,
                number,
                name,
                RealNodes.ports(at),
                nodePorts(all),
                at.folder(),
                limits.heapBytes(),
                Optional.empty());
        return RealNodes.member(process, part, at, limits);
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
                .map(RealNodes::ports)
                .toList();
    }
}
