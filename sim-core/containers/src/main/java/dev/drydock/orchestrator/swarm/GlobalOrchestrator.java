package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.orchestration.RolloutStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Keeps one task of each global service on every eligible node (swarmkit, {@code manager/orchestrator/global}). */
final class GlobalOrchestrator implements StateWatcher {
    private final Managers managers;
    private final ClusterState state;
    private final RestartSupervisor restarts;
    private final UpdateSupervisor updates;
    private final SortedSet<String> reconcile = new TreeSet<>();
    private final SortedSet<Integer> nodes = new TreeSet<>();
    private final SortedMap<Long, SwarmTask> restart = new TreeMap<>();

    GlobalOrchestrator(Managers managers, RestartSupervisor restarts, UpdateSupervisor updates) {
        this.managers = managers;
        this.state = managers.state();
        this.restarts = restarts;
        this.updates = updates;
        state.services().forEach(this::changed);
        state.tasks().forEach(this::updated);
        committed();
    }

    @Override
    public void changed(SwarmService service) {
        if (service.global) {
            reconcile.add(service.name);
        }
    }

    @Override
    public void updated(SwarmTask task) {
        SwarmService service = state.service(task.service);
        if (service != null && service.global && task.isRunnable() && task.hasEnded()) {
            restart.put(task.id, task);
        }
    }

    @Override
    public void changed(SwarmNode node) {
        nodes.add(node.number);
    }

    @Override
    public void committed() {
        List<String> services = List.copyOf(reconcile);
        List<Integer> changed = List.copyOf(nodes);
        List<SwarmTask> ended = List.copyOf(restart.values());
        reconcile.clear();
        nodes.clear();
        restart.clear();
        services.forEach(name -> reconcile(state.service(name)));
        changed.forEach(node -> reconcile(state.node(node)));
        if (!ended.isEmpty()) {
            state.update(() -> ended.forEach(this::restart));
        }
    }

    private void restart(SwarmTask task) {
        if (!state.has(task) || !task.isRunnable() || state.node(task.node).isInvalid()) {
            return;
        }
        if (managers.admits(state.service(task.service), task.node)) {
            restarts.restart(task);
        } else {
            shutDown(task);
        }
    }

    private void reconcile(SwarmService service) {
        List<List<SwarmTask>> slots = new ArrayList<>();
        List<Integer> missing = new ArrayList<>();
        List<SwarmTask> surplus = new ArrayList<>();
        for (SwarmNode node : state.nodes()) {
            List<SwarmTask> there = updatable(service, node.number);
            if (node.isInvalid() || !managers.admits(service, node.number)) {
                surplus.addAll(there);
            } else if (there.isEmpty()) {
                missing.add(node.number);
            } else {
                slots.add(there);
            }
        }
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            state.update(() -> {
                missing.forEach(node -> add(service, node));
                surplus.forEach(this::shutDown);
            });
        }
        if (!slots.isEmpty() || service.unfinished != RolloutStatus.NONE) {
            updates.update(service, slots);
        }
    }

    private void reconcile(SwarmNode node) {
        for (SwarmService service : state.services()) {
            if (!service.global) {
                continue;
            }
            if (node.isInvalid()) {
                List<SwarmTask> there = state.tasksOn(node.number).stream()
                        .filter(task -> task.service.equals(service.name) && task.isRunnable())
                        .toList();
                if (!there.isEmpty()) {
                    state.update(() -> there.forEach(this::shutDown));
                }
            } else if (managers.admits(service, node.number)) {
                refresh(service, node.number);
            }
        }
    }

    /** Ensures that a node that came back has exactly one up-to-date task. This does not count as an update. */
    private void refresh(SwarmService service, int node) {
        List<SwarmTask> there = updatable(service, node);
        List<SwarmTask> clean =
                there.stream().filter(task -> !managers.isDirty(service, task)).toList();
        List<SwarmTask> surplus = new ArrayList<>(there);
        if (!clean.isEmpty()) {
            surplus.remove(clean.getFirst());
        }
        if (clean.isEmpty() || !surplus.isEmpty()) {
            state.update(() -> {
                if (clean.isEmpty()) {
                    add(service, node);
                }
                surplus.forEach(this::shutDown);
            });
        }
    }

    private List<SwarmTask> updatable(SwarmService service, int node) {
        return restarts.updatable(state.tasksIn(new SwarmService.SlotKey(service.name, 0, node)), service);
    }

    private void add(SwarmService service, int node) {
        boolean there = updatable(service, node).stream().anyMatch(task -> !managers.isDirty(service, task));
        if (!there && !state.node(node).isInvalid()) {
            state.create(state.task(service, 0, node, TaskState.RUNNING));
        }
    }

    private void shutDown(SwarmTask task) {
        state.desire(task, TaskState.SHUTDOWN);
    }
}
