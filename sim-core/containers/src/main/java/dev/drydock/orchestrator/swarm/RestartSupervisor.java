package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.SwarmService.SlotKey;
import dev.drydock.orchestrator.swarm.Timers.Timer;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms.Condition;
import dev.drydock.sim.orchestration.SwarmTerms.Restart;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Replaces tasks that ended, after a constant delay, and holds back new tasks until those that they replace have
 * stopped (swarmkit, {@code manager/orchestrator/restart}).
 */
final class RestartSupervisor implements StateWatcher {
    /** Longest time for which a new task waits for the old one to stop. */
    private static final long OLD_TASK_TIMEOUT = 60_000_000_000L;

    private final ClusterState state;
    private final Timers timers;
    private final Course course;
    private final Obstacles obstacles;
    private final SortedMap<Long, Delay> delays = new TreeMap<>();
    /** Delays by the id of the task that has to stop first, then by the id of the new task. */
    private final SortedMap<Long, SortedMap<Long, Delay>> waitingFor = new TreeMap<>();

    private final SortedMap<SlotKey, History> histories = new TreeMap<>();

    /** Restarts of one slot under one version of its service. */
    private static final class History {
        private long version = -1;
        private int restarts;
        private final Deque<Long> times = new ArrayDeque<>();
    }

    /** A new task that has to wait before it may run. */
    private static final class Delay {
        private final SwarmTask fresh;
        /** The task that has to stop first, or null. */
        private final SwarmTask old;

        private final List<Timer> timers = new ArrayList<>();
        private final Runnable whenDone;
        private boolean elapsed;
        private boolean stopped;
        private boolean finishing;
        /** True if the restart of a task waits for this start. */
        private boolean waiter;

        private Delay(SwarmTask fresh, SwarmTask old, Runnable whenDone) {
            this.fresh = fresh;
            this.old = old;
            this.whenDone = whenDone;
            this.stopped = old == null;
        }
    }

    RestartSupervisor(Managers managers) {
        this.state = managers.state();
        this.timers = managers.timers();
        this.course = managers.course();
        this.obstacles = new Obstacles(managers);
    }

    /** Shuts a task down and, if its policy allows, creates another in its slot. Called within a commit. */
    void restart(SwarmTask task) {
        Delay waiting = delays.get(task.id);
        if (waiting != null) {
            waiting.waiter = true;
            return;
        }
        SwarmService service = state.service(task.service);
        if (!task.isRunnable()) {
            return;
        }
        state.desire(task, TaskState.SHUTDOWN);
        if (!shouldRestart(task)) {
            course.remark(task.service, obstacles.over(task).toString());
            return;
        }
        SwarmTask fresh = state.task(service, task.slot, service.global ? task.node : -1, TaskState.READY);
        SwarmNode node = task.node < 0 ? null : state.node(task.node);
        long delay = node != null && node.drained ? 0 : task.spec.restart().delayNanos();
        boolean gone = (node != null && node.isDown()) || task.hasEnded();
        state.create(fresh);
        record(service.key(fresh), fresh);
        delayStart(gone ? null : task, fresh, delay, () -> {});
    }

    /** True if the restart policy allows the replacement of this task. */
    boolean shouldRestart(SwarmTask task) {
        Restart policy = task.spec.restart();
        boolean completed = task.state == TaskState.COMPLETE;
        if (policy.condition() == Condition.NONE || (policy.condition() == Condition.ON_FAILURE && completed)) {
            return false;
        }
        if (policy.maxAttempts() == 0) {
            return true;
        }
        History history = histories.get(state.service(task.service).key(task));
        if (history == null || history.version != task.version) {
            return true;
        }
        if (policy.windowNanos() == 0) {
            return history.restarts < policy.maxAttempts();
        }
        long from = task.since - policy.windowNanos();
        history.times.removeIf(time -> time <= from);
        long within = history.times.stream().filter(time -> time < task.since).count();
        return within < policy.maxAttempts();
    }

    /**
     * Returns the tasks of a slot that an update has to handle: all runnable ones, or else the newest if it ended for
     * good. A rollback fills such a slot again, so that it always ends with a running service.
     */
    List<SwarmTask> updatable(List<SwarmTask> slot, SwarmService service) {
        List<SwarmTask> wanted = slot.stream().filter(SwarmTask::isRunnable).toList();
        if (!wanted.isEmpty() || slot.isEmpty() || service.status == RolloutStatus.ROLLBACK_STARTED) {
            return wanted;
        }
        SwarmTask newest = slot.stream()
                .max(Comparator.<SwarmTask>comparingLong(task -> task.since).thenComparingLong(task -> task.id))
                .orElseThrow();
        return shouldRestart(newest) ? List.of() : List.of(newest);
    }

    private void record(SlotKey slot, SwarmTask fresh) {
        Restart policy = fresh.spec.restart();
        if (policy.maxAttempts() == 0) {
            return;
        }
        History history = histories.computeIfAbsent(slot, key -> new History());
        if (history.version != fresh.version) {
            history.version = fresh.version;
            history.restarts = 0;
            history.times.clear();
        }
        history.restarts++;
        if (policy.windowNanos() > 0) {
            history.times.addLast(fresh.created);
        }
    }

    /**
     * Takes over from the previous leader: counts the restarts of each slot from the remembered tasks of its newest
     * version, and schedules delayed starts again (swarmkit, {@code manager/orchestrator/taskinit}).
     */
    void resume() {
        SortedMap<SlotKey, Long> newest = new TreeMap<>();
        for (SwarmTask task : state.tasks()) {
            newest.merge(state.service(task.service).key(task), task.version, Math::max);
        }
        SortedSet<SlotKey> begun = new TreeSet<>();
        for (SwarmTask task : state.tasks()) {
            SlotKey slot = state.service(task.service).key(task);
            if (task.version == newest.get(slot) && !begun.add(slot)) {
                record(slot, task);
            }
            if (task.desired == TaskState.READY) {
                long due = task.since + task.spec.restart().delayNanos();
                delayStart(null, task, Math.max(0, due - timers.now()), () -> {});
            }
        }
    }

    /**
     * Lets a new task run once a delay is over and the old one has stopped, its node is down, or a minute has passed.
     *
     * @param old null if there is no task to wait for
     */
    void delayStart(SwarmTask old, SwarmTask fresh, long delayNanos, Runnable whenDone) {
        cancel(fresh);
        boolean waits = old != null && !old.hasEnded();
        Delay delay = new Delay(fresh, waits ? old : null, whenDone);
        delays.put(fresh.id, delay);
        if (waits) {
            waitingFor.computeIfAbsent(old.id, id -> new TreeMap<>()).put(fresh.id, delay);
            long timeout = Math.max(OLD_TASK_TIMEOUT, delayNanos);
            delay.timers.add(timers.after(timeout, () -> stopped(delay)));
        }
        delay.timers.add(timers.after(delayNanos, () -> {
            delay.elapsed = true;
            proceed(delay);
        }));
    }

    private void stopped(Delay delay) {
        delay.stopped = true;
        proceed(delay);
    }

    private void proceed(Delay delay) {
        if (!delay.elapsed || !delay.stopped || delay.finishing) {
            return;
        }
        delay.finishing = true;
        state.update(() -> {
            SwarmTask fresh = delay.fresh;
            state.desire(fresh, TaskState.RUNNING);
            delays.remove(fresh.id, delay);
            delay.whenDone.run();
            if (delay.waiter && state.has(fresh) && fresh.isRunnable()) {
                restart(fresh);
            }
        });
    }

    /** Cancels the delayed start of a task. */
    void cancel(SwarmTask task) {
        Delay delay = delays.remove(task.id);
        if (delay != null) {
            delay.finishing = true;
            delay.timers.forEach(Timer::cancel);
        }
    }

    @Override
    public void updated(SwarmTask task) {
        SortedMap<Long, Delay> waiting = task.hasEnded() ? waitingFor.remove(task.id) : null;
        if (waiting != null) {
            waiting.values().forEach(this::stopped);
        }
    }

    @Override
    public void deleted(SwarmTask task) {
        waitingFor.remove(task.id);
        cancel(task);
    }

    @Override
    public void changed(SwarmNode node) {
        if (node.isDown()) {
            for (Delay delay : List.copyOf(delays.values())) {
                if (delay.old != null && delay.old.node == node.number) {
                    stopped(delay);
                }
            }
        }
    }
}
