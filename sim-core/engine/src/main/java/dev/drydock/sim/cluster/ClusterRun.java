package dev.drydock.sim.cluster;

import dev.drydock.engine.Closing;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.Message;
import dev.drydock.record.Ending;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.NodeResource;
import dev.drydock.record.Operation;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Cost;
import dev.drydock.record.course.Leadership;
import dev.drydock.record.course.Miss;
import dev.drydock.record.course.OperationMeasures;
import dev.drydock.record.course.OperationStats;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.Staleness;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.fault.Injection;
import dev.drydock.sim.measure.EndState;
import dev.drydock.sim.measure.Explaining;
import dev.drydock.sim.measure.HistoryLimit;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.Sharded;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Replicas;
import dev.drydock.sim.node.Resident;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.shard.ShardView;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.GroupEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** A group or its many shards in a simulation, which may contain other parts. */
public final class ClusterRun<S, M extends Message> implements Part, EndState, Explaining, Sharded {
    private static final long PROMPT_NANOS = 1_000_000_000;
    private static final List<String> OF_FIRST_ELECTION =
            List.of(Measures.FIRST_TIMEOUT, Measures.FIRST_LEADER, Measures.LASTING_LEADER, Measures.SPLIT);

    private final ClusterSpec spec;
    private final Store<S, M> store;

    /** The only group, or the shard that is shown. */
    private final Cluster<S, M> cluster;

    private final MergedMeasures ofGroups;
    private final SortedMap<String, Double> cost = new TreeMap<>();
    private final boolean hastened;
    /** Null if the nodes start at time 0. */
    private final EarlyStart wait;

    private final QuietEnding quiet;

    /** Null unless guests have clients. */
    private final GuestWorkload ofGuests;

    /** Null unless guests have reported their states. */
    private Verdict caughtUp;

    /** Leaders are measured before a quiet ending, whose elections do not count. */
    private boolean leadersMeasured;

    private Cost before;
    private List<Miss> missing = List.of();
    private long end;

    private ClusterRun(
            ClusterSpec spec,
            ProtocolSpec<S, M, ?> protocol,
            Simulation simulation,
            Tracing tracing,
            Resident resident) {
        this.spec = spec;
        this.hastened = resident != null && resident.hastensFirstElection();
        // A registry is in its steady state at once.
        boolean early = spec.measure().startsRunning()
                && (spec.group().containers().isPresent()
                        || spec.division().shards() > 1
                        || protocol.runsPrograms()
                        || (!hastened && protocol.electsLeader()));
        this.store = new Store<>(spec, protocol, early ? simulation.prelude() : simulation, tracing, resident);
        this.cluster = store.shown;
        this.ofGroups = new MergedMeasures(store.groups.size());
        this.quiet = new QuietEnding(cluster.simulation, store.faults);
        this.ofGuests = spec.workload()
                .filter(any -> protocol.provider().hostsGuests())
                .map(load -> new GuestWorkload(cluster, load, quiet))
                .orElse(null);
        this.wait = early ? new EarlyStart(store) : null;
        if (hastened && !early) {
            cluster.recorder.leadership.skipFirstElection(PROMPT_NANOS);
        }
    }

    /**
     * Creates a cluster that has not started.
     *
     * @param simulation a new one, at time 0
     * @param resident a component that runs at its nodes, such as a registry; or null
     */
    public static ClusterRun<?, ?> of(ClusterSpec spec, Simulation simulation, Tracing tracing, Resident resident) {
        return of(spec, spec.group().protocol(), simulation, tracing, resident);
    }

    private static <S, M extends Message> ClusterRun<S, M> of(
            ClusterSpec spec,
            ProtocolSpec<S, M, ?> protocol,
            Simulation simulation,
            Tracing tracing,
            Resident resident) {
        return new ClusterRun<>(spec, protocol, simulation, tracing, resident);
    }

    @Override
    public void limit(HistoryLimit limit) {
        if (store.clients != null) {
            store.clients.limit(limit);
        }
    }

    @Override
    public void skipCauses() {
        if (store.causes != null) {
            store.causes.skip();
        }
    }

    /** Boots the nodes and starts everything else. */
    @Override
    public void start() {
        if (wait == null) {
            store.groups.forEach(Cluster::start);
        } else {
            wait.boot();
        }
        store.start();
    }

    @Override
    public boolean isStarting() {
        return wait != null && wait.goesOn();
    }

    @Override
    public long lingerNanos() {
        return wait == null ? 0 : wait.lingerNanos();
    }

    @Override
    public List<String> markRunning() {
        return wait == null ? List.of() : wait.finish();
    }

    /** Returns the shards; empty for a group without any. */
    public Optional<ShardView> shards() {
        return Optional.ofNullable(store.shards);
    }

    @Override
    public OptionalInt shardOf(Throwable thrown) {
        return store.throwers.shardOf(thrown, spec.group().count());
    }

    /**
     * Lets an orchestrator share the machines of the shards, before the start.
     *
     * @param containerNanos gives the processor time that containers have used on a machine
     * @param returnIsDue is true while a failed machine is going to return
     */
    public SharedMachines shareMachines(IntToLongFunction containerNanos, BooleanSupplier returnIsDue) {
        store.shards.containerNanos = containerNanos;
        store.awaitsMachines = returnIsDue;
        return new SharedMachines(store);
    }

    /** Returns the nodes of the group, or of the shard that is shown, for a tool that continues with them. */
    public List<SimNode<S, M>> nodes() {
        return cluster.nodes;
    }

    /** Sets what is given each fault when it has begun. Call it before the start. */
    public void watchFaults(Consumer<Injection> listener) {
        if (store.faults != null) {
            store.faults.watch(listener);
        }
    }

    /** Returns what judges the answers while they come; empty without clients, and for lin-kv. */
    public Optional<WorkloadCheck> workloadCheck() {
        return store.clients == null ? Optional.empty() : store.clients.check();
    }

    /** Returns where services start their operations; null without clients. */
    public GroupEntry entry() {
        return store.clients;
    }

    /** Returns the network between them. */
    public Network network() {
        return cluster.network;
    }

    /** Returns the invariants that hold so far, with what they remember. */
    public List<Invariant<S>> invariants() {
        return cluster.recorder.invariants.intact();
    }

    /** True if the nodes run in containers. */
    public boolean runsInContainers() {
        return cluster.containers != null;
    }

    /**
     * Returns the nodes, for the containers that they run in.
     *
     * @throws IllegalStateException if they do not run in containers
     */
    public GroupNodes containers() {
        if (cluster.containers == null) {
            throw new IllegalStateException("the nodes of this group do not run in containers");
        }
        return cluster.containers;
    }

    /** Marks the end of the warm-up. */
    @Override
    public void markWarmup() {
        before = ResourceUse.of(store);
        for (Cluster<S, M> group : store.groups) {
            group.replicas.markWarmup();
            group.recorder.accounts.markWarmup();
        }
    }

    /** Marks the end of the load: clients start no more operations. */
    @Override
    public void markEnd() {
        end = isOver() ? cluster.simulation.now() : spec.measure().durationNanos();
        missing = missingNow();
        if (before != null) {
            OperationStats operations = store.recorder.operations;
            ResourceUse.of(store).measure(before, operations == null ? 0 : operations.succeeded(), cost);
            Cost.measureCommits(cluster.simulation.counts().sums(), cost);
            for (Cluster<S, M> group : store.groups) {
                SortedMap<String, Double> own = new TreeMap<>();
                group.recorder.accounts.measure(
                        store.clients != null, spec.group().naming(), own);
                group.replicas.measure(group.recorder.leadership.firstLeader() >= 0, group::isMemberAndUp, own);
                ofGroups.add(own);
            }
        }
        if (store.clients != null && !isOver()) {
            beginQuietEnding();
        }
    }

    private void beginQuietEnding() {
        CatchUp law = cluster.recorder.catchUp;
        boolean compares = law != null && law.applies();
        if (compares) {
            quiet.whenOver(() -> {
                long now = cluster.simulation.now();
                long loadEnd = Math.max(end, store.clients.lastCall());
                caughtUp = law.verdict(now, now - Math.max(loadEnd, store.lastDisturbance()), cluster.hindrance());
            });
        }
        boolean needed = compares || (ofGuests != null && ofGuests.needsQuiet());

        quiet.begin(spec.workload().orElseThrow().quietNanos().orElse(needed ? QuietEnding.USUAL_NANOS : 0));
        if (quiet.lasts()) {
            measureLeaders();
            boolean faulty =
                    store.recorder.course.bands(Long.MAX_VALUE).stream().anyMatch(band -> band.untilNanos() > end);
            if (faulty && (store.clients.isInTrouble() || store.recorder.operations.isRecovering())) {
                store.clients.markRescued();
                store.recorder.markRescued();
            }
        }
    }

    @Override
    public boolean isOver() {
        return spec.measure().untilLeader() && cluster.recorder.leadership.firstLeader() >= 0;
    }

    /** True during the quiet ending and the final reads, and while operations are in progress. */
    @Override
    public boolean isBusy() {
        return quiet.lasts() || hasOperations() || (ofGuests != null && ofGuests.isBusy());
    }

    /** True if operations are in progress that will end by themselves, at the latest when they are given up. */
    private boolean hasOperations() {
        return store.clients != null
                && !isOver()
                && store.clients.outstanding() > 0
                && cluster.simulation.now()
                        < spec.measure().durationNanos()
                                + spec.workload().orElseThrow().giveUpNanos();
    }

    /** Adds all measures. */
    @Override
    public void measure(Map<String, Double> measures) {
        measures.putAll(cost);
        if (!leadersMeasured) {
            measureLeaders();
        }
        ofGroups.measure(measures);
        if (spec.measure().untilLeader()) {
            // Such a trial ends before it is known whether the leader lasts.
            measures.remove(Measures.LASTING_LEADER);
        }
        if (hastened) {
            OF_FIRST_ELECTION.forEach(measures::remove);
        }
        if (store.recorder.operations != null) {
            store.recorder.operations.measure(end, measures);
            if (store.recorder.answers != null) {
                store.recorder.answers.measure(measures);
            }
            if (!isOver()) {
                new GroupOverload(spec, store, bands(), end).measure(measures);
            }
            if (ofGuests != null && before != null && !isOver()) {
                ofGuests.measure(cluster.network.traffic().messages() - before.messages(), measures);
            }
        }
    }

    private void measureLeaders() {
        leadersMeasured = true;
        for (Cluster<S, M> group : store.groups) {
            SortedMap<String, Double> own = new TreeMap<>();
            SortedMap<String, Double> unended = new TreeMap<>();
            group.recorder.leadership.measure(end, own);
            group.recorder.leadership.censored(end, own, unended);
            ofGroups.add(own);
            ofGroups.addUnended(unended);
        }
    }

    @Override
    public void censored(Map<String, Double> measures, Map<String, Double> times) {
        ofGroups.censored(times);
        if (hastened) {
            OF_FIRST_ELECTION.forEach(times::remove);
        }
        if (spec.measure().untilLeader()) {
            times.remove(Measures.LASTING_LEADER);
        }
        if (store.recorder.answers != null) {
            store.recorder.answers.censored(measures, times);
        } else if (store.recorder.operations != null) {
            store.recorder.operations.censored(end, measures, times);
        }
    }

    @Override
    public void record(Recording recording) {
        if (store.clients != null) {
            store.clients.record(recording);
        }
        if (store.clients != null && !isOver()) {
            store.recorder.operations.record(store.clients.begun(), store.clients.outstanding(), recording);
            if (store.recorder.answers != null) {
                store.recorder.answers.record(store.causes, recording);
            }
            store.causes.record(store.recorder.operations, recording);
            String retention = spec.group().protocol().provider().retentionKey();
            store.groups.forEach(group -> group.recorder.laggards.record(retention, recording));
        }
    }

    @Override
    public List<Miss> misses() {
        Optional<String> topology =
                cluster.topology == null ? Optional.empty() : cluster.topology.missing(cluster.nodes);
        return Stream.concat(topology.stream().map(Miss::other), missing.stream())
                .toList();
    }

    @Override
    public List<Ending> endings() {
        // A fault that is under way now ends with the load if a quiet ending follows.
        return ClusterEnding.of(store).stream()
                .filter(ending -> !(quiet.lasts() && ending.state() == Ending.State.RECOVERING))
                .toList();
    }

    /** True if some node exchanges messages with a majority now, in every shard. */
    public boolean hasQuorum() {
        return store.groups.stream().allMatch(ClusterEnding::hasQuorum);
    }

    private List<Miss> missingNow() {
        List<Miss> all = new ArrayList<>();
        boolean listsNone = spec.workload()
                .flatMap(load -> load.requests())
                .filter(List::isEmpty)
                .isPresent();
        if (store.clients != null && store.clients.begun() == 0 && !listsNone) {
            all.add(Miss.NO_OPERATION);
        }
        if (store.shards == null) {
            cluster.recorder.leadership.missing().ifPresent(all::add);
        }
        if (store.faults != null) {
            all.addAll(store.faults.missing());
            if (spec.group().hasGuests() && !cluster.recorder.leadership.hasRoles() && spec.aimsAtLeader()) {
                all.add(Miss.other(
                        "the nodes report no roles, so no fault can find their leader: name a node instead"));
            }
        }
        if (store.operator != null) {
            all.addAll(store.operator.missing());
        }
        return all;
    }

    /** Returns the verdicts on the protocol's invariants, and on whether clients made progress after the last fault. */
    @Override
    public List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>(store.verdicts(
                shard -> store.groups.get(shard).recorder.invariants.verdicts()));
        cluster.recorder.leaders.verdict().ifPresent(verdicts::add);
        if (caughtUp != null) {
            verdicts.add(caughtUp);
        }
        capacity().ifPresent(verdicts::add);
        if (store.clients != null && !isOver()) {
            if (ofGuests != null) {
                ofGuests.verdict().ifPresent(verdicts::add);
                store.clients.served().ifPresent(verdicts::add);
            }
            verdicts.add(new ClusterProgress(spec, store, end).verdict());
        }
        return verdicts;
    }

    /** With shards, the machines decide, unless a single replica or link has broken the law. */
    private Optional<Verdict> capacity() {
        long elapsed = cluster.recorder.accounts.elapsed();
        Optional<Verdict> ofNodes = store
                .verdicts(shard ->
                        CapacityLaw.verdict(
                                        spec, store.groups.get(shard).nodes, store.groups.get(shard).network, elapsed)
                                .stream()
                                .toList())
                .stream()
                .findFirst();
        return store.shards == null
                        || ofNodes.filter(each -> each.status() == Verdict.Status.BROKEN)
                                .isPresent()
                ? ofNodes
                : CapacityLaw.ofMachines(spec, store.shards.machines, elapsed).or(() -> ofNodes);
    }

    /** Returns the main events. */
    @Override
    public List<TimelineEvent> timeline() {
        return store.recorder.course.timeline();
    }

    /** Returns the faults with their start and end. */
    @Override
    public List<FaultBand> bands() {
        return store.recorder.course.bands(cluster.simulation.now());
    }

    /** Returns the clients' view, interval by interval; empty without clients. */
    @Override
    public List<SeriesPoint> series() {
        return store.recorder.operations == null ? List.of() : store.recorder.operations.series(end);
    }

    @Override
    public List<String> clientPlaces() {
        return spec.clientPlaces();
    }

    @Override
    public List<Operation> operations() {
        return store.clients == null ? List.of() : store.clients.operations();
    }

    /** Adds the latencies of operations, by kind; nothing without clients. */
    @Override
    public void latencies(SortedMap<String, Histogram> latencies) {
        if (store.recorder.operations != null) {
            latencies.putAll(store.recorder.operations.latencies());
        }
    }

    @Override
    public void close() {
        Closing.all(cluster.nodes, SimNode::closeGuest);
    }

    /** Declares the measures of a group and its clients. */
    public static List<Measure> measures() {
        return Stream.of(
                        OperationMeasures.all(),
                        Staleness.measures(),
                        WorkloadMeasures.all(),
                        Leadership.measures(),
                        Cost.measures(),
                        Replicas.measures(),
                        NodeResource.measures(),
                        ShardMeasures.all())
                .flatMap(List::stream)
                .toList();
    }
}
