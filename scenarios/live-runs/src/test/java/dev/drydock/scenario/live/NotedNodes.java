package dev.drydock.scenario.live;

import dev.drydock.protocol.NodeId;
import dev.drydock.record.Disruption;
import dev.drydock.record.TraceEvent;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ClusterSpec;
import dev.drydock.sim.cluster.GroupSpec;
import dev.drydock.sim.fault.Damage;
import dev.drydock.sim.fault.Fault;
import dev.drydock.sim.fault.FaultObserver;
import dev.drydock.sim.fault.FaultPlan;
import dev.drydock.sim.fault.NodeMeans;
import dev.drydock.sim.random.RandomStreams;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/** Nodes that keep running, and only note what faults try to do to them. */
class NotedNodes implements NodeMeans, FaultObserver {
    private final GroupSpec group;
    private final Set<String> actions = new TreeSet<>();

    NotedNodes(GroupSpec group) {
        this.group = group;
    }

    /** Returns the actions that a group's faults take, such as {@code kill} or {@code slow-disk}. */
    static Set<String> actionsOf(ClusterSpec cluster) {
        NotedNodes nodes = new NotedNodes(cluster.group());
        Simulation clock = new Simulation(1);
        long duration = cluster.measure().durationNanos();
        new FaultPlan(cluster.faults(), duration, new RandomStreams(1)::stream).start(clock, nodes, nodes);
        clock.runUntil(duration);
        return nodes.actions;
    }

    @Override
    public List<NodeId> nodes() {
        return group.nodes();
    }

    @Override
    public SortedSet<Integer> named(String name) {
        return group.named(name);
    }

    @Override
    public State state(NodeId node) {
        return State.RUNNING;
    }

    @Override
    public Optional<NodeId> leader() {
        return Optional.of(nodes().getFirst());
    }

    @Override
    public boolean isMember(NodeId node) {
        return true;
    }

    @Override
    public int leastMembers() {
        return group.count();
    }

    @Override
    public void crash(List<NodeId> nodes, boolean torn) {
        actions.add(torn ? "tear" : "kill");
    }

    @Override
    public void wipe(List<NodeId> nodes) {
        actions.add("wipe");
    }

    @Override
    public void start(List<NodeId> nodes) {}

    @Override
    public void restart(List<NodeId> nodes) {
        actions.add("kill");
    }

    @Override
    public void pause(List<NodeId> nodes) {
        actions.add("pause");
    }

    @Override
    public void resume(List<NodeId> nodes) {}

    @Override
    public void damage(Damage damage, SortedMap<NodeId, Double> amounts) {
        actions.add(damage.text());
    }

    @Override
    public void cut(SortedMap<NodeId, SortedSet<NodeId>> unreachable) {
        actions.add("cut");
    }

    @Override
    public void impair(Fault.Network worse) {
        if (worse.slower() > 1) {
            actions.add("delay");
        }
        if (worse.loss() + worse.duplicate() + worse.reorder() > 0) {
            actions.add("garble");
        }
    }

    @Override
    public Runnable began(String what, Disruption disruption, boolean cuts) {
        return () -> {};
    }

    @Override
    public void remarked(String text) {}

    @Override
    public void traced(TraceEvent.What what, String text) {}
}
