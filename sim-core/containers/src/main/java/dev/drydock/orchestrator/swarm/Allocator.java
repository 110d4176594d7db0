package dev.drydock.orchestrator.swarm;

import java.util.ArrayList;
import java.util.List;

/** Allocates network resources to new tasks and hands them to the scheduler (swarmkit, {@code manager/allocator}). */
final class Allocator implements StateWatcher {
    /** Message of a task before the scheduler has seen it. */
    static final String PENDING = "pending task scheduling";

    private final ClusterState state;
    private List<SwarmTask> fresh = new ArrayList<>();

    Allocator(ClusterState state) {
        this.state = state;
        state.tasks().forEach(this::created);
    }

    @Override
    public void created(SwarmTask task) {
        if (task.state == TaskState.NEW) {
            fresh.add(task);
        }
    }

    @Override
    public void committed() {
        if (fresh.isEmpty()) {
            return;
        }
        List<SwarmTask> allocated = fresh;
        fresh = new ArrayList<>();
        state.update(() -> {
            for (SwarmTask task : allocated) {
                if (state.has(task) && task.state == TaskState.NEW) {
                    state.observe(task, TaskState.PENDING, PENDING);
                }
            }
        });
    }
}
