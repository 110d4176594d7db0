package dev.drydock.sim.cluster;

import dev.drydock.protocol.InputException;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.ProtocolProvider;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Verdict;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationCauses;
import dev.drydock.record.course.OperationRules;
import dev.drydock.record.course.TimelineRecorder;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.StreamScope;
import dev.drydock.sim.fault.FaultPlan;
import dev.drydock.sim.node.Resident;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.operator.Operator;
import dev.drydock.sim.shard.ShardVerdicts;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.Clients;
import dev.drydock.sim.workload.Destination;
import dev.drydock.sim.workload.Diagnosis;
import dev.drydock.sim.workload.KeySpec;
import dev.drydock.sim.workload.NodeNames;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The groups of a trial, which are one or many shards, with what they share: clients, statistics, causes and faults. */
final class Store<S, M extends Message> {
    final ClusterSpec spec;
    final ProtocolSpec<S, M, ?> protocol;

    /** Serves the nodes of all groups. */
    final Protocol<S, M> instance;

    final Simulation simulation;
    final SharedRecorder recorder;
    final Throwers<S, M> throwers = new Throwers<>();
    final List<Cluster<S, M>> groups = new ArrayList<>();

    /** The group that the trace and the witness see. */
    final Cluster<S, M> shown;

    /** Null without shards. */
    final Shards shards;

    /** Null without a workload. */
    final Clients clients;

    /** Null without clients. */
    OperationCauses causes;

    /** Null if there are none. */
    final FaultPlan faults;

    /** The one that has the scenario's tasks; null if there are none. */
    final Operator operator;

    /** True while a machine of shards is due to return. */
    BooleanSupplier awaitsMachines = () -> false;

    /**
     * Builds a store at time 0, not started. The order in which its parts are created is part of the trace.
     *
     * @param world a new simulation, or its prelude if the nodes start before the clients, the faults and the operator
     * @param resident a component that runs at its nodes, such as a registry; or null
     */
    Store(ClusterSpec spec, ProtocolSpec<S, M, ?> protocol, Simulation world, Tracing tracing, Resident resident) {
        this.spec = spec;
        this.protocol = protocol;
        tracing.nameNodes(spec.group().naming());
        if (protocol.runsPrograms()) {
            tracing.wordDetails(ProgramTrace::text);
        }
        instance = watched(protocol.create());
        simulation = world.main();
        recorder = new SharedRecorder(spec, simulation, tracing);
        int count = spec.division().shards();
        if (tracing.shownShard() < 1 || tracing.shownShard() > count) {
            throw new InputException("the shard must be between 1 and " + count + ", not " + tracing.shownShard());
        }
        shards =
                spec.group().shards().map(all -> addShards(all, world, tracing)).orElse(null);
        if (shards == null) {
            groups.add(new Cluster<>(this, spec, recorder.course, world, tracing, resident));
        }
        recorder.shards = shards;
        shown = groups.get(tracing.shownShard() - 1);
        clients = spec.workload().map(this::addClients).orElse(null);
        faults = spec.faults().isEmpty()
                ? null
                : new FaultPlan(spec.faults(), spec.measure().durationNanos(), simulation::stream);
        if (!spec.operator().isEmpty()) {
            shown.addOperator();
        }
        operator = shown.operator;
    }

    /** The first shard has the random streams of a group without shards, so that the two can be compared seed by seed. */
    private Shards addShards(ShardsSpec all, Simulation world, Tracing tracing) {
        int[][] layout = all.layout(spec.group().count(), simulation.stream("shards/layout"));
        Tracing muted = tracing.muted();
        TimelineRecorder unkept = new TimelineRecorder(0);
        for (int[] machines : layout) {
            int number = groups.size() + 1;

            groups.add(StreamScope.create(
                    simulation,
                    number == 1 ? "" : "shard/" + number + "/",
                    () -> new Cluster<>(
                            this,
                            spec.ofShard(machines),
                            unkept,
                            world,
                            number == tracing.shownShard() ? tracing : muted,
                            null)));
        }
        groups.forEach(group -> group.nodes.forEach(throwers::add));
        return new Shards(this, layout, world);
    }

    private Clients addClients(WorkloadSpec workload) {
        ProtocolProvider<?, ?, ?> provider = protocol.provider();
        causes = causesOf(workload);
        List<Destination> destinations = new ArrayList<>();
        groups.forEach(group -> destinations.add(group.open(causes, destinations.size())));
        Diagnosis.explain(
                destinations.stream().map(Destination::diagnosis).toList(),
                spec.disk().blocking());
        WorkloadSpec resolved = workload.with(workload.clients().resolved(provider.servesAnywhere()))
                .withResend(workload.resendsTo(provider));
        Clients all = new Clients(
                simulation,
                destinations,
                groups.size() == 1 ? key -> 0 : spec.division()::shardOf,
                resolved,
                spec.measure().window(),
                recorder,
                spec.callers().size());
        if (protocol.runsPrograms()) {
            all.followMaelstrom();
        } else if (provider.storesIntegers()) {
            all.writeIntegers();
        }
        return all;
    }

    private OperationCauses causesOf(WorkloadSpec workload) {
        OperationRules rules = new OperationRules(protocol.tuning());
        List<GroupCondition> conditions = new ArrayList<>();
        for (int shard = 0; shard < groups.size(); shard++) {
            conditions.add(groups.get(shard)
                    .diagnose(
                            rules,
                            shards == null
                                    ? new NodeNames(List.of(), spec.group().naming())
                                    : shards.names(shard)));
        }
        GroupLayout.addKeys(
                spec, groups.stream().flatMap(group -> group.nodes.stream()).toList(), rules);
        if (shards != null) {
            rules.detailLater(OperationCause.CORES_SHARED, shards::shortOfCores);
            rules.detailLater(OperationCause.LAGGING_TARGET, () -> Term.NOTHING.keyed("nodes.group.shards.leaders"));
        }
        if (workload.keys() instanceof KeySpec.Conflicts conflicts && conflicts.share() == 0) {
            rules.sharesNoKeys();
        }
        OperationCauses all = new OperationCauses(
                spec.measure().window(), conditions, workload.timeoutNanos(), workload.giveUpNanos());
        if (!workload.resendsTo(protocol.provider())) {
            all.endAtTimeout();
        }
        all.splitByPlace(spec.clientPlaces());
        return all;
    }

    /** Returns a protocol whose exceptions can be traced to their shard, if there are shards. */
    Protocol<S, M> watched(Protocol<S, M> plain) {
        return spec.group().shards().isPresent() ? throwers.watching(plain) : plain;
    }

    /** Starts all but the nodes. */
    void start() {
        if (clients != null) {
            clients.start();
        }
        if (faults != null) {
            faults.start(simulation, shards == null ? shown.means : shards.means, recorder);
        }
        if (operator != null) {
            operator.start();
        }
    }

    /** Returns what sentences call the group with this index. */
    String name(int shard) {
        return shards == null ? "the group" : ShardMeasures.shardName(shard);
    }

    /** Returns what sentences on that group call one of its nodes. */
    String name(int shard, SimNode<?, ?> node) {
        return shards == null ? node.name() : "its replica on " + shards.name(shards.machineOf(shard, node.index()));
    }

    /** Returns one verdict for each check of which a function gives those of a group, by its index. */
    List<Verdict> verdicts(IntFunction<List<Verdict>> ofGroup) {
        return shards == null
                ? ofGroup.apply(0)
                : ShardVerdicts.merged(
                        IntStream.range(0, groups.size()).mapToObj(ofGroup).toList());
    }

    /** Records an event of a node's container or machine. */
    void disturbed() {
        recorder.disturbances.add(simulation.now());
    }

    /** Returns the time of the last disturbance; -1 if there was none. */
    long lastDisturbance() {
        return recorder.disturbances.last();
    }
}
