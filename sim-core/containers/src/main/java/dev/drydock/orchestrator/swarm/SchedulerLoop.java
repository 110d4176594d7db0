package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.Timers.Timer;
import dev.drydock.orchestrator.swarm.scheduling.NodeInfo;
import dev.drydock.orchestrator.swarm.scheduling.SwarmScheduler;
import dev.drydock.orchestrator.swarm.scheduling.SwarmScheduler.Placement;
import dev.drydock.orchestrator.swarm.scheduling.TaskGroup;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Decision;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides when the scheduler runs, and on which tasks: commits are debounced; tasks bound to a node come first, the
 * others in groups of one service and version (swarmkit, {@code manager/scheduler/scheduler.go}).
 */
final class SchedulerLoop implements StateWatcher {
    /** Name of the random stream that breaks ties between nodes. */
    static final String STREAM = "orchestrator/scheduler";

    private static final String ASSIGNED = "scheduler assigned task to node";
    private static final String CONFIRMED = "scheduler confirmed task can run on preassigned node";

    private final ClusterState state;
    private final Timers timers;
    private final SwarmSpec spec;
    private final Course course;
    private final Obstacles obstacles;
    private final List<NodeInfo> nodes;
    private final SwarmScheduler scheduler;
    /** Ids of the tasks that use resources or need a node. Only looked up, never iterated. */
    private final Set<Long> known = new HashSet<>();

    private final SortedMap<Long, SwarmTask> unassigned = new TreeMap<>();
    private final SortedMap<Long, SwarmTask> preassigned = new TreeMap<>();
    private final SortedMap<Long, Boolean> bound = new TreeMap<>();
    private Timer debounce;
    private long debouncing;
    private boolean required;

    /** The node of one task, or -1, and its next state. */
    private record Assignment(SwarmTask task, int node, TaskState state, String message) {
        boolean changes() {
            return state != task.state || !message.equals(task.message);
        }
    }

    SchedulerLoop(Managers managers) {
        this.state = managers.state();
        this.timers = managers.timers();
        this.spec = managers.spec();
        this.course = managers.course();
        this.obstacles = new Obstacles(managers);
        this.nodes = managers.machines();
        for (SwarmNode node : state.nodes()) {
            nodes.get(node.number).open(node.isOpen());
        }
        this.scheduler = new SwarmScheduler(nodes, timers.simulation.stream(STREAM));
        for (SwarmTask task : state.tasks()) {
            if (task.state != TaskState.PENDING || !task.desired.isAfter(TaskState.COMPLETE)) {
                required |= learn(task);
            }
        }
        committed();
    }

    private static TaskGroup group(SwarmTask task) {
        return task.spec.group(task.service, task.version);
    }

    @Override
    public void created(SwarmTask task) {
        required |= learn(task);
    }

    @Override
    public void updated(SwarmTask task) {
        if (task.hasEnded()) {
            required |= forget(task);
        } else {
            required |= learn(task);
        }
    }

    @Override
    public void deleted(SwarmTask task) {
        required |= remove(task);
    }

    @Override
    public void changed(SwarmNode node) {
        nodes.get(node.number).open(node.isOpen());
        required = true;
    }

    /** Registers a task that uses resources or needs a node; returns true if there is something to schedule. */
    private boolean learn(SwarmTask task) {
        if (task.state.isBefore(TaskState.PENDING) || task.hasEnded()) {
            return false;
        }
        known.add(task.id);
        if (task.node < 0) {
            unassigned.put(task.id, task);
            return true;
        }
        if (task.state == TaskState.PENDING) {
            preassigned.put(task.id, task);
            bound.put(task.id, true);
            return false;
        }
        nodes.get(task.node).put(task.id, group(task), task.isRunnable() || task.desired == TaskState.COMPLETE);
        return false;
    }

    private boolean forget(SwarmTask task) {
        if (!known.contains(task.id)) {
            return false;
        }
        boolean failed = task.state == TaskState.FAILED || task.state == TaskState.REJECTED;
        if (failed && task.node >= 0 && !bound.containsKey(task.id)) {
            nodes.get(task.node).failed(group(task), timers.now());
        }
        remove(task);
        return true;
    }

    private boolean remove(SwarmTask task) {
        unassigned.remove(task.id);
        preassigned.remove(task.id);
        bound.remove(task.id);
        known.remove(task.id);
        if (task.node >= 0) {
            nodes.get(task.node).remove(task.id);
        }
        return true;
    }

    @Override
    public void committed() {
        if (debounce != null && debounce.isSet()) {
            debounce.cancel();
            if (timers.now() - debouncing > spec.debounceLimit()) {
                schedule();
                return;
            }
        } else {
            debouncing = timers.now();
        }
        debounce = timers.after(spec.debounce(), this::schedule);
    }

    private void schedule() {
        List<Assignment> assignments = new ArrayList<>();
        for (SwarmTask task : preassigned.values()) {
            confirm(task, assignments);
        }
        if (required) {
            required = false;
            tick(assignments);
        }
        assignments.removeIf(each -> !each.changes());
        if (!assignments.isEmpty()) {
            state.update(() -> {
                assignments.forEach(this::apply);
                report(assignments);
            });
        }
    }

    /** Reports, for one task of each service, why it is pending. */
    private void report(List<Assignment> assignments) {
        SortedSet<String> services = new TreeSet<>();
        for (Assignment made : assignments) {
            SwarmTask task = made.task;
            if (made.state == TaskState.PENDING && state.has(task) && services.add(task.service)) {
                course.remark(task.service, obstacles.pending(task).reason());
            }
        }
    }

    private void confirm(SwarmTask task, List<Assignment> assignments) {
        NodeInfo node = nodes.get(task.node);
        boolean explains = course.wantsDecisions();
        List<Decision.Look> looks = explains
                ? scheduler.looks(group(task), timers.now()).stream()
                        .filter(look -> look.machine() == task.node)
                        .toList()
                : List.of();
        Placement placement = scheduler.confirm(group(task), task.id, node);
        boolean fits = placement.nodes().getFirst() >= 0;
        Assignment made = fits
                ? new Assignment(task, node.number(), TaskState.ASSIGNED, CONFIRMED)
                : new Assignment(task, -1, task.state, placement.explanation());
        assignments.add(made);
        if (explains) {
            recordDecision(made, looks);
        }
    }

    private void tick(List<Assignment> assignments) {
        SequencedMap<TaskGroup, List<SwarmTask>> groups = new LinkedHashMap<>();
        for (SwarmTask task : unassigned.values()) {
            groups.computeIfAbsent(group(task), key -> new ArrayList<>()).add(task);
        }
        groups.forEach((group, tasks) -> place(group, tasks, assignments));
    }

    private void place(TaskGroup group, List<SwarmTask> tasks, List<Assignment> assignments) {
        boolean explains = course.wantsDecisions();
        SortedMap<Long, List<Decision.Look>> looks = new TreeMap<>();
        List<Long> ids = tasks.stream().map(task -> task.id).toList();
        long now = timers.now();
        Placement placement = scheduler.schedule(group, ids, now, id -> {
            if (explains) {
                looks.put(id, scheduler.looks(group, now));
            }
        });
        for (int i = 0; i < tasks.size(); i++) {
            SwarmTask task = tasks.get(i);
            int node = placement.nodes().get(i);
            Assignment made = node < 0
                    ? nowhere(task, placement.explanation())
                    : new Assignment(task, node, TaskState.ASSIGNED, ASSIGNED);
            assignments.add(made);
            if (node >= 0) {
                unassigned.remove(task.id);
            }
            if (explains) {
                recordDecision(made, looks.containsKey(task.id) ? looks.get(task.id) : scheduler.looks(group, now));
            }
        }
    }

    /** A task of an older version of its service is not tried again, and ends if it is not wanted. */
    private Assignment nowhere(SwarmTask task, String why) {
        if (state.service(task.service).version <= task.version) {
            return new Assignment(task, -1, task.state, why);
        }
        unassigned.remove(task.id);
        boolean ends = !task.isRunnable() && task.state == TaskState.PENDING;
        return new Assignment(task, -1, ends ? TaskState.SHUTDOWN : task.state, task.message);
    }

    private void recordDecision(Assignment made, List<Decision.Look> looks) {
        if (made.changes() && made.state != TaskState.SHUTDOWN) {
            OptionalInt machine = made.node < 0 ? OptionalInt.empty() : OptionalInt.of(made.node);
            course.decided(new Decision(timers.now(), state.nameOf(made.task), machine, looks, made.message));
        }
    }

    /** Applies an assignment within the commit, unless the task has changed since. */
    private void apply(Assignment made) {
        SwarmTask task = made.task;
        if (!state.has(task) || task.hasEnded()) {
            if (made.node >= 0) {
                nodes.get(made.node).remove(task.id);
            }
        } else {
            if (made.node >= 0) {
                preassigned.remove(task.id);
                state.assign(task, made.node);
            }
            state.observe(task, made.state, made.message);
        }
    }
}
