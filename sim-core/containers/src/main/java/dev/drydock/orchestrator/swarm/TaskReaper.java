package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.SwarmService.SlotKey;
import dev.drydock.orchestrator.swarm.Timers.Timer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Deletes tasks that are marked for removal and have ended, and the oldest ended tasks of a slot beyond its history
 * limit (swarmkit, {@code manager/orchestrator/taskreaper}). If restart attempts are limited, as many tasks are kept as
 * a new leader needs to count them.
 */
final class TaskReaper implements StateWatcher {
    private static final long BATCHING_NANOS = 250_000_000L;
    private static final int MOST_WAITING = 1_000;

    private final ClusterState state;
    private final Timers timers;
    private final int history;
    private final SortedSet<SlotKey> dirty = new TreeSet<>();
    private final SortedMap<Long, SwarmTask> removed = new TreeMap<>();
    private Timer batching;

    TaskReaper(Managers managers) {
        this.state = managers.state();
        this.timers = managers.timers();
        this.history = managers.spec().taskHistory();
        for (SwarmTask task : state.tasks()) {
            created(task);
            updated(task);
        }
    }

    @Override
    public void created(SwarmTask task) {
        dirty.add(state.service(task.service).key(task));
        wake();
    }

    @Override
    public void updated(SwarmTask task) {
        if (task.desired == TaskState.REMOVE && isOver(task)) {
            removed.put(task.id, task);
            wake();
        }
    }

    /** True if it has ended or will never start. */
    private static boolean isOver(SwarmTask task) {
        return task.hasEnded() || (!task.isRunnable() && task.state.isBefore(TaskState.ASSIGNED));
    }

    private void wake() {
        if (dirty.size() + removed.size() > MOST_WAITING) {
            batching.cancel();
            reap();
        } else if (batching == null || !batching.isSet()) {
            batching = timers.after(BATCHING_NANOS, this::reap);
        }
    }

    private void reap() {
        List<SwarmTask> these = new ArrayList<>(removed.values());
        removed.clear();
        List<SlotKey> slots = List.copyOf(dirty);
        dirty.clear();
        slots.forEach(slot -> these.addAll(surplus(slot, state.tasksIn(slot))));
        if (!these.isEmpty()) {
            state.update(() -> these.forEach(state::delete));
        }
    }

    private List<SwarmTask> surplus(SlotKey slot, List<SwarmTask> tasks) {
        int attempts = state.service(slot.service()).spec.task().restart().maxAttempts();
        int many = tasks.size() - (attempts > 0 ? attempts + 1 : history);
        if (many <= 0) {
            return List.of();
        }
        List<SwarmTask> over = tasks.stream()
                .filter(TaskReaper::isOver)
                .sorted(Comparator.comparingLong(task -> task.since))
                .toList();
        if (tasks.size() - over.size() > 1) {
            dirty.add(slot);
        }
        return over.subList(0, Math.min(many, over.size()));
    }
}
