package dev.drydock.sim.cluster;

import dev.drydock.engine.node.HeadStart;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.record.course.OperationRules;
import dev.drydock.record.course.TimelineRecorder;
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
import dev.drydock.sim.workload.ConnectionResets;
import dev.drydock.sim.workload.Destination;
import dev.drydock.sim.workload.Diagnosis;
import dev.drydock.sim.workload.NodeNames;
import dev.drydock.sim.workload.NodeSessions;
import dev.drydock.sim.workload.SlowFaults;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of one simulated group or shard, wired together. Clients and faults are those of its {@link Store}. */
final class Cluster<S, M extends Message> {
    final Store<S, M> store;
    final Simulation simulation;
    final Tracing tracing;
    final Network network;
    final List<SimNode<S, M>> nodes = new ArrayList<>();
    final Recorder<S> recorder;

    /** Null without clients. */
    Destination destination;

    /** Null unless the workload has a topology. */
    final TopologyRequests topology;

    /** Null without one. */
    Operator operator;

    final Membership membership;
    final Replicas replicas;
    final NodeLinks links;
    final boolean resetsConnections;
    final SimulatedNodes means;
    final ClusterSpec spec;
    private final ProtocolSpec<S, M, ?> protocol;

    /** True if its nodes may have to wait for a core. */
    private final boolean sharesCores;

    /** Null if the nodes do not run in containers. */
    final GroupNodes containers;

    /** Null unless nodes serve only in a quorum. */
    private NodeSessions sessions;

    /** Null unless there are clients that notice closed connections. */
    private final ConnectionResets resets;

    /**
     * Builds a cluster at time 0, not started.
     *
     * @param course takes its events
     * @param world a new simulation, or its prelude if the nodes start before the clients, the faults and the operator
     * @param resident a component that runs at its nodes, such as a registry; or null
     */
    Cluster(
            Store<S, M> store,
            ClusterSpec spec,
            TimelineRecorder course,
            Simulation world,
            Tracing tracing,
            Resident resident) {
        this.store = store;
        this.spec = spec;
        protocol = store.protocol;
        simulation = world.main();
        this.tracing = tracing;
        GroupSpec group = spec.group();
        network = new Network(world, spec.network(), endpoints(resident != null), tracing);
        membership = new Membership(group.members(), protocol.learners(), spec.leastMembers());
        replicas = new Replicas(group.count());
        replicas.watch(this::isMemberAndUp);
        membership.beforeChange(replicas::noteLags);
        Surroundings plain = new Surroundings(
                world, network, group.nodes(), membership, spec.disk(), spec.cpu(), spec.clock(), tracing);
        Surroundings around = resident == null ? plain : plain.replicating(resident::machine);
        links = new NodeLinks(around, nodes::get);
        InvariantChecks<S> invariants =
                new InvariantChecks<>(protocol.invariants(), around.nodes(), tracing.witness(), replicas);
        recorder = new Recorder<>(spec, invariants, around, store.recorder, course);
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
        sharesCores = (isShard() && spec.cpu().takesTime())
                || group.containers().isPresent()
                || spec.cpu().sharedMillicores().isPresent();
        recorder.accounts = new NodeAccounts(
                around,
                nodes,
                spec.network().bitsPerSecond().isPresent(),
                group.containers().isPresent() || isShard());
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
        means = new SimulatedNodes(List.copyOf(nodes), network, membership, recorder.leadership::leader, group::named);
        containers = group.containers().map(each -> new GroupNodes(this, each)).orElse(null);
    }

    private boolean isShard() {
        return store.spec.group().shards().isPresent();
    }

    /** Boots the nodes, except those that wait for their containers. */
    void start() {
        for (SimNode<S, M> node : nodes) {
            if (containers == null && !spec.group().down().contains(new NodeId(node.index() + 1))) {
                node.start();
            }
        }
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
        FaultPlan faults = store.faults;
        if (faults != null && faults.endless().isPresent()) {
            return faults.endless().map(fault -> "the fault '" + fault.text() + "' has no end; give it 'for'");
        } else if (network.isPartitioned()) {
            return Optional.of("links were still cut at the end");
        }
        return majorityRuns() ? Optional.empty() : Optional.of("no majority was running at the end");
    }

    /** Returns one of the nodes that halted without a disk's fault, if the group lacks a majority only because of them. */
    Optional<SimNode<S, M>> haltedForNothing() {
        return nodes.stream()
                .filter(node -> node.ownHalt().isPresent())
                .findFirst()
                .filter(any -> ClientProgress.hasHalted(
                        links, node -> nodes.get(node).ownHalt().isPresent()));
    }

    private Endpoints endpoints(boolean registry) {
        List<Place> places = spec.group().places();
        List<Place> registrySites = registry ? places : List.of();
        Optional<Place> operator =
                spec.operator().isEmpty() && !isShard() ? Optional.empty() : Optional.of(places.getFirst());
        if (spec.workload().isEmpty()) {
            return new Endpoints(places, List.of(), Optional.empty(), operator, registrySites);
        }
        var clients = spec.workload().get().clients();
        return new Endpoints(places, store.spec.clientSites(), clients.oneWay(), operator, registrySites);
    }

    private <O extends Record> void addNodes(
            GroupSpec group, ProtocolSpec<S, M, O> protocol, Surroundings around, NodeObserver<S> listener) {
        long tick = protocol.provider().tick(protocol.options()).toNanos();
        NodeObserver<S> observer = watchingConnections(protocol, around, listener);
        Protocol<S, M> shared = store.instance;
        for (int number = 1; number <= group.count(); number++) {
            Protocol<S, M> own = group.leaders().isEmpty()
                    ? shared
                    : store.watched(new HeadStart<>(shared, group.leaders().getFirst()));
            SimNode<S, M> node = new SimNode<>(number, own, around, observer, replicas);
            node.limitPending(protocol.maxPending());
            node.checkEffects(
                    recorder.invariants.intact(),
                    (seen, state) -> recorder.invariants.acted(simulation.now(), node.index(), seen, state));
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

    /** Starts to follow what keeps it from answering clients. */
    GroupCondition diagnose(OperationRules rules, NodeNames names) {
        means.slow = new SlowFaults(simulation, names);
        GroupCondition condition = recorder.diagnose(spec, links.around(), nodes, means.slow, rules);
        recorder.laggards = new Laggards(this, condition, spec.measure().window());
        watchHolds(protocol);
        if (spec.workload().orElseThrow().isKeyless()) {
            condition.needsNoMajority();
        }
        return condition;
    }

    /** Opens it to clients, as the shard with this index among the conditions of their causes. */
    Destination open(OperationCauses causes, int shard) {
        Diagnosis diagnosis =
                new Diagnosis(causes, shard, network, protocol.tuning(), sharesCores, means.slow, recorder.accounts);
        if (protocol.whyNotRepeatable().isPresent()) {
            diagnosis.lacksControl();
        }
        destination = new Destination(links.around(), spec.workload().orElseThrow(), diagnosis, sessions, resets);
        if (topology != null) {
            destination.onSetUp(topology::replied);
        }
        nodes.forEach(node -> diagnosis.add(node.observe(destination)));
        return destination;
    }

    void addOperator() {
        Agenda agenda = new Agenda(spec.operator(), spec.measure().durationNanos(), simulation::stream);
        operator = new SimulatedOperator(simulation, agenda, means, membership, recorder, network, tracing);
    }
}
