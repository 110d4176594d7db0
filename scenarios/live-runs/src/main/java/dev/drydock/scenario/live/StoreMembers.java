package dev.drydock.scenario.live;

import dev.drydock.live.conduct.Member;
import dev.drydock.live.fleet.Installation;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.outcome.FailedAttempts;
import dev.drydock.live.outcome.TrialData.Attempted;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.StorePlan;
import dev.drydock.live.plan.StreamLinks;
import dev.drydock.live.plan.SystemPart;
import dev.drydock.live.system.RealSystem;
import dev.drydock.live.system.StoreSystem;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.NodeId;
import dev.drydock.raft.RaftOptions;
import dev.drydock.scenario.live.LiveTrials.LiveOptions;
import dev.drydock.sim.cluster.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A scenario's group as the nodes of a real store, such as etcd, which serve its workload. */
final class StoreMembers {
    private final ClusterSpec cluster;
    private final StoreSystem system;
    private final SystemChoice choice;
    private final Member.Limits limits;
    private final StorePlan plan;
    private final RealSystem nodes;
    private final boolean proxied;

    /** @throws InputException if the system cannot do what the scenario asks of its nodes */
    StoreMembers(ClusterSpec cluster, StoreSystem system, LiveOptions options) {
        this.cluster = cluster;
        this.system = system;
        this.choice = options.system().orElseThrow();
        this.limits = options.limits();
        if (!(cluster.group().protocol().options() instanceof RaftOptions raft)) {
            throw new InputException("--system " + choice.name()
                    + " takes its timeouts from nodes.raft, so the protocol must be raft, not "
                    + cluster.group().protocol().provider().name() + ": add --set nodes.group.protocol=raft");
        }
        this.plan = new StorePlan(
                system.id(),
                raft.heartbeat().toNanos(),
                raft.electionTimeout().minNanos(),
                raft.preVote(),
                choice.optionsOf(system.options()));
        this.nodes = system.nodes(plan);
        this.proxied = choice.ownNetworks() && RealNodes.needsProxies(cluster);
        RealNodes real = new RealNodes(nodes.name(), choice.ownNetworks(), ", or leave out --fleet local");
        real.require(cluster);
        real.refuseIf(
                !cluster.group().leaders().isEmpty() || !raft.preferredLeaders().isBlank(),
                "a chosen leader",
                "remove nodes.group.leader and nodes.raft.preferredLeaders");
        real.refuseIf(
                cluster.group().protocol().readsMayBeStale() && !system.readsLocally(plan),
                "nodes.raft.reads: stale alone",
                system.options().containsKey("reads")
                        ? "add --system-option reads="
                                + system.options().get("reads").getLast() + ", or remove the key"
                        : "remove the key");
        real.refuseIf(options.trace(), "a trace of messages", "remove --trace");
    }

    StorePlan plan() {
        return plan;
    }

    /** Returns true if clients read at the nearest node, whatever the scenario says. */
    boolean readsLocally() {
        return system.readsLocally(plan);
    }

    Installation programs() {
        return choice.installation(nodes::installation);
    }

    /** Returns the name of the system with its version. */
    String measured(String version) {
        return (nodes.name() + " " + version).strip();
    }

    /** Returns the sentences that say how the real system ran, and how it differs from the scenario. */
    List<String> notes() {
        return Stream.concat(
                        choice.note().stream(),
                        Stream.of(
                                "Of the settings under nodes, " + nodes.name()
                                        + " got the count and the timeouts; the others"
                                        + (proxied ? "" : ", and the latency between nodes,")
                                        + " apply only to the simulation. Its elections and messages are not measured.",
                                "Clients of " + nodes.name()
                                        + " give up a write whose outcome is unknown; simulated clients repeat it."
                                        + " Any redirects are their own search for the leader."))
                .toList();
    }

    /** Returns a warning if the load generator's queue had a part in timeouts. */
    List<String> warnings(List<Attempted> operations) {
        boolean queued = operations.stream()
                .flatMap(each -> each.failures().stream())
                .anyMatch(each -> each.how() == FailedAttempts.How.QUEUED);
        return queued
                ? List.of(nodes.name() + " fell behind, so operations queued in the load generator and timed out."
                        + " Late answers do not count as throughput. To measure the capacity, use workload.arrivals.closed"
                        + " with at most a few hundred clients.")
                : List.of();
    }

    /** Places the nodes at the first of the run's addresses. */
    List<Member> at(List<ProcessAddress> all, GroupMembers group) {
        List<ProcessAddress> own = all.subList(0, cluster.group().count());
        List<SystemPart.Ports> ports = IntStream.range(0, own.size())
                .mapToObj(i -> announced(i + 1, own.get(i)))
                .toList();
        return cluster.group().nodes().stream()
                .map(node -> {
                    ProcessAddress at = own.get(node.number() - 1);
                    SystemPart part = new SystemPart(
                            plan,
                            node.number(),
                            node.toString(),
                            ports.get(node.number() - 1),
                            ports,
                            at.folder(),
                            limits.heapBytes(),
                            links(node, own, group));
                    return RealNodes.member(node.toString(), part, at, limits);
                })
                .toList();
    }

    private SystemPart.Ports announced(int node, ProcessAddress at) {
        return proxied
                ? new SystemPart.Ports(
                        at.client(),
                        StreamLinks.announced(node, at.peer().port()),
                        StreamLinks.announced(node, at.other().port()))
                : RealNodes.ports(at);
    }

    private Optional<StreamLinks> links(NodeId node, List<ProcessAddress> own, GroupMembers group) {
        ProcessAddress any = own.getFirst();
        return proxied
                ? Optional.of(new StreamLinks(
                        own.stream()
                                .map(ProcessAddress::peer)
                                .map(Address::host)
                                .toList(),
                        List.of(any.peer().port(), any.other().port()),
                        group.links(node)))
                : Optional.empty();
    }
}
