package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.Timers.Timer;
import dev.drydock.sim.orchestration.Course;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leading manager's side of agents: tracks sessions and missed heartbeats, and sends each agent its tasks
 * (swarmkit, {@code manager/dispatcher}).
 *
 * <p>A node is down when its grace period is over, which is a multiple of the randomised heartbeat period that it was
 * given at its last heartbeat: 9 to 16.5 s after a crash with the defaults, where 10 to 15.5 s was measured. A new
 * leader has no sessions: nodes that are not down become unknown and have twice the grace period to reconnect.
 */
final class AgentDispatcher implements StateWatcher {
    private static final int BATCH_LIMIT = 100;

    private final ClusterState state;
    private final Timers timers;
    private final SwarmSpec spec;
    private final Course course;
    private final Connection[] connections;
    private final List<Runnable> statuses = new ArrayList<>();
    private long sessions;

    /** Session state of one node. */
    private static final class Connection {
        private Agent agent;
        private long session = -1;
        private Timer expiry;
        private Timer orphaning;
        private Timer batching;
        private final SortedMap<Long, TaskState> sent = new TreeMap<>();
        private final SortedMap<Long, SwarmTask> changed = new TreeMap<>();
        private final SortedSet<Long> removed = new TreeSet<>();
    }

    AgentDispatcher(Managers managers) {
        this.state = managers.state();
        this.timers = managers.timers();
        this.spec = managers.spec();
        this.course = managers.course();
        this.connections = new Connection[state.nodes().size()];
        for (SwarmNode node : state.nodes()) {
            connections[node.number] = new Connection();
        }
        state.update(() -> state.nodes().forEach(this::begin));
    }

    private void begin(SwarmNode node) {
        Connection connection = connections[node.number];
        if (node.isDown()) {
            connection.orphaning = timers.after(spec.orphanAfter().toNanos(), () -> orphan(node));
        } else if (connection.session < 0) {
            node.status = SwarmNode.Status.UNKNOWN;
            state.changed(node);
            connection.expiry = timers.after(
                    2L * spec.grace() * period(), () -> down(node, "heartbeat failure for node in \"unknown\" state"));
        }
    }

    private long period() {
        long jitter = spec.jitter().toNanos();
        long shift = jitter == 0 ? 0 : timers.random.nextLong(2 * jitter) - jitter;
        return spec.heartbeat().toNanos() + shift;
    }

    /** Opens a session for an agent, and sends it its tasks once that is committed. */
    void register(int node, Agent agent) {
        Connection connection = connections[node];
        long session = ++sessions;
        connection.agent = agent;
        connection.session = session;
        connection.sent.clear();
        connection.changed.clear();
        connection.removed.clear();
        cancel(connection.orphaning);
        state.update(() -> {
            SwarmNode known = state.node(node);
            if (known.status != SwarmNode.Status.READY) {
                known.status = SwarmNode.Status.READY;
                state.changed(known);
                course.machine(node, "ready");
            }
            if (connection.session == session) {
                connection.agent.registered(session, expect(connection, known), all(connection, node));
            }
        });
    }

    private List<TaskAssignment> all(Connection connection, int node) {
        List<TaskAssignment> tasks = new ArrayList<>();
        for (SwarmTask task : state.tasksOn(node)) {
            if (!task.state.isBefore(TaskState.ASSIGNED) && !task.hasEnded()) {
                connection.sent.put(task.id, task.desired);
                tasks.add(TaskAssignment.of(task));
            }
        }
        return tasks;
    }

    /** Restarts the wait for the next heartbeat and returns the time until it is due. */
    private long expect(Connection connection, SwarmNode node) {
        cancel(connection.expiry);
        long period = period();
        connection.expiry = timers.after(spec.grace() * period, () -> down(node, "heartbeat failure"));
        return period;
    }

    /** Handles a heartbeat. Returns the time until the next one, or -1 if there is no such session. */
    long heartbeat(int node, long session) {
        Connection connection = connections[node];
        return connection.session == session ? expect(connection, state.node(node)) : -1;
    }

    private void down(SwarmNode node, String why) {
        Connection connection = connections[node.number];
        connection.session = -1;
        connection.orphaning = timers.after(spec.orphanAfter().toNanos(), () -> orphan(node));
        state.update(() -> {
            node.status = SwarmNode.Status.DOWN;
            state.changed(node);
            course.machine(node.number, "down: " + why);
        });
    }

    private void orphan(SwarmNode node) {
        state.update(() -> {
            for (SwarmTask task : state.tasksOn(node.number)) {
                if (!task.state.isBefore(TaskState.ASSIGNED) && !task.hasEnded()) {
                    state.observe(task, TaskState.ORPHANED, "node unreachable for too long");
                }
            }
        });
    }

    /** Handles an agent's report about the state of a task. */
    void status(int node, long session, long id, TaskState now, String message) {
        if (connections[node].session != session) {
            return;
        }
        statuses.add(() -> {
            SwarmTask task = state.find(id);
            if (task != null && task.node == node && now.isAfter(task.state)) {
                state.observe(task, now, message);
            }
        });
        if (statuses.size() == 1) {
            timers.after(spec.statusBatch().toNanos(), () -> {
                List<Runnable> gathered = List.copyOf(statuses);
                statuses.clear();
                state.update(() -> gathered.forEach(Runnable::run));
            });
        }
    }

    @Override
    public void created(SwarmTask task) {
        updated(task);
    }

    @Override
    public void updated(SwarmTask task) {
        if (task.node < 0 || task.state.isBefore(TaskState.ASSIGNED) || task.hasEnded()) {
            return;
        }
        Connection connection = connections[task.node];
        if (connection.session >= 0 && connection.sent.get(task.id) != task.desired) {
            connection.changed.put(task.id, task);
            gather(connection);
        }
    }

    @Override
    public void deleted(SwarmTask task) {
        if (task.node >= 0) {
            Connection connection = connections[task.node];
            connection.changed.remove(task.id);
            if (connection.sent.remove(task.id) != null) {
                connection.removed.add(task.id);
                gather(connection);
            }
        }
    }

    private void gather(Connection connection) {
        cancel(connection.batching);
        boolean full = connection.changed.size() + connection.removed.size() >= BATCH_LIMIT;
        connection.batching = timers.after(full ? 0 : spec.assignmentBatch().toNanos(), () -> send(connection));
    }

    private void send(Connection connection) {
        if (connection.session < 0) {
            return;
        }
        List<TaskAssignment> tasks = new ArrayList<>();
        for (SwarmTask task : connection.changed.values()) {
            connection.sent.put(task.id, task.desired);
            tasks.add(TaskAssignment.of(task));
        }
        List<Long> removed = List.copyOf(connection.removed);
        connection.changed.clear();
        connection.removed.clear();
        connection.agent.assigned(connection.session, tasks, removed);
    }

    private static void cancel(Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }
}
