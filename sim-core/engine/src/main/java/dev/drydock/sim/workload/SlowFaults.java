package dev.drydock.sim.workload;

import dev.drydock.record.cause.GroupKind;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationRules;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.node.NodeWaits;
import java.util.List;

/** The faults that have slowed the processors, the disks or the network of a group. */
public final class SlowFaults {
    final Slowdowns processors;
    final Slowdowns disks;
    final Slowdowns network;
    final NodeNames names;

    /** Starts without faults, with the clock of the trial. */
    public SlowFaults(Simulation simulation, NodeNames names) {
        this.names = names;
        processors = new Slowdowns(simulation, OperationCause.SLOW_PROCESSOR);
        disks = new Slowdowns(simulation, OperationCause.SLOW_DISK);
        network = new Slowdowns(simulation, OperationCause.SLOW_NETWORK);
    }

    /** Lets the causes name the faults of all shards, and their nodes. */
    static void explain(List<SlowFaults> all, OperationRules rules, boolean disksBlock) {
        rules.detailLater(OperationCause.SLOW_PROCESSOR, () -> Slowdowns.detail(all, each -> each.processors));
        rules.detailLater(
                OperationCause.SLOW_DISK,
                () -> Slowdowns.detail(all, each -> each.disks)
                        .with(disksBlock ? GroupKind.BLOCKING.of() : Term.NOTHING));
        rules.detailLater(OperationCause.SLOW_NETWORK, () -> Slowdowns.detail(all, each -> each.network));
    }

    /** Notes the factor by which a node's processor is slowed from now on. */
    public void slowProcessor(NodeWaits node, double factor) {
        long lingering = node.backlog() + node.unapplied() + (node.sharesMachine() ? node.shortage(0) : 0);
        processors.set(node.node(), factor, lingering, node.worked() + node.backlog() + node.unapplied());
    }

    /** Notes the factor by which a node's disk is slowed from now on. */
    public void slowDisk(int node, double factor) {
        disks.set(node, factor, 0, 0);
    }

    /** Notes the factor by which the network is slowed from now on, and how long messages under way may still take. */
    public void slowNetwork(double factor, long underWayNanos) {
        network.set(Slowdowns.EVERYWHERE, factor, underWayNanos, 0);
    }

    /** Returns {@code slow-processor} if a fault at least doubles the times of a node's processor now, or else {@code processor}. */
    public OperationCause ofProcessor(int node) {
        return processors.orElse(OperationCause.PROCESSOR, node);
    }

    /** Returns the part of a wait for a core that a fault has caused, by slowing all replicas of the node's machine. */
    long ofCoreWait(NodeWaits node, long nanos, long from, long until) {
        return node.sharesMachine() ? processors.blame(node.node(), nanos, from, until) : 0;
    }

    /** Returns why a node is short of processor time now. */
    public OperationCause ofShortage(NodeWaits node) {
        return node.sharesMachine() ? processors.orElse(node.lack(), node.node()) : node.lack();
    }

    boolean isCalmSince(long since) {
        return processors.isCalmSince(since) && disks.isCalmSince(since) && network.isCalmSince(since);
    }
}
