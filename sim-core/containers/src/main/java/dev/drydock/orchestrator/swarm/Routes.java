package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.orchestration.RouteListener;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tasks to which nodes route requests for a service. Behind its virtual address IPVS distributes connections round
 * robin in the order in which tasks were added; with DNS the resolver rotates the same list (libnetwork). Nodes
 * announce the state of their own tasks by gossip, and drop the tasks of a node that has been silent for too long.
 */
final class Routes implements MachineObserver {
    private final Machines machines;
    private final Timers timers;
    private final long gossipNanos;
    private final long suspicionNanos;
    /** By machine: the end of the suspicion since it last fell silent; null while it is heard. */
    private final Timers.Timer[] suspicions;

    private final SortedMap<String, Route> routes = new TreeMap<>();

    /** The tasks of one service: those announced by their own nodes, and those known to all nodes. */
    private static final class Route {
        private final SortedMap<Long, Container> running = new TreeMap<>();
        private final List<Container> known = new ArrayList<>();
        /** Ids of the known containers. Only looked up, never iterated. */
        private final Set<Long> knownIds = new HashSet<>();

        private final List<RouteListener> listeners = new ArrayList<>();

        private void publish() {
            List<Container> now = List.copyOf(known);
            listeners.forEach(listener -> listener.routed(now));
        }
    }

    Routes(Machines machines, Timers timers, SwarmSpec spec) {
        this.machines = machines;
        this.timers = timers;
        this.gossipNanos = spec.gossip().toNanos();
        this.suspicionNanos = spec.suspicion().toNanos();
        this.suspicions = new Timers.Timer[machines.size()];
        machines.observe(this);
    }

    private Route of(String service) {
        return routes.computeIfAbsent(service, name -> new Route());
    }

    void listen(String service, RouteListener listener) {
        of(service).listeners.add(listener);
    }

    /** Adds a task to the routes of its node, or removes it. */
    void set(String service, Container container, boolean on) {
        Route route = of(service);
        Container before = on ? route.running.put(container.id(), container) : route.running.remove(container.id());
        if (on == (before == null)) {
            timers.after(gossipNanos, () -> spread(route, container));
        }
    }

    private void spread(Route route, Container container) {
        if (!machines.isReachable(container.machine())) {
            return;
        }
        boolean runs = route.running.containsKey(container.id());
        if (runs && route.knownIds.add(container.id())) {
            route.known.add(container);
            route.publish();
        } else if (!runs && route.knownIds.remove(container.id())) {
            route.known.remove(container);
            route.publish();
        }
    }

    @Override
    public void crashed(int machine) {
        for (Route route : routes.values()) {
            route.running.values().removeIf(each -> each.machine() == machine);
        }
        suspect(machine);
    }

    @Override
    public void restored(int machine) {
        refresh(machine);
    }

    @Override
    public void cut(int machine, boolean off) {
        if (off) {
            suspect(machine);
        } else {
            refresh(machine);
        }
    }

    private void suspect(int machine) {
        if (suspicions[machine] != null) {
            return;
        }
        suspicions[machine] = timers.after(suspicionNanos, () -> {
            for (Route route : routes.values()) {
                if (route.known.removeIf(each -> each.machine() == machine && route.knownIds.remove(each.id()))) {
                    route.publish();
                }
            }
        });
    }

    private void refresh(int machine) {
        if (machines.isReachable(machine) && suspicions[machine] != null) {
            suspicions[machine].cancel();
            suspicions[machine] = null;
        }
        timers.after(gossipNanos, () -> {
            for (Route route : routes.values()) {
                List<Container> there = new ArrayList<>(route.known);
                there.addAll(route.running.values());
                for (Container container : there) {
                    if (container.machine() == machine) {
                        spread(route, container);
                    }
                }
            }
        });
    }
}
