package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.SwarmService.SlotKey;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The tasks in the store, by id, service, slot and node. Tasks are added in the order of their ids, and every answer is
 * in that order.
 */
final class TaskIndex {
    private final Map<Long, SwarmTask> all = new LinkedHashMap<>();
    /** Only looked up, never iterated. */
    private final Map<String, OfService> byService = new HashMap<>();

    private final List<SortedMap<Long, SwarmTask>> byNode = new ArrayList<>();

    /** The tasks of one service. */
    private static final class OfService {
        private final Map<Long, SwarmTask> all = new LinkedHashMap<>();
        /** By the number of the slot, or of the node if the service is global. Only looked up, never iterated. */
        private final Map<Integer, List<SwarmTask>> bySlot = new HashMap<>();

        private int available;
    }

    TaskIndex(int nodes) {
        for (int node = 0; node < nodes; node++) {
            byNode.add(new TreeMap<>());
        }
    }

    private OfService service(String name) {
        return byService.computeIfAbsent(name, any -> new OfService());
    }

    private List<SwarmTask> slot(String service, int slot, int node) {
        return service(service).bySlot.computeIfAbsent(slot > 0 ? slot : node, any -> new ArrayList<>());
    }

    void add(SwarmTask task) {
        all.put(task.id, task);
        service(task.service).all.put(task.id, task);
        slot(task.service, task.slot, task.node).add(task);
        assigned(task);
        changed(task);
    }

    /** Removes a task; returns false if it is not in the store. */
    boolean remove(SwarmTask task) {
        if (all.remove(task.id) == null) {
            return false;
        }
        service(task.service).all.remove(task.id);
        slot(task.service, task.slot, task.node).remove(task);
        if (task.node >= 0) {
            byNode.get(task.node).remove(task.id);
        }
        changed(task);
        return true;
    }

    /** Notes the node of a task, which never changes once it is set. */
    void assigned(SwarmTask task) {
        if (task.node >= 0) {
            byNode.get(task.node).put(task.id, task);
        }
    }

    /** Notes a change of a task's observed or desired state. */
    void changed(SwarmTask task) {
        boolean available = task.state == TaskState.RUNNING && task.isRunnable() && all.containsKey(task.id);
        if (available != task.available) {
            task.available = available;
            service(task.service).available += available ? 1 : -1;
        }
    }

    /** Returns the task with this id, or null. */
    SwarmTask task(long id) {
        return all.get(id);
    }

    Collection<SwarmTask> all() {
        return all.values();
    }

    Collection<SwarmTask> of(String service) {
        return service(service).all.values();
    }

    List<SwarmTask> in(SlotKey key) {
        return List.copyOf(slot(key.service(), key.slot(), key.node()));
    }

    List<SwarmTask> on(int node) {
        return List.copyOf(byNode.get(node).values());
    }

    /** Returns the number of a service's tasks that run and are wanted. */
    int available(String service) {
        return service(service).available;
    }
}
