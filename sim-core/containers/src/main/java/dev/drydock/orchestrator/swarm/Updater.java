package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.FailureAction;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One update of one service (swarmkit, {@code manager/orchestrator/update/updater.go}).
 *
 * <p>The parallelism is the number of workers. Each takes slots from a queue as soon as it is free. For a slot a worker
 * creates a task, shuts the old one down before or after the new one runs, and waits until the new one runs or has
 * ended, however long that takes. Then it waits for the delay, after the last slot too. The failure of a new task
 * counts within the monitoring period after it started to run. When all workers are idle, failures are monitored for
 * one more such period; if the period is not longer than the delay, it becomes the delay plus one second from then on.
 * So with equal times T of each task, n dirty slots, parallelism P, delay D and that last period M an update takes
 * ceil(n / P) (T + D) + M.
 *
 * <pre>
 * FEEDING ── slots are used up, or a failure ends it ──▶ WAITING ── all workers free ──▶ MONITORING ──▶ OVER
 * failures are handled at once                           failures are kept               failures are handled
 * </pre>
 */
final class Updater {
    private static final long SECOND = 1_000_000_000L;
    private static final long NOT_STARTED = -1;

    private final Managers managers;
    private final ClusterState state;
    private final Timers timers;
    private final RestartSupervisor restarts;
    private final Course course;
    private final SwarmService service;
    private final SwarmServiceSpec aim;
    private final RolloutStatus statusBefore;
    private final List<List<SwarmTask>> slots;
    private final List<List<SwarmTask>> dirty = new ArrayList<>();
    private final SwarmTerms.Update config;
    /** Time after the start of a new task within which its failure counts. */
    private long monitorNanos;

    /** Tasks created by this update, with the time at which they started to run. */
    private final SortedMap<Long, Long> created = new TreeMap<>();

    private final SortedMap<Long, List<SwarmTask>> awaited = new TreeMap<>();
    private final SortedSet<Long> failed = new TreeSet<>();
    private final List<SwarmTask> kept = new ArrayList<>();
    private Phase phase = Phase.FEEDING;
    private boolean stopped;
    private int next;
    private int idle;
    private int workers;
    private Runnable whenOver = () -> {};

    private enum Phase {
        FEEDING,
        WAITING,
        MONITORING,
        OVER
    }

    /**
     * @param slots the tasks of each slot of the service
     */
    Updater(Managers managers, RestartSupervisor restarts, SwarmService service, List<List<SwarmTask>> slots) {
        this.managers = managers;
        this.state = managers.state();
        this.timers = managers.timers();
        this.course = managers.course();
        this.restarts = restarts;
        this.service = service;
        this.aim = service.spec;
        this.statusBefore = service.status;
        this.slots = slots;
        this.config = statusBefore == RolloutStatus.ROLLBACK_STARTED ? aim.rollback() : aim.update();
        this.monitorNanos = config.monitorNanos();
    }

    boolean aimsAt(SwarmServiceSpec spec) {
        return aim.equals(spec);
    }

    /** Stops the update where it is; the tasks that it created keep running. */
    void cancel() {
        phase = Phase.OVER;
        stopped = true;
    }

    void run(Runnable thenTell) {
        whenOver = thenTell;
        if (statusBefore == RolloutStatus.PAUSED || statusBefore == RolloutStatus.ROLLBACK_PAUSED) {
            over();
            return;
        }
        for (List<SwarmTask> slot : slots) {
            if (slot.size() > 1 || managers.isDirty(service, slot.getFirst())) {
                dirty.add(slot);
            }
        }
        if (dirty.isEmpty()) {
            if (statusBefore == RolloutStatus.UPDATING || statusBefore == RolloutStatus.ROLLBACK_STARTED) {
                complete();
            } else {
                state.finishWithoutStatus(service);
            }
            over();
            return;
        }
        begin();
    }

    private void begin() {
        if (statusBefore == RolloutStatus.NONE) {
            state.update(() -> {
                if (service.status == RolloutStatus.NONE && phase != Phase.OVER) {
                    state.status(service, RolloutStatus.UPDATING);
                }
            });
        }
        workers = config.parallelism() == 0 ? dirty.size() : config.parallelism();
        idle = workers;
        feed();
    }

    private void over() {
        phase = Phase.OVER;
        whenOver.run();
    }

    private void feed() {
        while (phase == Phase.FEEDING && idle > 0 && next < dirty.size()) {
            idle--;
            List<SwarmTask> slot = dirty.get(next++);
            state.update(() -> {
                if (phase != Phase.OVER) {
                    work(slot);
                }
            });
        }
        if (phase == Phase.FEEDING && next == dirty.size()) {
            phase = Phase.WAITING;
        }
        if (phase == Phase.WAITING && idle == workers) {
            monitor();
        }
    }

    /** Frees a worker that is done with a slot. */
    private void rest() {
        timers.after(config.delayNanos(), () -> {
            idle++;
            feed();
        });
    }

    private void work(List<SwarmTask> slot) {
        SwarmTask existing = null;
        for (SwarmTask task : slot) {
            if (!managers.isDirty(service, task) && task.isRunnable()) {
                existing = task;
                if (task.desired == TaskState.RUNNING) {
                    break;
                }
            }
        }
        if (existing != null) {
            use(existing, slot);
        } else {
            replace(slot);
        }
    }

    private void use(SwarmTask existing, List<SwarmTask> slot) {
        List<SwarmTask> others = slot.stream().filter(task -> task != existing).toList();
        SwarmTask old = null;
        if (!others.isEmpty()) {
            old = removable(others);
            if (old == null) {
                rest();
                return;
            }
            remove(others);
        }
        if (existing.desired == TaskState.RUNNING) {
            rest();
        } else {
            restarts.delayStart(old, existing, 0, this::rest);
        }
    }

    private void replace(List<SwarmTask> slot) {
        boolean stopFirst = config.order() == Order.STOP_FIRST;
        SwarmTask old = stopFirst ? removable(slot) : null;
        if (stopFirst && old == null) {
            rest();
            return;
        }
        SwarmTask first = slot.getFirst();
        SwarmTask fresh = state.task(service, first.slot, service.global ? first.node : -1, TaskState.READY);
        created.put(fresh.id, NOT_STARTED);
        awaited.put(fresh.id, slot);
        state.create(fresh);
        if (stopFirst) {
            remove(slot);
        }
        restarts.delayStart(old, fresh, 0, () -> {});
    }

    /** Returns a task that can be shut down, or already is for good; null if there is none. */
    private SwarmTask removable(List<SwarmTask> tasks) {
        SwarmTask found = null;
        for (SwarmTask task : tasks) {
            if (state.has(task) && (task.isRunnable() || !restarts.shouldRestart(task))) {
                found = task;
            }
        }
        return found;
    }

    private void remove(List<SwarmTask> tasks) {
        tasks.forEach(task -> state.desire(task, TaskState.SHUTDOWN));
    }

    /** Handles a change of one of the service's tasks. */
    void updated(SwarmTask task) {
        if (phase == Phase.OVER) {
            return;
        }
        if (task.hasEnded() && config.failureAction() != FailureAction.CONTINUE) {
            if (phase == Phase.WAITING) {
                kept.add(task);
            } else {
                react(task);
            }
        }
        if (!task.state.isBefore(TaskState.RUNNING)) {
            arrived(task);
        }
    }

    private void arrived(SwarmTask task) {
        List<SwarmTask> slot = awaited.remove(task.id);
        if (slot == null) {
            return;
        }
        created.put(task.id, timers.now());
        if (config.order() == Order.START_FIRST && task.state == TaskState.RUNNING) {
            state.update(() -> {
                if (phase != Phase.OVER) {
                    remove(slot);
                    rest();
                }
            });
        } else {
            rest();
        }
    }

    private void monitor() {
        if (stopped) {
            over();
            return;
        }
        phase = Phase.MONITORING;
        if (config.delayNanos() >= monitorNanos) {
            monitorNanos = config.delayNanos() + SECOND;
        }
        List<SwarmTask> meanwhile = List.copyOf(kept);
        kept.clear();
        for (SwarmTask task : meanwhile) {
            if (phase == Phase.MONITORING) {
                react(task);
            }
        }
        if (phase == Phase.MONITORING) {
            timers.after(monitorNanos, this::monitored);
        }
    }

    private void monitored() {
        if (phase == Phase.MONITORING) {
            complete();
            over();
        }
    }

    private void react(SwarmTask task) {
        if (!triggersAction(task)) {
            return;
        }
        if (phase == Phase.FEEDING) {
            phase = Phase.WAITING;
            if (idle == workers) {
                monitor();
            }
        } else {
            if (!stopped) {
                complete();
            }
            over();
        }
    }

    /**
     * True if the failure of a task ends the update. A rollback that would have to be rolled back is marked as paused,
     * but is still monitored.
     */
    private boolean triggersAction(SwarmTask task) {
        Long since = created.get(task.id);
        boolean counts =
                since != null && (since == NOT_STARTED || timers.now() - since <= monitorNanos) && failed.add(task.id);
        if (!counts || !((float) failed.size() / (float) dirty.size() > (float) config.maxFailureRatio())) {
            return false;
        }
        String because = " due to failure or early termination of task " + state.nameOf(task);
        if (config.failureAction() == FailureAction.ROLLBACK) {
            if (statusBefore == RolloutStatus.ROLLBACK_STARTED) {
                pause("rollback paused" + because);
                return true;
            }
            stopped = true;
            rollBack("update rolled back" + because);
            return true;
        }
        stopped = true;
        pause("update paused" + because);
        return true;
    }

    private void pause(String message) {
        state.update(() -> {
            RolloutStatus status = service.status;
            if (status != RolloutStatus.NONE && aimsAt(service.spec)) {
                boolean back = status == RolloutStatus.ROLLBACK_STARTED;
                course.remark(service.name, message);
                state.status(service, back ? RolloutStatus.ROLLBACK_PAUSED : RolloutStatus.PAUSED);
            }
        });
    }

    private void rollBack(String message) {
        state.update(() -> {
            if (service.status != RolloutStatus.NONE && service.hasPrevious() && aimsAt(service.spec)) {
                course.remark(service.name, message);
                service.rollBack(false);
                state.status(service, RolloutStatus.ROLLBACK_STARTED);
            }
        });
    }

    private void complete() {
        state.update(() -> {
            RolloutStatus status = service.status;
            if (status != RolloutStatus.NONE && aimsAt(service.spec)) {
                boolean back = status == RolloutStatus.ROLLBACK_STARTED;
                state.status(service, back ? RolloutStatus.ROLLBACK_COMPLETED : RolloutStatus.COMPLETED);
            } else if (aimsAt(service.spec)) {
                state.finishWithoutStatus(service);
            }
        });
    }
}
