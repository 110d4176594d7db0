package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerListener;
import dev.drydock.sim.container.Engine;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.ProbeEvent;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of an agent that runs tasks: creates a container for each, brings it to the desired state, and reports every
 * step (swarmkit, {@code agent/exec}; moby, {@code daemon/cluster/executor/container/controller.go}).
 *
 * <p>A task with a health check is RUNNING only once it is healthy, and is stopped when it becomes unhealthy. A task
 * that is being stopped first leaves the load balancer; its container runs on for a while so that every node learns of
 * that.
 */
final class Worker {
    /** Exit code of a container whose machine crashed. */
    private static final int CRASHED = 255;

    private final int machine;
    private final Engine engine;
    private final Course course;
    private final Routes routes;
    private final Timers timers;
    private final long stopDelayNanos;
    private final Report report;
    private final SortedMap<Long, Work> works = new TreeMap<>();

    /** Sends reports to a manager; they may be lost. */
    interface Report {
        void send(long task, TaskState state, String message);
    }

    Worker(int machine, Swarm.Site site, Timers timers, Report report) {
        this.machine = machine;
        this.engine = site.world().engine();
        this.course = site.world().course();
        this.routes = site.routes();
        this.timers = timers;
        this.stopDelayNanos = site.spec().stopDelay().toNanos();
        this.report = report;
    }

    /** Replaces all tasks. */
    void replace(List<TaskAssignment> all) {
        SortedSet<Long> gone = new TreeSet<>(works.keySet());
        all.forEach(each -> gone.remove(each.task()));
        update(all, List.copyOf(gone));
    }

    /** Updates some tasks and removes others. */
    void update(List<TaskAssignment> tasks, List<Long> removed) {
        for (TaskAssignment each : tasks) {
            Work work = works.computeIfAbsent(each.task(), id -> new Work(each));
            work.desired = each.desired();
            work.proceed();
        }
        for (long id : removed) {
            Work work = works.remove(id);
            if (work != null) {
                work.discard();
            }
        }
    }

    /** Reports the state of every task. */
    void reportAll() {
        works.forEach((id, work) -> report.send(id, work.state, work.message));
    }

    /** Handles the restart of the machine: containers that ran on it have ended. */
    void restarted() {
        for (Work work : works.values()) {
            work.lost();
        }
    }

    /** One task and its container. */
    private final class Work implements ContainerListener {
        private final long task;
        private final String service;
        private final TaskSpec spec;
        private TaskState desired;
        private TaskState state = TaskState.ASSIGNED;
        private String message = "";
        private Container container;
        /** True if it is being stopped because of its desired state. */
        private boolean stopping;

        private boolean unhealthy;
        /** True if it has left the load balancer, but its container has not been stopped yet. */
        private boolean leaving;

        private boolean discarded;

        Work(TaskAssignment assignment) {
            this.task = assignment.task();
            this.service = assignment.service();
            this.spec = assignment.spec();
            this.desired = assignment.desired();
        }

        private void enter(TaskState now, String why) {
            state = now;
            message = why;
            report.send(task, now, why);
        }

        private boolean isOver() {
            return state.isAfter(TaskState.RUNNING);
        }

        void proceed() {
            if (isOver()) {
                report.send(task, state, message);
            } else if (desired.isAfter(TaskState.RUNNING)) {
                shutDown();
            } else if (state.isBefore(TaskState.PREPARING)) {
                enter(TaskState.PREPARING, "preparing");
                container = engine.create(machine, spec.container(), this);
                prepared(container);
            } else if (state == TaskState.READY && desired == TaskState.RUNNING) {
                enter(TaskState.STARTING, "starting");
                engine.start(container);
            }
        }

        private void prepared(Container it) {
            if (state == TaskState.PREPARING && it.state() == Container.State.CREATED) {
                container = it;
                enter(TaskState.READY, "prepared");
                proceed();
            }
        }

        private void shutDown() {
            if (!stopping) {
                stopping = true;
                leave();
            }
        }

        /** Stops the container of a task that is not wanted, and removes it. */
        void discard() {
            discarded = true;
            if (!isOver()) {
                shutDown();
            } else if (container != null) {
                engine.remove(container);
            }
        }

        private void leave() {
            if (!leaving) {
                leaving = true;
                if (container != null) {
                    routes.set(service, container, false);
                }
                timers.after(spec.bridged() ? 0 : stopDelayNanos, this::stop);
            }
        }

        private void stop() {
            leaving = false;
            if (isOver()) {
                return;
            }
            if (state.isBefore(TaskState.STARTING)) {
                if (container != null) {
                    engine.remove(container);
                }
                enter(TaskState.SHUTDOWN, "shutdown");
            } else if (container.state() == Container.State.EXITED) {
                ended(container);
            } else {
                engine.stop(container);
            }
        }

        @Override
        public String workload(Container it) {
            return service;
        }

        @Override
        public void changed(Container it, Container.State before) {
            if (isOver()) {
                return;
            }
            switch (it.state()) {
                case CREATED -> prepared(it);
                case RUNNING -> began(it);
                case EXITED -> ended(it);
                default -> {
                    // Pulling, starting and stopping are not reported to managers.
                }
            }
        }

        private void began(Container it) {
            if (it.runsWell()) {
                runs(it);
            }
        }

        private void runs(Container it) {
            if (state == TaskState.STARTING && !stopping) {
                enter(TaskState.RUNNING, "started");
                routes.set(service, it, true);
            }
        }

        @Override
        public void healthChanged(Container it) {
            if (isOver() || stopping || unhealthy) {
                return;
            }
            if (it.health() == Container.Health.HEALTHY) {
                runs(it);
            } else if (it.health() == Container.Health.UNHEALTHY) {
                unhealthy = true;
                course.probed(service, ProbeEvent.KILLED);
                leave();
            }
        }

        private void ended(Container it) {
            routes.set(service, it, false);
            if (!stopping) {
                exited(it.exitCode());
            } else if (!leaving) {
                enter(TaskState.SHUTDOWN, "shutdown");
            }
            if (discarded && isOver()) {
                engine.remove(it);
            }
        }

        /**
         * Handles a container that ended by itself or because it was unhealthy; only the exit code decides whether that
         * is a failure.
         */
        private void exited(int exitCode) {
            if (exitCode == 0) {
                enter(TaskState.COMPLETE, "finished");
            } else {
                enter(TaskState.FAILED, failure(exitCode) + (unhealthy ? ": unhealthy container" : ""));
            }
        }

        private static String failure(int exitCode) {
            return "task: non-zero exit (" + exitCode + ")";
        }

        private void lost() {
            if (isOver()) {
                return;
            }
            if (desired.isAfter(TaskState.RUNNING)) {
                state = TaskState.SHUTDOWN;
                message = "shutdown";
            } else if (state.isBefore(TaskState.STARTING)) {
                state = TaskState.ASSIGNED;
                container = null;
                proceed();
            } else {
                state = TaskState.FAILED;
                message = failure(CRASHED);
            }
        }
    }
}
