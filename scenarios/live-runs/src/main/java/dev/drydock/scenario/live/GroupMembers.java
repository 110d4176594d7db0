package dev.drydock.scenario.live;

import dev.drydock.engine.Phase;
import dev.drydock.live.conduct.Member;
import dev.drydock.live.conduct.RunPlan;
import dev.drydock.live.fleet.ProcessAddress;
import dev.drydock.live.plan.Address;
import dev.drydock.live.plan.LinkPlan;
import dev.drydock.live.plan.NodePart;
import dev.drydock.live.plan.NodePart.ClockPlan;
import dev.drydock.live.plan.Plans;
import dev.drydock.live.plan.Security;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.TimeRange;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.cluster.ProtocolSpec;
import dev.drydock.sim.fault.FaultPlan;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.sim.fault.FaultTraits.Effect;
import dev.drydock.sim.network.Endpoints;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.operator.Agenda;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The nodes of a consensus group as processes. */
final class GroupMembers {

    /** Shortest delay between nodes that gets a {@link #warning}. */
    private static final long LONG_DELAY_NANOS = 50_000_000;

    private static final long LONGEST_LINGER_NANOS = 60_000_000_000L;

    private final ClusterSpec spec;
    private final Member.Limits limits;
    private final boolean trace;
    private final RandomStream random;

    GroupMembers(ClusterSpec spec, Member.Limits limits, boolean trace, RandomStream random) {
        this.spec = spec;
        this.limits = limits;
        this.trace = trace;
        this.random = random;
    }

    /** Names of the nodes, in the order of their numbers. */
    List<String> names() {
        return spec.group().nodes().stream().map(NodeId::toString).toList();
    }

    /** The part of the run plan that describes the group. */
    RunPlan.Group plan(RandomStreams streams) {
        return new RunPlan.Group(
                spec.group().nodes(),
                spec.group().members(),
                spec.leastMembers(),
                spec.group()::named,
                new FaultPlan(spec.faults(), spec.measure().durationNanos(), streams::stream),
                new Agenda(spec.operator(), spec.measure().durationNanos(), streams::stream),
                StoreLoadPlan.site(spec, spec.group().places().getFirst(), false),
                spec.measure().startsRunning() && spec.group().protocol().electsLeader(),
                lingerNanos(streams),
                spec.group().protocol().learners());
    }

    /**
     * Draws how long the load waits once there is a leader. Its heartbeats and quorum checks count from its election, so faults would
     * otherwise meet them at one phase in every trial.
     */
    private long lingerNanos(RandomStreams streams) {
        long timeout = spec.group()
                .protocol()
                .tuning()
                .timeout()
                .map(TimeRange::maxNanos)
                .orElse(0L);
        return spec.faults().isEmpty()
                ? 0
                : Phase.draw(streams.stream("phases/heartbeats"), Math.min(timeout, LONGEST_LINGER_NANOS));
    }

    /** Names of the initial members. */
    List<String> voters() {
        return spec.group().members().stream().map(NodeId::toString).toList();
    }

    /** Places the nodes at the first of these addresses. */
    List<Member> at(List<ProcessAddress> addresses, Security security) {
        List<Member> members = new ArrayList<>();
        SortedMap<Integer, Address> peers = new TreeMap<>();
        SortedMap<Integer, Address> clients = new TreeMap<>();
        for (NodeId node : spec.group().nodes()) {
            peers.put(node.number(), addresses.get(node.number() - 1).peer());
            clients.put(node.number(), addresses.get(node.number() - 1).client());
        }
        for (NodeId node : spec.group().nodes()) {
            ProcessAddress at = addresses.get(node.number() - 1);
            NodePart part = part(node, peers, clients, security, at.folder());
            members.add(new Member(node.toString(), Member.Kind.NODE, part, at, limits));
        }
        return members;
    }

    private NodePart part(
            NodeId node,
            SortedMap<Integer, Address> peers,
            SortedMap<Integer, Address> clients,
            Security security,
            String folder) {
        GroupSpec group = spec.group();
        requireOwnTimers(group.protocol());
        if (group.protocol().provider().records().isEmpty()) {
            throw new InputException(
                    "a live run needs a protocol whose provider lists its journal records in records(); "
                            + group.protocol().provider().name() + " lists none, so simulate it with `drydock run`");
        }
        return new NodePart(
                node.number(),
                group.protocol().provider().name(),
                Plans.json().valueToTree(group.protocol().options()),
                group.members().stream().map(NodeId::number).toList(),
                peers,
                clients,
                links(node),
                security,
                folder,
                group.initialLog().isEmpty() ? 0 : group.initialLog().get(node.number() - 1),
                clock(),
                trace,
                group.leaders().isEmpty() ? 0 : group.leaders().getFirst().number(),
                spec.disk().blocking(),
                spec.workload().map(WorkloadSpec::valueBytes).orElse(0),
                spec.workload().map(WorkloadSpec::giveUpNanos).orElse(0L));
    }

    private static <O extends Record> void requireOwnTimers(ProtocolSpec<?, ?, O> protocol) {
        if (!protocol.provider().tick(protocol.options()).isZero()
                || protocol.provider().leaderTimer(protocol.options()).isPresent()) {
            throw new InputException(
                    "live runs of Drydock's own nodes neither count ticks nor watch connections: set"
                            + " nodes.raft.ticks and nodes.raft.watchConnections to false, or run the real system with --system");
        }
    }

    /** The conditions from a node to each other one, by its number. */
    SortedMap<Integer, LinkPlan> links(NodeId node) {
        NetworkSpec network = spec.network();
        Endpoints endpoints = new Endpoints(spec.group().places(), List.of(), Optional.empty());
        SortedMap<Integer, LinkPlan> links = new TreeMap<>();
        for (NodeId peer : spec.group().nodes()) {
            if (!peer.equals(node)) {
                Endpoints.Way way = endpoints.way(node.number() - 1, peer.number() - 1, network);
                links.put(peer.number(), Quantiles.link(way, network, network.duplicate()));
            }
        }
        return links;
    }

    /** A sentence for a real system, if its nodes freeze while many of their messages wait for the planned delay. */
    Optional<String> warning() {
        long longest = spec.group().nodes().stream()
                .flatMap(node -> links(node).values().stream())
                .mapToLong(link -> link.delay().median())
                .max()
                .orElse(0);
        boolean freezes = spec.faults().stream()
                .flatMap(fault -> FaultTraits.of(fault).stream())
                .anyMatch(traits -> traits.has(Effect.FREEZES_NODES));
        return freezes && longest >= LONG_DELAY_NANOS
                ? Optional.of("A real system's node delays its own messages, so a pause also holds those of its last "
                        + longest / 1_000_000 + " ms. Simulated ones still arrive.")
                : Optional.empty();
    }

    private ClockPlan clock() {
        ClockSpec clock = spec.clock();
        long offset = random.nextBetween(clock.offsetMinNanos(), clock.offsetMaxNanos());
        double drift = clock.driftMinPpm() + (clock.driftMaxPpm() - clock.driftMinPpm()) * random.nextDouble();
        return new ClockPlan(offset, drift);
    }
}
