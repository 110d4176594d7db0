package dev.drydock.live.conduct;

import dev.drydock.engine.World;
import dev.drydock.live.conduct.RunPlan.Group;
import dev.drydock.live.outcome.ControllerAction;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/** Injects the faults of a live run into control ports without nodes. */
public final class InjectedFaults implements AutoCloseable {
    final ControlPorts ports = new ControlPorts();
    private final Group group;

    /** Creates the nodes of a planned group. */
    public InjectedFaults(Group group) {
        this.group = group;
    }

    /** Creates a group with these members and no planned faults. */
    InjectedFaults(List<NodeId> nodes) {
        this(new Group(nodes, nodes, nodes.size(), InjectedFaults::number, null, null, null, false, 0, List.of()));
    }

    /** Starts the nodes. */
    LiveNodes start() throws Exception {
        List<String> paths = new ArrayList<>(List.of("/control/cut", "/control/impair"));
        for (Damage damage : Damage.values()) {
            paths.add("/control/" + damage.text());
        }
        for (String node : group.names()) {
            ports.add(node, paths);
        }
        return new LiveNodes(group, List.of(), ports.processes, ports.logbook, hit -> {});
    }

    /** Starts the nodes, and schedules their faults in this world. */
    public void start(World world) throws Exception {
        group.faults().start(world, start(), ports.logbook);
    }

    /** Returns the recorded actions so far. */
    public List<ControllerAction> actions() {
        return ports.logbook.actions();
    }

    /** Returns the values that each aspect of each node has had, without repetitions. */
    public Map<String, List<Object>> changes() {
        return ports.changes();
    }

    private static SortedSet<Integer> number(String name) {
        return new TreeSet<>(List.of(Integer.valueOf(name.substring(1))));
    }

    @Override
    public void close() {
        ports.close();
    }
}
