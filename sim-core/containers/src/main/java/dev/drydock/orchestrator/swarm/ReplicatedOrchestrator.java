package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.SwarmService.SlotKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps replicated services at their number of slots, and replaces tasks that ended or whose node is lost (swarmkit,
 * {@code manager/orchestrator/replicated}). Tasks are never moved to balance nodes.
 */
final class ReplicatedOrchestrator implements StateWatcher {
    private final ClusterState state;
    private final RestartSupervisor restarts;
    private final UpdateSupervisor updates;
    private final SortedSet<String> reconcile = new TreeSet<>();
    private final SortedMap<Long, SwarmTask> restart = new TreeMap<>();

    ReplicatedOrchestrator(Managers managers, RestartSupervisor restarts, UpdateSupervisor updates) {
        this.state = managers.state();
        this.restarts = restarts;
        this.updates = updates;
        state.services().forEach(this::changed);
        state.tasks().forEach(this::updated);
        committed();
    }

    private boolean isReplicated(SwarmTask task) {
        SwarmService service = state.service(task.service);
        return service != null && !service.global;
    }

    @Override
    public void changed(SwarmService service) {
        if (!service.global) {
            reconcile.add(service.name);
        }
    }

    @Override
    public void created(SwarmTask task) {
        updated(task);
    }

    @Override
    public void updated(SwarmTask task) {
        boolean lost = task.node >= 0 && state.node(task.node).isInvalid();
        if (task.isRunnable() && isReplicated(task) && (task.hasEnded() || lost)) {
            restart.put(task.id, task);
        }
    }

    @Override
    public void deleted(SwarmTask task) {
        if (task.isRunnable() && isReplicated(task)) {
            reconcile.add(task.service);
        }
    }

    @Override
    public void changed(SwarmNode node) {
        if (node.isInvalid()) {
            state.tasksOn(node.number).forEach(this::updated);
        }
    }

    @Override
    public void committed() {
        if (!restart.isEmpty()) {
            List<SwarmTask> these = List.copyOf(restart.values());
            restart.clear();
            state.update(() -> {
                for (SwarmTask task : these) {
                    if (state.has(task) && task.isRunnable()) {
                        restarts.restart(task);
                    }
                }
            });
        }
        List<String> services = List.copyOf(reconcile);
        reconcile.clear();
        services.forEach(name -> reconcile(state.service(name)));
    }

    private void reconcile(SwarmService service) {
        SortedMap<Integer, List<SwarmTask>> dead = new TreeMap<>();
        for (SwarmTask task : state.tasksOf(service.name)) {
            dead.computeIfAbsent(task.slot, slot -> new ArrayList<>()).add(task);
        }
        SortedMap<Integer, List<SwarmTask>> updatable = new TreeMap<>();
        dead.forEach((slot, tasks) -> {
            List<SwarmTask> those = restarts.updatable(tasks, service);
            if (!those.isEmpty()) {
                updatable.put(slot, those);
            }
        });
        dead.keySet().removeAll(updatable.keySet());
        int wanted = service.spec.replicas();
        List<List<SwarmTask>> slots = List.copyOf(updatable.values());
        if (wanted < slots.size()) {
            List<List<SwarmTask>> ordered = byWorth(slots);
            updates.update(service, List.copyOf(ordered.subList(0, wanted)));
            forget(dead);
            List<List<SwarmTask>> surplus = List.copyOf(ordered.subList(wanted, ordered.size()));
            state.update(() -> surplus.forEach(slot -> slot.forEach(task -> state.desire(task, TaskState.REMOVE))));
            return;
        }
        updates.update(service, slots);
        if (wanted > slots.size()) {
            add(service, updatable, dead);
        }
        forget(dead);
    }

    private void add(
            SwarmService service,
            SortedMap<Integer, List<SwarmTask>> updatable,
            SortedMap<Integer, List<SwarmTask>> dead) {
        List<Integer> missing = new ArrayList<>();
        int count = service.spec.replicas() - updatable.size();
        for (int slot = 1; missing.size() < count; slot++) {
            if (!updatable.containsKey(slot)) {
                missing.add(slot);
                dead.remove(slot);
            }
        }
        state.update(() -> {
            for (int slot : missing) {
                List<SwarmTask> there = state.tasksIn(new SlotKey(service.name, slot, -1));
                if (restarts.updatable(there, service).isEmpty()) {
                    state.create(state.task(service, slot, -1, TaskState.RUNNING));
                }
            }
        });
    }

    private void forget(SortedMap<Integer, List<SwarmTask>> dead) {
        List<SwarmTask> tasks = dead.values().stream().flatMap(List::stream).toList();
        if (!tasks.isEmpty()) {
            state.update(() -> tasks.forEach(state::delete));
        }
    }

    /**
     * Orders slots for a scale-down, the ones to keep first: slots on nodes with many tasks of the service are removed
     * first.
     */
    static List<List<SwarmTask>> byWorth(List<List<SwarmTask>> slots) {
        List<List<SwarmTask>> running = new ArrayList<>(slots);
        running.sort(Comparator.comparing(slot -> slot.stream().noneMatch(task -> task.state == TaskState.RUNNING)));
        SortedMap<SlotKey, Integer> copies = new TreeMap<>();
        record Ranked(List<SwarmTask> slot, int copy) {}
        List<Ranked> ranked = new ArrayList<>();
        for (List<SwarmTask> slot : running) {
            SwarmTask first = slot.getFirst();
            boolean placed = slot.size() == 1 && first.node >= 0;
            int copy = placed
                    ? copies.merge(new SlotKey(first.service, 0, first.node), 1, Integer::sum)
                    : Integer.MAX_VALUE;
            ranked.add(new Ranked(slot, copy));
        }
        ranked.sort(Comparator.comparingInt(Ranked::copy));
        return ranked.stream().map(Ranked::slot).toList();
    }
}
