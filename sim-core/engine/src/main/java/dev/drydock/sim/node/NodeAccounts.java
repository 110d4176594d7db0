package dev.drydock.sim.node;

import dev.drydock.record.NodeNaming;
import dev.drydock.record.NodeResource;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.network.Bandwidth;
import dev.drydock.sim.network.Network;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Measures how busy the resources of a group's nodes are. The measured time is divided into periods with one leader each, so that
 * a measure of the leader follows the role from node to node. Resources that cost no time have no meter.
 */
public final class NodeAccounts {
    public final Holds holds;

    private final Simulation simulation;
    private final int nodes;
    private final int endpoints;
    private final double sharedCores;
    private final Map<NodeResource, List<Meter>> meters = new EnumMap<>(NodeResource.class);
    private final List<Meter> all = new ArrayList<>();
    private final Meter[] links;

    /** Busy time over all periods so far, by the name of the measure. */
    private final Map<String, Double> ofRoles = new TreeMap<>();

    private boolean measuring;
    private long warmupAt;
    private long periodAt;
    private int leader = -1;
    private long led;
    private final long[] fullAtPeriod;
    private long full;
    private boolean sampled;
    private long olderAt;
    private long newerAt;

    /** Creates the accounts of nodes that have not started. */
    public NodeAccounts(
            Surroundings around, List<? extends SimNode<?, ?>> group, boolean limitedCards, boolean inContainers) {
        Network network = around.network();
        simulation = around.simulation();
        nodes = group.size();
        endpoints = Bandwidth.of(network).isLimited() ? nodes + network.sites() : 0;
        holds = new Holds(simulation, nodes);
        fullAtPeriod = new long[nodes];
        sharedCores = inContainers ? 0 : around.cpu().sharedMillicores().orElse(0) / 1e3;
        boolean computes = around.cpu().takesTime();
        double perSync = around.disk().groupCommit()
                ? around.cpu().perSync().map(time -> time.mean()).orElse(0.0)
                : 0;
        boolean writes = !around.disk().instant();
        boolean canFill = writes
                && (!around.disk().groupCommit()
                        || around.disk().bytesPerSecond().isPresent());
        for (SimNode<?, ?> node : group) {
            int index = node.index();
            addIf(computes, NodeResource.CPU, index, node.work()::busyNanos);
            addIf(computes && (inContainers || sharedCores > 0), NodeResource.CPU_WAIT, index, node.work()::lostNanos);
            addIf(perSync > 0, NodeResource.CPU_SYNC, index, () ->
                    (long) (perSync * node.disk().syncs()));
            addIf(
                    limitedCards,
                    NodeResource.CARD,
                    index,
                    () -> Bandwidth.of(network).cardBusyNanos(index));
            addIf(writes, NodeResource.DISK, index, node.disk()::busyNanos);
            addIf(canFill, NodeResource.DISK_CAPACITY, index, node.disk()::usedNanos);
        }
        links = new Meter[endpoints * endpoints];
        for (int link = 0; link < links.length; link++) {
            int from = link / endpoints;
            int to = link % endpoints;
            links[link] = addIf(
                    Math.min(from, to) < nodes && Bandwidth.of(network).isLimited(from, to),
                    NodeResource.LINK,
                    from < nodes ? from : to,
                    () -> Bandwidth.of(network).linkBusyNanos(from, to));
        }
    }

    private Meter addIf(boolean limited, NodeResource resource, int node, LongSupplier busy) {
        if (!limited) {
            return null;
        }
        Meter meter = new Meter(resource, node, busy);
        meters.computeIfAbsent(resource, any -> new ArrayList<>()).add(meter);
        all.add(meter);
        return meter;
    }

    /** Returns the time since the nodes started. */
    public long elapsed() {
        return simulation.now();
    }

    /** True if any node has a meter for this. */
    public boolean has(NodeResource resource) {
        return meters.containsKey(resource);
    }

    /** Returns the meter of a node's resource other than a link; null if that is free. */
    public Meter of(NodeResource resource, int node) {
        List<Meter> some = meters.get(resource);
        return some == null ? null : some.get(node);
    }

    /** Returns the meter of the link between two endpoints; null if that has no limit. */
    public Meter ofLink(int from, int to) {
        return endpoints == 0 ? null : links[from * endpoints + to];
    }

    /** Notes that the time of an operation is looked into, and keeps {@link #recent} at about this much time. */
    public void sample(long nanos) {
        if (simulation.now() - newerAt >= nanos) {
            olderAt = newerAt;
            newerAt = simulation.now();
            for (int i = 0; i < all.size(); i++) {
                all.get(i).older = all.get(i).newer;
                all.get(i).newer = all.get(i).busy();
            }
        }
    }

    /** Notes that the waits of an operation have been added to the meters. */
    public void noteWaits() {
        sampled = true;
    }

    /** Returns the share of the recent time in which a meter was busy; 0 for null. */
    public double recent(Meter meter) {
        return meter == null ? 0 : (meter.busy() - meter.older) / (simulation.now() - olderAt + 1.0);
    }

    /** Notes which node leads from now on; -1 if none does. */
    public void leads(int node) {
        if (node != leader && measuring) {
            endPeriod();
            leader = node;
            beginPeriod();
        }
        leader = node;
    }

    /** Marks the end of the warm-up. */
    public void markWarmup() {
        measuring = true;
        warmupAt = simulation.now();
        all.forEach(meter -> meter.atWarmup = meter.busy());
        beginPeriod();
    }

    private void beginPeriod() {
        periodAt = simulation.now();
        Arrays.setAll(fullAtPeriod, holds::full);
        sampled = false;
        for (Meter meter : all) {
            meter.atPeriod = meter.busy();
            meter.waited = 0;
        }
    }

    /** Returns for how long the leader's window has been full in this period; without a leader, the fullest. */
    private long full() {
        return IntStream.range(0, nodes)
                .filter(node -> leader < 0 || node == leader)
                .mapToLong(node -> holds.full(node) - fullAtPeriod[node])
                .max()
                .orElse(0);
    }

    private void endPeriod() {
        led += leader < 0 ? 0 : simulation.now() - periodAt;
        full += full();
        meters.forEach((resource, some) -> {
            long longest = some.stream().mapToLong(meter -> meter.waited).max().orElseThrow();
            // If no operation succeeded, any node may have held them up.
            addBusiest(resource, NodeResource.CRITICAL, meter -> meter.waited == longest && (longest > 0 || !sampled));
            if (leader >= 0 && simulation.now() > periodAt) {
                addBusiest(resource, NodeResource.LEADER, meter -> meter.node == leader);
                if (nodes > 1) {
                    addBusiest(resource, NodeResource.FOLLOWER, meter -> meter.node != leader);
                }
            }
        });
    }

    private void addBusiest(NodeResource resource, String who, Predicate<Meter> which) {
        long busy = 0;
        for (Meter meter : meters.get(resource)) {
            busy = which.test(meter) ? Math.max(busy, meter.busy() - meter.atPeriod) : busy;
        }
        ofRoles.merge(resource.measure(who), (double) busy, Double::sum);
    }

    /** Returns true if the leader's card was over one and a half times as busy as any other, in the periods that have ended. */
    public boolean leaderSentMost() {
        return ofRoles.getOrDefault(NodeResource.CARD.measure(NodeResource.LEADER), 0.0)
                > 1.5 * ofRoles.getOrDefault(NodeResource.CARD.measure(NodeResource.FOLLOWER), 0.0);
    }

    /** Adds the measures, when the load ends. */
    public void measure(boolean hasClients, NodeNaming naming, Map<String, Double> measures) {
        endPeriod();
        measuring = false;
        double span = (double) Math.max(1, simulation.now() - warmupAt);
        ofRoles.forEach((name, busy) -> measures.put(
                name, Math.min(1, busy / (name.endsWith(NodeResource.CRITICAL) ? span : (double) Math.max(1, led)))));
        for (Meter meter : all) {
            double share = Math.min(1, (meter.busy() - meter.atWarmup) / span);
            measures.merge(meter.resource.measure(naming.of(meter.node + 1)), share, Math::max);
            // Scenarios and scripts of 0.4.0 know n0 by its number.
            measures.merge(meter.resource.measure("n" + (meter.node + 1)), share, Math::max);
            measures.merge(meter.resource.measure(NodeResource.MAX), share, Math::max);
            if (meter.resource == NodeResource.CPU && sharedCores > 0) {
                measures.put(
                        NodeResource.SHARED_CORES,
                        Math.min(1, measures.getOrDefault(NodeResource.SHARED_CORES, 0.0) + share / sharedCores));
            }
        }
        if (hasClients) {
            measures.put(NodeResource.WINDOW_FULL, full / span);
        }
    }
}
