package dev.drydock.sim.cluster;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.TimeRange;
import dev.drydock.protocol.Tuning;
import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationRules;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.network.Topology;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.node.NodeLinks;
import dev.drydock.sim.node.NodeWaits;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.node.Surroundings;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.workload.SlowFaults;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The members and links of a simulated group, and the keys of its scenario that explain its troubles. */
final class GroupLayout implements GroupCondition.Layout {
    /** A smaller share of lost messages hardly ever costs a leader its office. */
    private static final double HEAVY_LOSS = 0.02;

    private final ClusterSpec spec;
    private final Surroundings around;
    private final Network network;
    private final List<? extends SimNode<?, ?>> nodes;
    private final NodeLinks links;
    private final Tuning tuning;
    private final TimeRange timeout;
    private final SlowFaults slow;

    GroupLayout(ClusterSpec spec, Surroundings around, List<? extends SimNode<?, ?>> nodes, SlowFaults slow) {
        this.slow = slow;
        this.spec = spec;
        this.around = around;
        this.network = around.network();
        this.nodes = nodes;
        this.links = new NodeLinks(around, nodes::get);
        this.tuning = spec.group().protocol().tuning();
        this.timeout = tuning.timeout().orElse(new TimeRange(0, Long.MAX_VALUE));
    }

    @Override
    public boolean isOpen(int from, int to) {
        return links.isOpen(from, to);
    }

    @Override
    public boolean isSilent(int node) {
        return nodes.get(node).isSilent();
    }

    @Override
    public boolean isMember(int node) {
        return around.membership().includes(new NodeId(node + 1));
    }

    @Override
    public boolean isLearner(int node) {
        return around.membership().isLearner(new NodeId(node + 1));
    }

    private int[] withoutLearners() {
        return IntStream.range(0, nodes.size()).filter(node -> !isLearner(node)).toArray();
    }

    @Override
    public boolean majority(IntPredicate holds) {
        return links.majority(holds);
    }

    @Override
    public Term obstacle(int leader) {
        NodeWaits waits = leader < 0 ? null : nodes.get(leader).waits();
        long half = timeout.minNanos() / 2;
        if (waits != null && spec.cpu().perSnapshot().isPresent() && waits.longestBlock(half) > half) {
            return late(GroupKind.SNAPSHOT_STALL.of());
        } else if (waits != null && (waits.blocked() > 0 || waits.backlog() > half)) {
            return late(GroupKind.BUSY.of());
        } else if (waits != null && around.disk().blocking() && Math.max(waits.unwritten(), waits.held(half)) > half) {
            return late(GroupKind.BLOCKED.of());
        }
        long round = roundOfVotes();
        if (round > half && half > 0) {
            return late(GroupKind.LONG_ROUND.of(Term.time(round)));
        } else if (leader < 0 && timeout.maxNanos() - timeout.minNanos() <= 2 * round) {
            return late(GroupKind.SPLIT_VOTES.of());
        } else if (nodes.stream().anyMatch(node -> network.loss(node.index()) >= HEAVY_LOSS)) {
            return GroupKind.LOSSY.of();
        } else if (network.isPartitioned()) {
            return GroupKind.PARTITIONED.of();
        }
        return leader < 0 ? Term.NOTHING : late(GroupKind.UNHEARD.of());
    }

    @Override
    public OperationCause overload(OperationCause otherwise) {
        long longest = tuning.timeout().map(TimeRange::minNanos).orElse(Long.MAX_VALUE) / 2;
        NodeWaits lacking = lateForLackOfCpu();
        if (lacking != null) {
            return slow.ofShortage(lacking);
        }
        for (SimNode<?, ?> node : nodes) {
            if (node.isRunning() && node.waits().backlog() - node.waits().blocked() > longest) {
                return slow.ofProcessor(node.index());
            } else if (node.isRunning() && network.backlog(node.index()) > longest) {
                return OperationCause.BANDWIDTH;
            }
        }
        return otherwise;
    }

    /** Returns the node that its container delays most; null if that is little, or if nodes would be too late anyway. */
    private NodeWaits lateForLackOfCpu() {
        NodeWaits worst = null;
        long shortage = tuning.timeout().isPresent() ? timeout.minNanos() / 4 : Long.MAX_VALUE;
        long own = 0;
        for (SimNode<?, ?> node : nodes) {
            if (node.isRunning()) {
                own = Math.max(own, node.waits().ownWait(timeout.maxNanos()));
                if (node.waits().shortage(timeout.maxNanos()) > shortage) {
                    worst = node.waits();
                    shortage = worst.shortage(timeout.maxNanos());
                }
            }
        }
        return own < timeout.minNanos() || shortage > own ? worst : null;
    }

    @Override
    public Term absence() {
        for (SimNode<?, ?> node : nodes) {
            if (node.ownHalt().isPresent()) {
                return GroupKind.SELF_HALTED.of(Term.quote(node.ownHalt().orElseThrow()));
            } else if (node.isHalted() && spec.disk().capacityBytes().isPresent()) {
                return GroupKind.DISK_FULL.of();
            }
        }
        if (spec.group().containers().isPresent()) {
            return GroupKind.CONTAINERS_DOWN.of();
        }
        boolean enoughStarted = majority(
                node -> nodes.get(node).isRunning() || !spec.group().down().contains(new NodeId(node + 1)));
        return (enoughStarted ? GroupKind.DOWN : GroupKind.NEVER_STARTED).of();
    }

    private Term late(Term why) {
        return OperationRules.byTimeout(why, tuning);
    }

    /** Returns the time in which the best placed node can hear from a majority that writes to its disks first. */
    private long roundOfVotes() {
        long best = Long.MAX_VALUE;
        int[] voters = withoutLearners();
        for (int node : voters) {
            long[] trips = Arrays.stream(voters)
                    .mapToLong(other -> network.roundTrip(node, other)
                            + nodes.get(other).disk().meanNanos())
                    .toArray();
            Arrays.sort(trips);
            best = Math.min(best, trips[trips.length / 2]);
        }
        return best;
    }

    /** Names the keys of the scenario that set the time in processors, disks and the network. */
    static void addKeys(ClusterSpec spec, List<? extends SimNode<?, ?>> nodes, OperationRules rules) {
        CpuSpec cpu = spec.cpu();
        List<String> work = new ArrayList<>();
        addIfSet(cpu.perRequest(), "nodes.cpu.perRequest", work);
        addIfSet(cpu.perMessage(), "nodes.cpu.perMessage", work);
        addIfSet(cpu.perApply(), "nodes.cpu.perApply", work);
        addIfSet(cpu.perSnapshot(), "nodes.cpu.perSnapshot", work);
        addIfSet(cpu.perSend(), "nodes.cpu.perSend", work);
        addIfSet(cpu.perEntry(), "nodes.cpu.perEntry", work);
        addIfSet(cpu.perKiB(), "nodes.cpu.perKiB", work);
        addIfSet(cpu.perSync(), "nodes.cpu.perSync", work);
        if (spec.group().containers().isEmpty()) {
            name(rules, OperationCause.CORES_SHARED, "nodes.cpu.sharedCores");
        }
        name(rules, OperationCause.PROCESSOR, work.size() == 1 ? work.getFirst() : "nodes.cpu");
        rules.detailLater(OperationCause.DISK, () -> Term.NOTHING.keyed(diskKey(spec.disk(), nodes)));
        boolean limited = spec.network().bitsPerSecond().isPresent();
        name(rules, OperationCause.BANDWIDTH, limited ? "network.bandwidth" : "network.links");
        boolean uniform = spec.network().topology() instanceof Topology.Anywhere
                && spec.network().links().isEmpty();
        boolean spread = !uniform && spec.group().sites().stream().distinct().count() > 1;
        String places = spec.group().shards().isPresent() ? "machines" : "nodes.group.place";
        name(rules, OperationCause.REPLICATION, spread ? places : "network.latency");
        boolean ownLatency =
                spec.workload().flatMap(load -> load.clients().oneWay()).isPresent();
        name(rules, OperationCause.CLIENT_NETWORK, spread || ownLatency ? "workload.clients" : "network.latency");
    }

    /** Returns the key of what has taken the disks longer: the bytes, or the fixed time of each write. */
    private static String diskKey(DiskSpec disk, List<? extends SimNode<?, ?>> nodes) {
        long bytes = nodes.stream()
                .mapToLong(node -> node.disk().device().writtenBytes())
                .sum();
        long syncs =
                nodes.stream().mapToLong(node -> node.disk().device().syncs()).sum();
        double fixed = disk.sync().map(Distribution::mean).orElse(0.0)
                + disk.write().map(Distribution::mean).orElse(0.0);
        if (bytes > 0 && bytes * 1e9 / disk.bytesPerSecond().getAsLong() > syncs * fixed) {
            return "nodes.disk.bandwidth";
        }
        return disk.sync().isPresent() ? "nodes.disk.sync" : "nodes.disk";
    }

    private static void addIfSet(Optional<Distribution> time, String key, List<String> keys) {
        if (time.isPresent()) {
            keys.add(key);
        }
    }

    private static void name(OperationRules rules, OperationCause cause, String key) {
        rules.detailLater(cause, () -> Term.NOTHING.keyed(key));
    }
}
