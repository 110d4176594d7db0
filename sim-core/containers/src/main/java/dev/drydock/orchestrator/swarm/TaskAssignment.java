package dev.drydock.orchestrator.swarm;

/** A task as a dispatcher sends it to an agent. */
record TaskAssignment(long task, String service, TaskSpec spec, TaskState desired) {
    static TaskAssignment of(SwarmTask task) {
        return new TaskAssignment(task.id, task.service, task.spec, task.desired);
    }
}
