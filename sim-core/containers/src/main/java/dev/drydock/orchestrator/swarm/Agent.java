package dev.drydock.orchestrator.swarm;

import dev.drydock.orchestrator.swarm.Timers.Timer;
import dev.drydock.sim.StartPhases;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import java.util.List;
import java.util.function.Supplier;

/**
 * The agent on one machine: keeps a session with the leading manager, sends heartbeats, and reconnects after a random
 * delay that grows with every failure (swarmkit, {@code agent}).
 */
final class Agent implements MachineObserver {
    private static final long RPC_TIMEOUT = 5_000_000_000L;
    private static final long FIRST_BACKOFF = 100_000_000L;
    private static final long LONGEST_BACKOFF = 8_000_000_000L;
    private static final long NONE = -1;

    private final int machine;
    private final Machines machines;
    private final Timers timers;
    private final long latency;
    /** Supplies the dispatcher of the leading manager, or null if there is no leader. */
    private final Supplier<AgentDispatcher> dispatcher;

    private final Worker worker;
    private long session = NONE;
    private long backoff;
    private Timer next;

    Agent(int machine, Swarm.Site site, Timers timers, Supplier<AgentDispatcher> dispatcher) {
        this.machine = machine;
        this.machines = site.world().machines();
        this.timers = timers;
        this.latency = site.spec().latency().toNanos();
        this.dispatcher = dispatcher;
        this.worker = new Worker(machine, site, timers, this::sendStatus);
        machines.observe(this);
        StartPhases.shift(timers.simulation, "swarm", site.spec().heartbeat().toNanos(), phase -> {
            if (session != NONE) {
                next.cancel();
                beat(phase);
            }
        });
    }

    void start() {
        again(0);
    }

    private void again(long inNanos) {
        if (next != null) {
            next.cancel();
        }
        next = timers.after(inNanos, this::connect);
    }

    private void connect() {
        if (!machines.isReachable(machine)) {
            next = timers.after(RPC_TIMEOUT, this::failed);
            return;
        }
        next = timers.after(latency, () -> {
            AgentDispatcher there = dispatcher.get();
            if (there == null) {
                failed();
            } else {
                next = timers.after(RPC_TIMEOUT, this::failed);
                there.register(machine, this);
            }
        });
    }

    /** Handles a session that ended or could not be opened. */
    private void failed() {
        session = NONE;
        backoff = Math.min(LONGEST_BACKOFF, FIRST_BACKOFF + 2 * backoff);
        again(timers.random.nextLong(backoff));
    }

    /** Handles the loss of the connection to the manager. */
    void disconnected() {
        if (machines.isReachable(machine) && session != NONE) {
            failed();
        }
    }

    /** Handles a new session, opened by a dispatcher. */
    void registered(long fresh, long period, List<TaskAssignment> all) {
        timers.after(latency, () -> {
            if (machines.isReachable(machine)) {
                session = fresh;
                backoff = 0;
                next.cancel();
                next = timers.after(period, this::beat);
                worker.replace(all);
                worker.reportAll();
            }
        });
    }

    private void beat() {
        beat(Long.MAX_VALUE);
    }

    /** Sends a heartbeat, and the next one after this time at the latest. */
    private void beat(long latest) {
        long during = session;
        if (!machines.isReachable(machine)) {
            next = timers.after(RPC_TIMEOUT, this::failed);
            return;
        }
        next = timers.after(latency, () -> {
            AgentDispatcher there = dispatcher.get();
            long period = there == null ? NONE : there.heartbeat(machine, during);
            if (period == NONE) {
                failed();
            } else {
                next = timers.after(Math.min(period, latest), this::beat);
            }
        });
    }

    /** Handles changes of tasks, sent by a dispatcher. */
    void assigned(long during, List<TaskAssignment> tasks, List<Long> removed) {
        timers.after(
                latency,
                () -> machines.boot(machine).send(() -> {
                    if (session == during) {
                        worker.update(tasks, removed);
                    }
                }));
    }

    private void sendStatus(long task, TaskState state, String message) {
        long during = session;
        if (during == NONE) {
            return;
        }
        machines.boot(machine)
                .send(() -> timers.after(latency, () -> {
                    AgentDispatcher there = dispatcher.get();
                    if (there != null) {
                        there.status(machine, during, task, state, message);
                    }
                }));
    }

    @Override
    public void crashed(int which) {
        if (which == machine) {
            session = NONE;
            if (next != null) {
                next.cancel();
            }
        }
    }

    @Override
    public void restored(int which) {
        if (which == machine) {
            worker.restarted();
            backoff = 0;
            again(0);
        }
    }
}
