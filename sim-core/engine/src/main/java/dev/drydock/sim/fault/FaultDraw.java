package dev.drydock.sim.fault;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Draws random faults. At most a minority of the journals is ever corrupted, so that a majority always survives. */
public final class FaultDraw {
    private final List<RandomFault> kinds;
    private final NodeMeans group;
    private final Selection selection;
    private final Randomness random;
    private final List<NodeId> corrupted = new ArrayList<>();

    /** Draws faults of these kinds. */
    public FaultDraw(List<RandomFault> kinds, NodeMeans group, Randomness random) {
        this.kinds = kinds;
        this.group = group;
        this.selection = new Selection(group);
        this.random = random;
    }

    /** Draws a fault; empty if no node can have one of the kind that was drawn. */
    public Optional<Fault> next() {
        return Optional.ofNullable(kinds.get(random.nextInt(kinds.size())).draw.apply(this));
    }

    /** Draws a node, up or down. */
    NodeSelector node() {
        return named(List.of(oneOf(group.nodes())));
    }

    /** Draws a fault of a node that is up; null if there is none. */
    Fault upNode(Function<NodeSelector, Fault> fault) {
        return ofOne(selection.oneOf(node -> group.state(node).isUp(), random), fault);
    }

    /** Draws a fault that corrupts the journal of one more node; null if that would leave too few journals. */
    Fault corruptibleNode(Function<NodeSelector, Fault> fault) {
        int most = (group.leastMembers() - 1) / 2;
        List<NodeId> chosen = selection.oneOf(node -> corrupted.size() < most && !corrupted.contains(node), random);
        corrupted.addAll(chosen);
        return ofOne(chosen, fault);
    }

    private Fault ofOne(List<NodeId> chosen, Function<NodeSelector, Fault> fault) {
        return chosen.isEmpty() ? null : fault.apply(named(chosen));
    }

    /** Draws at least one node, but never all, except in a group of one. */
    NodeSelector someNodes() {
        List<NodeId> rest = new ArrayList<>(group.nodes());
        int size = rest.size() == 1 ? 1 : 1 + random.nextInt(rest.size() - 1);
        while (rest.size() > size) {
            rest.remove(random.nextInt(rest.size()));
        }
        return named(rest);
    }

    boolean coin() {
        return random.nextBoolean(0.5);
    }

    <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    double between(double low, double high) {
        return low + (high - low) * random.nextDouble();
    }

    /** Draws a time between {@code -most} and {@code most}. */
    long nanos(long most) {
        return random.nextBetween(-most, most);
    }

    private NodeSelector named(List<NodeId> nodes) {
        return new NodeSelector.Named(nodes.stream().map(group::name).toList());
    }
}
