package dev.drydock.sim.cluster;

import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.Damage;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.MachineMeans;
import dev.drydock.sim.network.Impairment;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.node.Membership;
import dev.drydock.sim.node.SimNode;
import dev.drydock.sim.workload.SlowFaults;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Applies faults to the nodes of a simulated group. */
public final class SimulatedNodes implements MachineMeans.Group {
    private final List<SimNode<?, ?>> nodes;
    private final List<NodeId> ids;
    private final Network network;
    private final Membership membership;
    private final IntSupplier leader;
    private final Function<String, SortedSet<Integer>> named;
    private final SortedMap<NodeId, SortedSet<NodeId>> cut = new TreeMap<>();
    private Impairment impairment = Impairment.NONE;

    /** Is told of the faults that slow something; null without clients. */
    SlowFaults slow;

    /**
     * Creates the means for the nodes of a group.
     *
     * @param nodes in order
     * @param membership which of the nodes are members of the group
     * @param leader index of the running leader with the highest term, or -1
     * @param named maps the name of a node or a place to the numbers of its nodes
     */
    public SimulatedNodes(
            List<SimNode<?, ?>> nodes,
            Network network,
            Membership membership,
            IntSupplier leader,
            Function<String, SortedSet<Integer>> named) {
        this.nodes = List.copyOf(nodes);
        this.ids = nodes.stream().map(node -> new NodeId(node.index() + 1)).toList();
        this.network = network;
        this.membership = membership;
        this.leader = leader;
        this.named = named;
    }

    @Override
    public String name(NodeId node) {
        return nodes.get(node.number() - 1).name();
    }

    /** A guest acts like a leader if it has sent half as many messages again as the median node. */
    @Override
    public Optional<NodeId> presumedLeader() {
        List<NodeId> byMessages = ids.stream()
                .sorted(Comparator.comparingLong(id -> node(id).guestMessages()))
                .toList();
        long median = node(byMessages.get(ids.size() / 2)).guestMessages();
        return leader().or(
                        () -> Optional.of(byMessages.getLast()).filter(id -> node(id).guestMessages() > 1.5 * median));
    }

    private SimNode<?, ?> node(NodeId id) {
        return nodes.get(id.number() - 1);
    }

    @Override
    public List<NodeId> nodes() {
        return ids;
    }

    @Override
    public SortedSet<Integer> named(String name) {
        return named.apply(name);
    }

    @Override
    public State state(NodeId id) {
        SimNode<?, ?> node = node(id);
        if (node.isUp()) {
            return node.isRunning() ? State.RUNNING : State.PAUSED;
        }
        return node.isStarting() ? State.STARTING : node.isHalted() ? State.HALTED : State.DOWN;
    }

    @Override
    public boolean isKeptDown(NodeId node) {
        return node(node).is(Hold.DOWN);
    }

    @Override
    public Optional<NodeId> leader() {
        int index = leader.getAsInt();
        return index < 0 ? Optional.empty() : Optional.of(new NodeId(index + 1));
    }

    @Override
    public boolean isMember(NodeId node) {
        return membership.includes(node);
    }

    @Override
    public boolean isLearner(NodeId node) {
        return membership.isLearner(node);
    }

    @Override
    public int leastMembers() {
        return membership.least();
    }

    @Override
    public void crash(List<NodeId> hit, boolean torn) {
        hit.forEach(node -> node(node).crash(torn));
        hold(hit, Hold.DOWN, true);
    }

    @Override
    public void wipe(List<NodeId> hit) {
        hit.forEach(node -> node(node).wipe());
        hold(hit, Hold.DOWN, true);
    }

    @Override
    public void start(List<NodeId> hit) {
        for (NodeId node : hit) {
            if (!node(node).hold(Hold.DOWN, this, false)) {
                node(node).start();
            }
        }
    }

    @Override
    public void restart(List<NodeId> hit) {
        for (NodeId node : hit) {
            node(node).crash(false);
            resume(List.of(node));
            start(List.of(node));
        }
    }

    @Override
    public void pause(List<NodeId> hit) {
        hold(hit, Hold.FROZEN, true);
    }

    @Override
    public void resume(List<NodeId> hit) {
        hold(hit, Hold.FROZEN, false);
    }

    private void hold(List<NodeId> hit, Hold hold, boolean applies) {
        hit.forEach(node -> node(node).hold(hold, this, applies));
    }

    @Override
    public void damage(Damage damage, SortedMap<NodeId, Double> amounts) {
        amounts.forEach((node, amount) -> damage(node(node), damage, amount));
    }

    private void damage(SimNode<?, ?> node, Damage damage, double amount) {
        if (slow != null && damage == Damage.SLOW_PROCESSOR) {
            slow.slowProcessor(node.waits(), amount);
        } else if (slow != null && damage == Damage.SLOW_DISK) {
            slow.slowDisk(node.index(), amount);
        }
        switch (damage) {
            case SLOW_PROCESSOR -> node.slow(amount);
            case SLOW_DISK -> node.disk().slow(amount);
            case FULL_DISK -> node.disk().full(amount > 0);
            case LYING_DISK -> node.disk().lie(amount > 0);
            case CLOCK_DRIFT -> {
                if (Double.isNaN(amount)) {
                    node.restoreDrift();
                } else {
                    node.driftClock(amount);
                }
            }
            case CLOCK_JUMP -> node.jumpClock((long) amount);
            case CORRUPT_JOURNAL -> node.corruptJournal();
        }
    }

    @Override
    public void cut(SortedMap<NodeId, SortedSet<NodeId>> unreachable) {
        unreachable.forEach((from, now) -> {
            cut.getOrDefault(from, new TreeSet<>()).forEach(to -> network.join(from.number() - 1, to.number() - 1));
            now.forEach(to -> network.cut(from.number() - 1, to.number() - 1));
            cut.put(from, now);
        });
    }

    @Override
    public void disconnect(NodeId node, boolean off) {
        node(node).hold(Hold.CUT_OFF, this, off);
    }

    @Override
    public void impair(Fault.Network worse) {
        if (slow != null) {
            slow.slowNetwork(worse.slower(), network.longestRoundTrip(0) / 2);
        }
        network.repair(impairment);
        impairment = new Impairment(worse.loss(), worse.duplicate(), worse.reorder(), worse.slower());
        network.impair(impairment);
    }
}
