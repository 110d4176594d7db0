package dev.drydock.orchestrator.swarm;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.RolloutStatus;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Consumer;

/**
 * The state that managers replicate: services, tasks, nodes. It changes only within a commit. Watchers receive all
 * changes of a commit in order, before the next commit. A transaction runs when it is committed: swarmkit holds its
 * lock meanwhile, so the result is the same without copies and version checks.
 */
final class ClusterState {
    private final Timers timers;
    private final Store store;
    private final Course course;
    private final List<SwarmNode> nodes = new ArrayList<>();
    private final SequencedMap<String, SwarmService> services = new LinkedHashMap<>();
    private final TaskIndex tasks;
    private final List<Consumer<StateWatcher>> events = new ArrayList<>();
    private List<StateWatcher> watchers = List.of();
    private long lastTask;
    private long terms;

    ClusterState(Timers timers, Store store, Course course, List<MachineSpec> machines) {
        this.timers = timers;
        this.store = store;
        this.course = course;
        this.tasks = new TaskIndex(machines.size());
        for (MachineSpec machine : machines) {
            nodes.add(new SwarmNode(nodes.size(), machine.name()));
        }
    }

    /** Replaces the watchers. */
    void watch(List<StateWatcher> others) {
        watchers = List.copyOf(others);
    }

    /** Applies a change once it is committed. The change is lost if the leader is deposed before that. */
    void update(Runnable change) {
        long term = terms;
        store.commit(() -> {
            if (term == terms) {
                change.run();
                publish();
            }
        });
    }

    /** Removes all watchers and drops uncommitted changes, because the leader was deposed. */
    void depose() {
        terms++;
        watchers = List.of();
    }

    private void publish() {
        if (events.isEmpty()) {
            return;
        }
        List<Consumer<StateWatcher>> happened = List.copyOf(events);
        events.clear();
        for (Consumer<StateWatcher> event : happened) {
            watchers.forEach(event);
        }
        watchers.forEach(StateWatcher::committed);
    }

    List<SwarmNode> nodes() {
        return nodes;
    }

    SwarmNode node(int number) {
        return nodes.get(number);
    }

    Collection<SwarmService> services() {
        return services.values();
    }

    /** Returns the service with this name, or null. */
    SwarmService service(String name) {
        return services.get(name);
    }

    Collection<SwarmTask> tasks() {
        return tasks.all();
    }

    Collection<SwarmTask> tasksOf(String service) {
        return tasks.of(service);
    }

    List<SwarmTask> tasksIn(SwarmService.SlotKey slot) {
        return tasks.in(slot);
    }

    List<SwarmTask> tasksOn(int node) {
        return tasks.on(node);
    }

    /** Returns the task with this id, or null. */
    SwarmTask find(long id) {
        return tasks.task(id);
    }

    /** Returns the number of a service's tasks that run and are wanted. */
    int available(String service) {
        return tasks.available(service);
    }

    boolean has(SwarmTask task) {
        return find(task.id) != null;
    }

    void add(SwarmService service) {
        services.put(service.name, service);
        changed(service);
    }

    void changed(SwarmService service) {
        events.add(watcher -> watcher.changed(service));
        course.wantedChanged();
    }

    void status(SwarmService service, RolloutStatus now) {
        service.status = now;
        service.unfinished = now.isUnderWay() ? now : RolloutStatus.NONE;
        course.rollout(service.name, now);
        changed(service);
    }

    /** Reports the end of an update that has no status in the store, because no task is left to replace. */
    void finishWithoutStatus(SwarmService service) {
        if (service.unfinished != RolloutStatus.NONE) {
            course.rollout(service.name, service.unfinished);
            course.rollout(service.name, service.unfinished.completed());
            service.unfinished = RolloutStatus.NONE;
        }
    }

    void changed(SwarmNode node) {
        events.add(watcher -> watcher.changed(node));
        course.wantedChanged();
    }

    /** Creates a task and returns it. */
    SwarmTask task(SwarmService service, int slot, int node, TaskState desired) {
        return new SwarmTask(++lastTask, service, slot, node, desired);
    }

    void create(SwarmTask task) {
        task.created = timers.now();
        task.observe(TaskState.NEW, "created", task.created);
        tasks.add(task);
        events.add(watcher -> watcher.created(task));
    }

    /** Sets the node of a task that has none, or confirms the one that it has. */
    void assign(SwarmTask task, int node) {
        task.node = node;
        tasks.assigned(task);
    }

    void observe(SwarmTask task, TaskState state, String message) {
        task.observe(state, message, timers.now());
        tasks.changed(task);
        events.add(watcher -> watcher.updated(task));
    }

    /** Sets a task's desired state, unless the task is gone or its desired state is already later. */
    void desire(SwarmTask task, TaskState state) {
        if (has(task) && task.desired.isBefore(state)) {
            task.desired = state;
            tasks.changed(task);
            events.add(watcher -> watcher.updated(task));
        }
    }

    void delete(SwarmTask task) {
        if (tasks.remove(task)) {
            events.add(watcher -> watcher.deleted(task));
        }
    }

    /** Returns its name in tables: the slot, or the node of a global service, and the number of the attempt. */
    String nameOf(SwarmTask task) {
        String instance = task.slot > 0 ? String.valueOf(task.slot) : nodes.get(task.node).name;
        return task.service + '.' + instance;
    }
}
