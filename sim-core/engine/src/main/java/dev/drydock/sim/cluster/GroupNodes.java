package dev.drydock.sim.cluster;

import dev.drydock.engine.Life.Hold;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.OperationRules;
import dev.drydock.sim.node.NodeHost;
import dev.drydock.sim.node.SimNode;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/** The nodes of a group that run in containers, as their containers control them. */
public final class GroupNodes {
    private final Cluster<?, ?> cluster;
    private final ContainerNodes containers;
    private String absence = "";
    private boolean lost;

    GroupNodes(Cluster<?, ?> cluster, ContainerNodes containers) {
        this.cluster = cluster;
        this.containers = containers;
        cluster.nodes.forEach(node -> node.hold(Hold.DOWN, this, true));
    }

    /** Returns which containers the nodes run in. */
    public ContainerNodes containers() {
        return containers;
    }

    /** Returns the number of nodes; they are numbered from 0. */
    public int count() {
        return cluster.nodes.size();
    }

    /** Returns the name of a node, such as {@code n1}. */
    public String name(int node) {
        return cluster.nodes.get(node).name();
    }

    /** Returns a node, to look at it. */
    public SimNode<?, ?> node(int node) {
        return cluster.nodes.get(node);
    }

    /** True if a node runs, and exchanges messages with enough running members to make a majority. */
    public boolean hasQuorum(int node) {
        return cluster.links.hasQuorum(node);
    }

    /** Returns the number of running members with which a node exchanges messages, including itself. */
    public int reached(int node) {
        return (int) cluster.membership.known().stream()
                .filter(member -> cluster.links.reaches(node, member.number() - 1))
                .count();
    }

    /** Returns the number of members. */
    public int members() {
        return cluster.membership.known().size();
    }

    /** True if any of the nodes' work takes processor time. */
    public boolean compute() {
        return cluster.links.around().cpu().takesTime();
    }

    /** Lets a node compute in a container from now on. */
    public void runIn(int node, NodeHost host) {
        cluster.nodes.get(node).runIn(host);
    }

    /** Sets what explains that nodes were throttled or waited for a core. It is asked after the trial, and only if they did. */
    public void explainWith(Supplier<Term> throttled, Supplier<Term> coresShared) {
        if (cluster.store.causes != null) {
            OperationRules rules = cluster.store.causes.condition().rules();
            rules.detailLater(OperationCause.THROTTLED, throttled);
            rules.detailLater(OperationCause.CORES_SHARED, coresShared);
        }
    }

    /** Sets what tells whether the machine of a node is up. Only a group that resets connections asks. */
    public void poweredWhile(IntPredicate machineIsUp) {
        if (cluster.resetsConnections) {
            cluster.nodes.forEach(node -> node.poweredWhile(() -> machineIsUp.test(node.index())));
        }
    }

    /** Notes that a node has a container. It boots, unless a fault keeps it down. */
    public void start(int node) {
        hold(node, Hold.DOWN, false);
    }

    /** Takes a node down with its container; what was durable stays on its disk. */
    public void crash(int node) {
        hold(node, Hold.DOWN, true);
        hold(node, Hold.FROZEN, false);
    }

    /** Notes whether the container of a node hangs; what arrives for the node then waits. */
    public void pause(int node, boolean still) {
        hold(node, Hold.FROZEN, still);
    }

    /** Cuts a node off from all other nodes and from clients, or reconnects it. */
    public void cut(int node, boolean off) {
        hold(node, Hold.CUT_OFF, off);
    }

    private void hold(int node, Hold hold, boolean applies) {
        cluster.store.disturbed();
        cluster.nodes.get(node).hold(hold, this, applies);
    }

    /**
     * Notes at the end of the load why a node has no container: its disk is on another machine.
     *
     * @param forGood true if it does not return, although nothing in the scenario keeps it away
     */
    public void absent(String why, boolean forGood) {
        absence = why;
        lost = forGood;
    }

    String absence() {
        return absence;
    }

    boolean isLost() {
        return lost;
    }

    /** Adds a remark to the timeline. */
    public void remark(String text) {
        cluster.recorder.remarked(text);
    }
}
