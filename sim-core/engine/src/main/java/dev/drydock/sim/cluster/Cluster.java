package dev.drydock.sim.cluster;

import dev.drydock.engine.node.HeadStart;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.FaultPlan;
import dev.drydock.sim.network.Endpoints;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.node.ForwardingObserver;
import dev.drydock.sim.node.Holds;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.node.NodeAccounts;
import dev.drydock.sim.node.NodeHost;
import dev.drydock.sim.node.NodeLinks;
import dev.drydock.sim.node.NodeObserver;
import dev.drydock.sim.node.Replicas;
import dev.drydock.sim.node.Resident;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.operator.Agenda;
import dev.drydock.sim.operator.Operator;
import dev.drydock.sim.processor.Processor;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.Clients;
import dev.drydock.sim.workload.ConnectionResets;
import dev.drydock.sim.workload.Diagnosis;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.NodeSessions;
import dev.drydock.sim.workload.SlowFaults;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of one simulated cluster, wired together. */
final class Cluster<S, M extends Message> {
    final Simulation simulation;
    final Tracing tracing;
    final Network network;
    final List<SimNode<S, M>> nodes = new ArrayList<>();
    final Recorder<S> recorder;
    final Clients clients;

    /** Null without clients. */
    OperationCauses causes;

    /** Null unless the workload has a topology. */
    final TopologyRequests topology;

    final FaultPlan faults;
    final Operator operator;
    final Membership membership;
    final Replicas replicas;
    final NodeLinks links;
    final boolean resetsConnections;
    private final SimulatedNodes means;
    /** Null if the nodes do not run in containers. */
    final GroupNodes containers;

    /** Null unless nodes serve only in a quorum. */
    private NodeSessions sessions;

    /** Null unless there are clients that notice closed connections. */
    private final ConnectionResets resets;

    /** Time of the last event of a node's container; -1 if there was none. */
    private long disturbedAt = -1;

    /**
     * Builds a cluster at time 0, not started.
     *
     * @param world a new simulation, or its prelude if the nodes start before the clients, the faults and the operator
     * @param resident a component that runs at its nodes, such as a registry; or null
     */
    Cluster(ClusterSpec spec, ProtocolSpec<S, M, ?> protocol, Simulation world, Tracing tracing, Resident resident) {
        simulation = world.main();
        this.tracing = tracing;
        GroupSpec group = spec.group();
        network = new Network(world, spec.network(), endpoints(spec, resident != null), tracing);
        membership = new Membership(group.members(), protocol.learners(), spec.leastMembers());
        replicas = new Replicas(group.count());
        Surroundings plain = new Surroundings(
                world, network, group.nodes(), membership, spec.disk(), spec.cpu(), spec.clock(), tracing);
        Surroundings around = resident == null ? plain : plain.replicating(resident::machine);
        links = new NodeLinks(around, nodes::get);
        InvariantChecks<S> invariants =
                new InvariantChecks<>(protocol.invariants(), around.nodes(), tracing.witness(), replicas);
        recorder = new Recorder<>(spec, invariants, around, this::lastDisturbance);
        if (protocol.provider().hostsGuests()) {
            recorder.catchUp =
                    new CatchUp(group.count(), node -> nodes.get(node).isRunning());
        }
        resetsConnections = group.resetsConnections();
        resets = resetsConnections && spec.workload().isPresent()
                ? new ConnectionResets(simulation, network, nodes)
                : null;
        NodeObserver<S> observer = resets == null ? recorder : new ForwardingObserver<>(recorder, resets);
        topology = spec.workload()
                .flatMap(WorkloadSpec::givenTopology)
                .map(shape -> new TopologyRequests(shape, around))
                .orElse(null);
        observer = topology == null ? observer : new ForwardingObserver<>(observer, topology);
        addNodes(group, protocol, around, resident == null ? observer : resident.hearing(observer));
        recorder.accounts = new NodeAccounts(
                around,
                nodes,
                spec.network().bitsPerSecond().isPresent(),
                group.containers().isPresent());
        if (group.containers().isEmpty() && spec.cpu().sharedMillicores().isPresent()) {
            Processor host = new Processor(world, spec.cpu().sharedMillicores().getAsLong());
            nodes.forEach(
                    node -> node.runIn(new NodeHost(host.add(1, Optional.empty()), 1, (throttled, starved) -> {})));
        }
        if (resident != null) {
            if (sessions != null) {
                resident.nodesStopWithoutQuorum();
            }
            resident.settle(around, nodes, recorder::remarked);
        }
        SlowFaults slow = new SlowFaults(simulation);
        clients = spec.workload().isPresent() ? addClients(spec.workload().get(), around, spec, slow) : null;
        if (clients != null) {
            watchHolds(protocol);
        }
        means = new SimulatedNodes(List.copyOf(nodes), network, membership, recorder.leadership::leader, group::named);
        means.slow = clients == null ? null : slow;
        faults = spec.faults().isEmpty()
                ? null
                : new FaultPlan(spec.faults(), spec.measure().durationNanos(), simulation::stream);
        operator = spec.operator().isEmpty() ? null : addOperator(spec);
        containers = group.containers().map(each -> new GroupNodes(this, each)).orElse(null);
    }

    /** Boots the nodes, except those that wait for their containers, and starts everything else. */
    void start(List<NodeId> down) {
        for (SimNode<S, M> node : nodes) {
            if (containers == null && !down.contains(new NodeId(node.index() + 1))) {
                node.start();
            }
        }
        if (clients != null) {
            clients.start();
        }
        if (faults != null) {
            faults.start(simulation, means, recorder);
        }
        if (operator != null) {
            operator.start();
        }
    }

    /** Records an event of a node's container. */
    void disturbed() {
        disturbedAt = simulation.now();
    }

    /** True if the node with this index may be a member or a learner, and is up. */
    boolean isMemberAndUp(int index) {
        NodeId node = new NodeId(index + 1);
        return nodes.get(index).isUp() && (membership.includes(node) || membership.isLearner(node));
    }

    /** True if a majority runs in every membership that may be in effect. */
    boolean majorityRuns() {
        return links.majority(links::isRunning);
    }

    /** Returns what may keep running nodes from reaching the same state now. */
    Optional<String> hindrance() {
        if (faults != null && faults.endless().isPresent()) {
            return faults.endless().map(fault -> "the fault '" + fault.text() + "' has no end; give it 'for'");
        } else if (network.isPartitioned()) {
            return Optional.of("links were still cut at the end");
        }
        return majorityRuns() ? Optional.empty() : Optional.of("no majority was running at the end");
    }

    /** Returns one of the nodes that halted without a disk's fault, if the group lacks a majority only because of them. */
    Optional<SimNode<S, M>> haltedForNothing() {
        boolean wouldRun = membership.majority(member -> {
            SimNode<S, M> node = nodes.get(member.number() - 1);
            return node.isRunning() || node.ownHalt().isPresent();
        });
        return nodes.stream()
                .filter(node -> node.ownHalt().isPresent())
                .findFirst()
                .filter(any -> wouldRun && !majorityRuns());
    }

    /**
     * Returns the time of the last disturbance: an event of a node's container, a halt, the start or end of a fault,
     * or a request of the operator or its end; -1 if there was none.
     */
    long lastDisturbance() {
        long planned = Math.max(faults == null ? -1 : faults.lastNanos(), operator == null ? -1 : operator.lastNanos());
        return Math.max(planned, Math.max(disturbedAt, recorder.lastHalt));
    }

    private static Endpoints endpoints(ClusterSpec spec, boolean registry) {
        List<Place> places = spec.group().places();
        List<Place> registrySites = registry ? places : List.of();
        Optional<Place> operator = spec.operator().isEmpty() ? Optional.empty() : Optional.of(places.getFirst());
        if (spec.workload().isEmpty()) {
            return new Endpoints(places, List.of(), Optional.empty(), operator, registrySites);
        }
        var clients = spec.workload().get().clients();
        return new Endpoints(places, spec.clientSites(), clients.oneWay(), operator, registrySites);
    }

    private <O extends Record> void addNodes(
            GroupSpec group, ProtocolSpec<S, M, O> protocol, Surroundings around, NodeObserver<S> listener) {
        long tick = protocol.provider().tick(protocol.options()).toNanos();
        NodeObserver<S> observer = watchingConnections(protocol, around, listener);
        Protocol<S, M> shared = protocol.create();
        for (int number = 1; number <= group.count(); number++) {
            Protocol<S, M> own = group.leaders().isEmpty()
                    ? shared
                    : new HeadStart<>(shared, group.leaders().getFirst());
            SimNode<S, M> node = new SimNode<>(number, own, around, observer, replicas);
            if (tick > 0) {
                node.countTicks(tick);
            }
            if (!group.initialLog().isEmpty()) {
                node.disk()
                        .preload(protocol.provider()
                                .journalHolding(group.initialLog().get(number - 1)));
            }
            nodes.add(node);
        }
    }

    private <O extends Record> NodeObserver<S> watchingConnections(
            ProtocolSpec<S, M, O> protocol, Surroundings around, NodeObserver<S> listener) {
        Optional<TimerName> watched = protocol.provider().leaderTimer(protocol.options());
        if (watched.isEmpty()) {
            return listener;
        }
        LeaderConnections<S> connections = new LeaderConnections<>(around, nodes, watched.get(), listener);
        protocol.provider().quorumTimer(protocol.options()).ifPresent(timer -> {
            sessions = new NodeSessions(
                    simulation,
                    network,
                    around.nodes().size(),
                    node -> nodes.get(node).isRunning());
            if (resets != null) {
                sessions.onClose(resets::close);
            }
            connections.requireQuorum(timer, sessions);
        });
        return connections;
    }

    private <O extends Record> void watchHolds(ProtocolSpec<S, M, O> protocol) {
        Holds holds = recorder.accounts.holds;
        recorder.holding = (state, node) -> holds.set(
                node, protocol.provider().hold(protocol.options(), state).orElse(null));
    }

    private Clients addClients(WorkloadSpec workload, Surroundings around, ClusterSpec spec, SlowFaults slow) {
        ProtocolProvider<?, ?, ?> provider = spec.group().protocol().provider();
        WorkloadSpec resolved = workload.with(workload.clients().resolved(provider.servesAnywhere()))
                .withResend(workload.resendsTo(provider));
        GroupCondition condition = recorder.diagnose(spec, around, nodes, slow);
        causes = new OperationCauses(
                spec.measure().window(), condition, workload.timeoutNanos(), workload.giveUpNanos());
        if (!workload.resendsTo(provider)) {
            causes.endAtTimeout();
        }
        if (spec.clientPlaces().stream().distinct().count() <= PlaceMeasures.MOST_PLACES) {
            causes.splitByPlace(spec.clientPlaces());
        }
        recorder.laggards = new Laggards(this, condition, spec.measure().window());
        Diagnosis diagnosis = new Diagnosis(
                causes,
                network,
                spec.group().protocol().tuning(),
                spec.group().containers().isPresent()
                        || spec.cpu().sharedMillicores().isPresent(),
                slow,
                recorder.accounts);
        if (spec.group().protocol().whyNotRepeatable().isPresent()) {
            diagnosis.lacksControl();
        }
        Clients all = new Clients(
                around,
                resolved,
                spec.measure().window(),
                recorder,
                diagnosis,
                spec.callers().size());
        if (workload.keys() instanceof KeySpec.Conflicts conflicts && conflicts.share() == 0) {
            condition.rules().sharesNoKeys();
        }
        if (workload.isKeyless()) {
            condition.needsNoMajority();
        }
        if (topology != null) {
            all.onSetUp(topology::replied);
        }
        if (provider.storesIntegers()) {
            all.writeIntegers();
        }
        all.connectThrough(sessions, resets);
        nodes.forEach(node -> diagnosis.add(node.observe(all)));
        for (int site = 0; site < network.sites(); site++) {
            network.attach(nodes.size() + site, all);
        }
        return all;
    }

    private Operator addOperator(ClusterSpec spec) {
        Agenda agenda = new Agenda(spec.operator(), spec.measure().durationNanos(), simulation::stream);
        return new SimulatedOperator(simulation, agenda, means, membership, recorder, network, tracing);
    }
}
