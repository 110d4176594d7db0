package dev.drydock.orchestrator.deployment;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life.Hold;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.cluster.ContainerNodes.Volume;
import dev.drydock.sim.cluster.GroupNodes;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.container.UnmetNeed;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.node.NodeHost;
import dev.drydock.sim.node.SimNode;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Runs the nodes of a consensus group in the replicas of a workload. A container is assigned a node when requests are
 * first routed to it: the node whose disk is on its machine, because a node that lost its votes must not vote again, or
 * else one that never ran. With network volumes it is the first node without a container. A container whose readiness
 * waits for others gets its node as soon as it answers, because a quorum must form before anything is routed.
 */
final class PlacedNodes implements Serving.Tenant {
    private static final int NOWHERE = -1;
    private static final String QUORUM = "a quorum";

    private final Simulation simulation;
    private final Machines machines;
    private final Docker engine;
    private final GroupNodes nodes;
    private final ReplicaCpu cpu;
    /** Container of each node, or null. */
    private final Container[] holders;
    /** Machine with the disk of each node. */
    private final int[] disks;
    /** Containers of the workload that have been routed to or need not be, by id. */
    private final Map<Long, Container> found = new LinkedHashMap<>();
    /** Those of them that answer and have no node yet, in order of arrival. */
    private final List<Container> idle = new ArrayList<>();

    /** Number of containers that {@link #cpu} knows. */
    private int hosts;

    PlacedNodes(Simulation simulation, Machines machines, Docker engine, GroupNodes nodes) {
        this.simulation = simulation;
        this.engine = engine;
        this.cpu = new ReplicaCpu(simulation, machines, engine);
        this.machines = machines;
        this.nodes = nodes;
        this.holders = new Container[nodes.count()];
        this.disks = new int[nodes.count()];
        Arrays.fill(disks, NOWHERE);
        nodes.poweredWhile(node -> disks[node] == NOWHERE || machines.isUp(disks[node]));
        nodes.explainWith(cpu::throttled, cpu::coresShared);
    }

    @Override
    public void began(Container container) {
        if (container.spec().waitsForOthers() && isOfGroup(container)) {
            found.put(container.id(), container);
        }
    }

    private boolean isOfGroup(Container container) {
        return container.workload().equals(nodes.containers().workload());
    }

    /** Returns why a container has no quorum: as a member of the group, or as a client on its machine. */
    Optional<UnmetNeed> withoutQuorum(Container container) {
        int peers = isOfGroup(container) ? nodes.members() / 2 + 1 : 0;
        if (peers == 0 || !container.answers()) {
            return withoutQuorum(peers)
                    .or(() -> Optional.of(ReadinessNeeds.cutOff(QUORUM))
                            .filter(any -> ReadinessNeeds.isCutOff(machines, container)));
        }
        int node = nodeOf(container);
        if (node >= 0 && nodes.hasQuorum(node)) {
            return Optional.empty();
        }
        String why = node >= 0 ? reach(nodes.reached(node)) : "it runs no member of the group";
        return Optional.of(new UnmetNeed(QUORUM, why, peers));
    }

    /** Returns why the group has no quorum; empty if one of its nodes has. */
    private Optional<UnmetNeed> withoutQuorum(int peers) {
        int most = 0;
        for (int node = 0; node < holders.length; node++) {
            if (nodes.hasQuorum(node)) {
                return Optional.empty();
            }
            most = Math.max(most, nodes.reached(node));
        }
        return Optional.of(new UnmetNeed(QUORUM, reach(most), peers));
    }

    private String reach(int members) {
        return members + " of " + nodes.members() + " members can be reached";
    }

    @Override
    public void routed(List<Container> replicas) {
        for (Container container : replicas) {
            if (found.putIfAbsent(container.id(), container) == null && container.answers()) {
                idle.add(container);
            }
        }
        assignNodes(true);
    }

    @Override
    public void answers(Container container, boolean now) {
        if (!found.containsKey(container.id())) {
            return;
        }
        int node = nodeOf(container);
        if (now && node >= 0) {
            nodes.pause(node, false);
        } else if (now) {
            idle.add(container);
            assignNodes(true);
        } else if (node < 0) {
            idle.remove(container);
        } else if (container.state().hasProcess()) {
            nodes.pause(node, true);
        }
    }

    /** Crashes the node in a container whose process has ended. */
    @Override
    public void ended(Container container) {
        int node = nodeOf(container);
        idle.remove(container);
        if (container.state() == Container.State.GONE) {
            found.remove(container.id());
        }
        if (node >= 0) {
            holders[node] = null;
            nodes.crash(node);
            assignNodes(false);
        }
    }

    /** Returns the node that runs in a container, if any. */
    Optional<SimNode<?, ?>> nodeIn(Container container) {
        int node = nodeOf(container);
        return node < 0 ? Optional.empty() : Optional.of(nodes.node(node));
    }

    /** Returns the frozen nodes if all nodes in the containers of a workload are frozen or halted; otherwise empty. */
    Optional<List<Boot>> stalled(String workload) {
        List<SimNode<?, ?>> placed = IntStream.range(0, holders.length)
                .filter(node ->
                        holders[node] != null && holders[node].workload().equals(workload))
                .<SimNode<?, ?>>mapToObj(nodes::node)
                .toList();
        return placed.isEmpty() || placed.stream().anyMatch(node -> !node.is(Hold.FROZEN) && !node.isHalted())
                ? Optional.empty()
                : Optional.of(placed.stream()
                        .filter(node -> !node.isHalted())
                        .map(SimNode::gate)
                        .toList());
    }

    /** A node that a fault has frozen neither begins its shutdown nor ends it before the thaw. */
    @Override
    public void closes(Container container) {
        nodeIn(container).filter(any -> container.answers()).map(SimNode::gate).ifPresent(gate -> {
            Runnable mayExit = engine.delayExit(container);
            // Just before the engine's own event, so that a node that is not frozen exits with that.
            long left = Math.max(0, engine.stopLeft(container) - 1);
            gate.run(() -> simulation.timer(() -> gate.run(mayExit)).arm(left));
        });
    }

    private int nodeOf(Container container) {
        for (int node = 0; node < holders.length; node++) {
            if (holders[node] != null && holders[node].id() == container.id()) {
                return node;
            }
        }
        return NOWHERE;
    }

    /** Assigns nodes to idle containers as far as possible. */
    private void assignNodes(boolean explain) {
        for (Container container : List.copyOf(idle)) {
            int node = choose(container.machine());
            if (node >= 0) {
                idle.remove(container);
                holders[node] = container;
                disks[node] = container.machine();
                nodes.cut(node, !machines.isReachable(container.machine()));
                computeIn(container, node);
                nodes.start(node);
            } else if (explain) {
                explainIdle(container);
            }
        }
    }

    /** Gives a node its container's control group. One that needs no processor time is still stopped with a throttled container. */
    private void computeIn(Container container, int node) {
        if (nodes.compute() || container.spec().limits().cpuMillis() > 0 || hosts > 0) {
            int host = hosts++;
            cpu.opened(container);
            double speed = machines.spec(container.machine()).speed();
            nodes.runIn(
                    node,
                    new NodeHost(
                            engine.controlGroup(container),
                            speed,
                            (throttled, starved) -> cpu.lost(host, throttled, starved)));
        }
    }

    private int choose(int machine) {
        int fresh = NOWHERE;
        for (int node = holders.length - 1; node >= 0; node--) {
            if (holders[node] == null) {
                boolean anywhere = nodes.containers().volume() == Volume.NETWORK;
                fresh = anywhere || disks[node] == NOWHERE ? node : fresh;
            }
        }
        for (int node = 0; node < holders.length; node++) {
            if (holders[node] == null && disks[node] == machine) {
                return node;
            }
        }
        return fresh;
    }

    private void explainIdle(Container container) {
        homeless().findFirst().ifPresent(node -> nodes.remark(staysOut(node, container)));
    }

    private IntStream homeless() {
        return IntStream.range(0, holders.length).filter(node -> holders[node] == null);
    }

    private String staysOut(int node, Container container) {
        return nodes.name(node) + " stays out: its disk is on "
                + machines.spec(disks[node]).name() + ", and its container on "
                + machines.spec(container.machine()).name() + " starts with an empty one";
    }

    /**
     * Tells the group at the end of the load about a node whose container runs on another machine than its disk.
     *
     * @param isExplained true for a machine that the scenario keeps away, or has hit with a fault
     */
    void markEnd(IntPredicate isExplained) {
        if (!idle.isEmpty()) {
            OptionalInt lost =
                    homeless().filter(node -> !isExplained.test(disks[node])).findFirst();
            (lost.isPresent() ? lost : homeless().findFirst())
                    .ifPresent(node -> nodes.absent(staysOut(node, idle.getFirst()), lost.isPresent()));
        }
    }

    @Override
    public void cut(int machine, boolean off) {
        for (int node = 0; node < holders.length; node++) {
            if (holders[node] != null && holders[node].machine() == machine) {
                nodes.cut(node, off);
            }
        }
    }
}
