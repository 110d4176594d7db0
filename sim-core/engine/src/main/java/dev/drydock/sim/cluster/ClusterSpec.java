package dev.drydock.sim.cluster;

import dev.drydock.protocol.NodeId;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.fault.FaultSpec;
import dev.drydock.sim.fault.FaultTraits;
import dev.drydock.sim.fault.NodeSelector;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.network.LinkSpec;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.network.Place;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.node.ClockSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.operator.OperatorSpec;
import dev.drydock.sim.operator.Task;
import dev.drydock.sim.shard.KeyDivision;
import dev.drydock.sim.workload.ListedRequest;
import dev.drydock.sim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The complete specification of a trial, except its seed. Immutable, so that trials in several threads can share it.
 *
 * @param workload no clients when empty
 * @param faults in the order in which faults of the same instant happen
 * @param operator the operator's tasks, in the order in which tasks of the same instant are due; empty without an
 *     operator
 * @param callers the places of the servers that call the group; if there are any, there is a workload too, whose
 *     settings their clients use
 * @param calledKeys number of keys that those servers draw from
 */
public record ClusterSpec(
        GroupSpec group,
        NetworkSpec network,
        DiskSpec disk,
        CpuSpec cpu,
        ClockSpec clock,
        Optional<WorkloadSpec> workload,
        List<FaultSpec> faults,
        List<OperatorSpec> operator,
        MeasureSpec measure,
        List<Place> callers,
        int calledKeys) {

    /**
     * Checks what depends on several parts: that places exist, and that links and faults name existing nodes.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    public ClusterSpec {
        callers = List.copyOf(callers);
        faults = List.copyOf(faults);
        operator = List.copyOf(operator);
        if (group.shards().isPresent()) {
            ShardRules rules = new ShardRules(group);
            rules.checkGroup();
            rules.checkUse(cpu, workload, operator, measure);
            rules.checkSites(workload, callers);
            rules.checkNetwork(network);
            rules.checkFaults(faults);
        } else {
            requireNames(group, network, faults);
        }
        if (workload.isPresent()) {
            workload.get().clients().places().forEach(network.topology()::requirePlace);
            workload.get()
                    .requests()
                    .ifPresent(listed -> GroupSpec.requireNodes(
                            listed.stream().map(ListedRequest::to).distinct().toList(), group.count()));
            workload.get().whyNotFor(group.protocol().provider()).ifPresent(why -> {
                throw new IllegalArgumentException("workload.kind " + why);
            });
        }
        if (group.containers().isPresent() && faults.stream().anyMatch(ClusterSpec::takesDown)) {
            throw new IllegalArgumentException(
                    "nodes in containers go down and come up with them: use faults of machines,"
                            + " under machines, instead");
        }
        operator.forEach(task -> requireNodes(task, group));
        requireAdministrable(group, operator);
    }

    private static void requireNames(GroupSpec group, NetworkSpec network, List<FaultSpec> faults) {
        group.places().forEach(network.topology()::requirePlace);
        for (LinkSpec link : network.links()) {
            requireEndpoint(link.from(), group, network);
            requireEndpoint(link.to(), group, network);
        }
        for (FaultSpec fault : faults) {
            selectors(fault).forEach(selector -> requireNamed(selector, group));
        }
    }

    /** Creates a cluster that no service calls. */
    public ClusterSpec(
            GroupSpec group,
            NetworkSpec network,
            DiskSpec disk,
            CpuSpec cpu,
            ClockSpec clock,
            Optional<WorkloadSpec> workload,
            List<FaultSpec> faults,
            List<OperatorSpec> operator,
            MeasureSpec measure) {
        this(group, network, disk, cpu, clock, workload, faults, operator, measure, List.of(), 0);
    }

    /** Creates a cluster without an operator. */
    public ClusterSpec(
            GroupSpec group,
            NetworkSpec network,
            DiskSpec disk,
            CpuSpec cpu,
            ClockSpec clock,
            Optional<WorkloadSpec> workload,
            List<FaultSpec> faults,
            MeasureSpec measure) {
        this(group, network, disk, cpu, clock, workload, faults, List.of(), measure);
    }

    /** Returns a cluster with instant disks and processors, exact clocks, no clients and no faults. */
    public static ClusterSpec of(GroupSpec group, NetworkSpec network, MeasureSpec measure) {
        return new ClusterSpec(
                group,
                network,
                DiskSpec.INSTANT,
                CpuSpec.INSTANT,
                ClockSpec.TRUE,
                Optional.empty(),
                List.of(),
                List.of(),
                measure);
    }

    /** Returns the same cluster with these clients. */
    public ClusterSpec with(WorkloadSpec clients) {
        return new ClusterSpec(
                group, network, disk, cpu, clock, Optional.of(clients), faults, operator, measure, callers, calledKeys);
    }

    /** Returns the same cluster with this disk in every node. */
    public ClusterSpec with(DiskSpec disks) {
        return new ClusterSpec(
                group, network, disks, cpu, clock, workload, faults, operator, measure, callers, calledKeys);
    }

    /** Returns the same cluster with these faults. */
    public ClusterSpec with(List<FaultSpec> plan) {
        return new ClusterSpec(
                group, network, disk, cpu, clock, workload, plan, operator, measure, callers, calledKeys);
    }

    /** Returns the same cluster with this group. */
    public ClusterSpec with(GroupSpec others) {
        return new ClusterSpec(
                others, network, disk, cpu, clock, workload, faults, operator, measure, callers, calledKeys);
    }

    /** Returns the same cluster with these tasks of an operator. */
    public ClusterSpec withOperator(List<OperatorSpec> tasks) {
        return new ClusterSpec(group, network, disk, cpu, clock, workload, faults, tasks, measure, callers, calledKeys);
    }

    /** Returns the same cluster, called by servers at these places for this number of keys. */
    public ClusterSpec calledFrom(List<Place> places, int keys) {
        Optional<WorkloadSpec> clients =
                workload.or(() -> Optional.of(WorkloadSpec.ONLY_CALLS.with(group.usualKeys())));
        return new ClusterSpec(group, network, disk, cpu, clock, clients, faults, operator, measure, places, keys);
    }

    /**
     * Returns one shard as a single group, without faults: those hit machines.
     *
     * @param machines of its replicas, as a row of {@link ShardsSpec#layout}
     */
    public ClusterSpec ofShard(int[] machines) {
        ShardsSpec shards = group.shards().orElseThrow();
        List<LinkSpec> links = new ArrayList<>();
        for (LinkSpec link : network.links()) {
            for (String from : shards.ends(link.from(), machines)) {
                for (String to : shards.ends(link.to(), machines)) {
                    links.add(new LinkSpec(from, to, link.oneWay(), link.loss(), link.bitsPerSecond()));
                }
            }
        }
        NetworkSpec own = links.equals(network.links())
                ? network
                : new NetworkSpec(
                        network.topology(),
                        links,
                        network.jitter(),
                        network.bitsPerSecond(),
                        network.loss(),
                        network.duplicate(),
                        network.reorder(),
                        network.ordered(),
                        network.connections());
        return new ClusterSpec(
                group.ofShard(machines),
                own,
                disk,
                cpu,
                clock,
                workload,
                List.of(),
                List.of(),
                measure,
                callers,
                calledKeys);
    }

    /** Returns the smallest number of members that the operator's tasks can leave, whichever of them succeed. */
    public int leastMembers() {
        int least = group.members().size();
        int removed = 0;
        for (OperatorSpec each : operator) {
            switch (each) {
                case OperatorSpec.Once once -> {
                    least = Math.min(least, chosen(once.task()));
                    removed += removed(once.task(), 1);
                }
                case OperatorSpec.Repeated repeated -> {
                    least = Math.min(least, chosen(repeated.task()));
                    removed += removed(repeated.task(), group.count());
                }
                case OperatorSpec.RandomTasks tasks -> least = Math.min(least, tasks.keep());
            }
        }
        return Math.max(1, least - removed);
    }

    /** Returns the number of members after a task that sets the whole membership. */
    private int chosen(Task task) {
        return task instanceof Task.Members(List<NodeId> members) ? members.size() : group.count();
    }

    /** Returns the number of members that a task removes if each occurrence hits another node. */
    private int removed(Task task, int times) {
        return switch (task) {
            case Task.Remove(NodeSelector.Named(List<String> names)) ->
                (int) names.stream()
                        .flatMap(name -> group.named(name).stream())
                        .distinct()
                        .count();
            case Task.Remove(NodeSelector.All all) -> group.count();
            case Task.Remove(NodeSelector one) -> times;
            default -> 0;
        };
    }

    private static void requireAdministrable(GroupSpec group, List<OperatorSpec> operator) {
        Optional<String> why = ProtocolSpec.whyUnadministrable(group.protocol().provider());
        if (why.isPresent() && !operator.isEmpty()) {
            throw new IllegalArgumentException(why.get() + "; remove 'operator'");
        }
        if (why.isPresent() && !group.spares().isEmpty()) {
            throw new IllegalArgumentException(why.get() + "; remove 'spares'");
        }
    }

    private static void requireNodes(OperatorSpec spec, GroupSpec group) {
        switch (spec) {
            case OperatorSpec.Once once -> requireNodes(once.task(), group);
            case OperatorSpec.Repeated repeated -> requireNodes(repeated.task(), group);
            case OperatorSpec.RandomTasks tasks -> {}
        }
    }

    private static void requireNodes(Task task, GroupSpec group) {
        switch (task) {
            case Task.Add add -> requireNamed(add.nodes(), group);
            case Task.Remove remove -> requireNamed(remove.nodes(), group);
            case Task.Members members -> GroupSpec.requireNodes(members.nodes(), group.count());
            case Task.Transfer transfer -> transfer.to().ifPresent(to -> requireNamed(to, group));
        }
    }

    private static void requireNamed(NodeSelector selector, GroupSpec group) {
        if (selector instanceof NodeSelector.Named named) {
            named.names().forEach(group::named);
        }
    }

    private static void requireEndpoint(String name, GroupSpec group, NetworkSpec network) {
        if (!name.matches("n[1-9][0-9]*")) {
            network.topology().requirePlace(Place.parse(name));
        } else if (Integer.parseInt(name.substring(1)) > group.count()) {
            throw new IllegalArgumentException("there is no node " + name + "; the nodes are n1 to n" + group.count());
        }
    }

    /** Random faults count whatever their kinds. */
    private static boolean takesDown(FaultSpec spec) {
        return spec instanceof FaultSpec.RandomFaults
                || FaultTraits.of(spec).stream().anyMatch(traits -> traits.has(FaultTraits.Effect.STOPS_NODES));
    }

    static List<NodeSelector> selectors(FaultSpec spec) {
        return switch (spec) {
            case FaultSpec.Once once -> once.fault().selectors();
            case FaultSpec.Repeated repeated -> repeated.fault().selectors();
            case FaultSpec.RollingRestart rolling -> List.of(rolling.nodes());
            case FaultSpec.RandomFaults random -> List.of();
        };
    }

    /** Returns true if a fault is to hit the leader. */
    boolean aimsAtLeader() {
        return faults.stream()
                .flatMap(fault -> selectors(fault).stream())
                .anyMatch(NodeSelector.Leader.class::isInstance);
    }

    /** Returns the places that the clients take in turn, as in {@link dev.drydock.record.History#places}. */
    public List<String> clientPlaces() {
        if (workload.isEmpty() || zonesOnlyPlaceReplicas()) {
            return List.of();
        }
        List<Place> sites = clientSites();
        return sites.stream().allMatch(sites.getFirst()::equals)
                ? List.of()
                : sites.stream().map(Place::toString).toList();
    }

    /** True if clients are only in several zones because the machines of shards are, and all are equally far apart. */
    private boolean zonesOnlyPlaceReplicas() {
        return group.hosts().size() > group.count()
                && network.topology() instanceof Topology.Anywhere
                && network.links().isEmpty()
                && workload.orElseThrow().clients().places().isEmpty();
    }

    /** Returns the places of clients that have none of their own. */
    public List<Place> usualSites() {
        return workload.map(load -> load.clients().places())
                .filter(own -> !own.isEmpty())
                .orElse(group.sites());
    }

    /** Returns the sites of all clients: those of the workload, and then the {@link #callers}. */
    public List<Place> clientSites() {
        boolean direct =
                workload.filter(load -> callers.isEmpty() || load.hasArrivals()).isPresent();
        return direct ? Stream.concat(usualSites().stream(), callers.stream()).toList() : callers;
    }

    /** Returns which shard has which key; a group without shards has them all. */
    public KeyDivision division() {
        return new KeyDivision(
                group.shards().map(ShardsSpec::count).orElse(1),
                Math.max(
                        calledKeys,
                        workload.filter(WorkloadSpec::hasArrivals)
                                .map(load -> load.keys().count())
                                .orElse(0)),
                group.shards()
                        .filter(all -> all.by() == ShardsSpec.Division.RANGE)
                        .isPresent());
    }
}
