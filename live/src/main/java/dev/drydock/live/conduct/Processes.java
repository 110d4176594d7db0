package dev.drydock.live.conduct;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.FleetProcess;
import dev.drydock.live.outcome.ControllerAction.What;
import dev.drydock.live.plan.Address;
import dev.drydock.live.process.ControlPort;
import dev.drydock.live.process.LiveEvent;
import dev.drydock.record.LiveRecord;
import dev.drydock.sim.fault.NodeMeans;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The processes of a run and their states: running, starting or paused, and which node leads. */
final class Processes {
    private static final long LOOK_NANOS = 2_000_000_000L;

    private final Map<String, ManagedProcess> processes = new TreeMap<>();
    private final List<LiveRecord.Sampled> starts = new ArrayList<>();
    private final Set<String> slowed = ConcurrentHashMap.newKeySet();
    private final ProcessOutput output;
    private final RunLog runLog;
    private final ProcessCommands commands;
    private final SupervisedPrograms programs;
    private final ProcessHealth health;
    private final Consumer<RuntimeException> failures;
    private volatile Runnable roleListener = () -> {};

    /**
     * @param failures receives what makes the run worthless, on any thread: an internal error, a process that ended by
     *     itself, a fault that could not be injected
     */
    Processes(ProcessOutput output, Control control, RunLog runLog, Consumer<RuntimeException> failures) {
        this.failures = failures;
        this.health = new ProcessHealth(this, failures);
        this.runLog = runLog;
        this.output = output;
        this.commands = new ProcessCommands(this, control, runLog);
        this.programs = new SupervisedPrograms(commands);
    }

    synchronized void add(FleetProcess container, Address at, double processors) {
        processes.put(container.name(), new ManagedProcess(container, at, processors));
        container.follow(
                line -> output.add(container.name(), line).ifPresent(event -> handle(container.name(), event)));
    }

    /** Returns the means to send commands, faults and settings. */
    ProcessCommands commands() {
        return commands;
    }

    /** Returns the programs of real systems, whose crashes spare their containers. */
    SupervisedPrograms programs() {
        return programs;
    }

    /** Sets a listener that is called whenever a node takes a role. It must not block. */
    void onRole(Runnable listener) {
        roleListener = listener;
    }

    private void handle(String name, LiveEvent event) {
        if (event.what() == LiveEvent.What.INTERNAL_ERROR) {
            failures.accept(new ProcessErrorException(name, event.detail()));
            return;
        }
        synchronized (this) {
            ManagedProcess process = process(name);
            if (!process.up || event.nanos() < process.startedAt) {
                // Output from before the last restart.
                return;
            }
            switch (event.what()) {
                case READY -> {
                    process.ready = true;
                    LiveRecord.Kind kind = process.lives == 1 ? LiveRecord.Kind.START_TOGETHER : LiveRecord.Kind.START;
                    if (!process.wasPaused) {
                        starts.add(new LiveRecord.Sampled(kind, name, 1, List.of(event.nanos() - process.startedAt)));
                    }
                    notifyAll();
                }
                case ROLE -> process.role = event;
                case HALTED, HALTED_ITSELF -> process.halted = true;
                default -> {
                    return;
                }
            }
        }
        if (event.what() == LiveEvent.What.READY) {
            beside(() -> {
                commands.between(name, () -> {
                    commands.catchUp(name);
                    if (process(name).pauseIsDue) {
                        pause(name);
                    }
                });
                process(name).whenReady.run();
            });
        } else if (event.what() == LiveEvent.What.ROLE) {
            roleListener.run();
        }
    }

    synchronized List<String> names() {
        return List.copyOf(processes.keySet());
    }

    /** Starts a process. It is ready some time later. */
    void start(String name) {
        ManagedProcess process = process(name);
        boolean programOnly;
        synchronized (this) {
            programOnly = programs.markUp(name);
            process.beginLife();
        }
        try {
            if (programOnly) {
                programs.start(name);
            } else {
                process.container.start();
            }
            synchronized (this) {
                process.launched = process.lives;
            }
        } catch (FleetException e) {
            synchronized (this) {
                process.up = false;
            }
            throw e;
        }
    }

    /** Starts those of these processes that are down, all at once. */
    void startStopped(List<String> names) {
        inParallel(names.stream().filter(name -> !isUp(name)).toList(), this::start);
    }

    /** Waits until a process is ready. Returns false if it ended or took too long. */
    boolean awaitReady(String name, long untilNanos) throws InterruptedException {
        ManagedProcess process = process(name);
        long look = System.nanoTime();
        while (!isReady(process, Math.min(look, untilNanos))) {
            look = System.nanoTime() + LOOK_NANOS;
            if (System.nanoTime() >= untilNanos || !process.container.isRunning()) {
                return false;
            }
        }
        return true;
    }

    private synchronized boolean isReady(ManagedProcess process, long untilNanos) throws InterruptedException {
        long left = untilNanos - System.nanoTime();
        while (!process.ready && left > 0) {
            wait(Math.max(1, left / 1_000_000));
            left = untilNanos - System.nanoTime();
        }
        return process.ready;
    }

    /** Returns the durations of all starts that no pause interrupted. */
    synchronized List<LiveRecord.Sampled> starts() {
        return List.copyOf(starts);
    }

    void kill(String name, String why) {
        ManagedProcess process = process(name);
        boolean up;
        boolean programOnly;
        synchronized (this) {
            up = process.up;
            programOnly = isRunning(name) && programs.markDown(name);
            process.up = false;
            process.paused = false;
            process.pauseIsDue = false;
        }
        if (programOnly) {
            runLog.log(programs.kill(name), What.DOWN, name, why);
        } else if (up) {
            try (DeathDetector line = DeathDetector.to(process.control)) {
                process.container.kill();
                runLog.log(line.died().orElseGet(System::nanoTime), What.DOWN, name, why);
            }
            int status = process.container.exitCode().orElse(UnplannedEnd.FIRST_OF_SIGNALS);
            if (status < UnplannedEnd.FIRST_OF_SIGNALS) {
                health.endedByItself(name, status);
            }
        }
    }

    /** Returns the checks for processes that have died or hang. */
    ProcessHealth health() {
        return health;
    }

    /** Returns true if this life of a process has been launched, and no fault has ended it. */
    synchronized boolean isExpected(String name, int life) {
        ManagedProcess process = process(name);
        return process.up && process.lives == life && process.launched == life;
    }

    /** Kills a process that has no work left; it may have ended by itself. */
    void end(String name) {
        try {
            kill(name, "");
        } catch (FleetException e) {
            runLog.addNote(name + " ended before the results were collected.");
        }
    }

    /** Pauses a process once its ports are open, so that connections to it wait and are not refused. */
    void pauseWhenReady(String name) {
        commands.between(name, () -> {
            process(name).pauseIsDue = true;
            if (isRunning(name)) {
                commands.catchUp(name);
                pause(name);
            }
        });
    }

    void pause(String name) {
        commands.between(name, () -> {
            commands.send(name, ControlPort.HOLD, Map.of());
            freeze(name);
        });
    }

    private void freeze(String name) {
        ManagedProcess process = process(name);
        boolean runs;
        synchronized (this) {
            runs = process.up && !process.paused;
            process.paused |= runs;
            process.wasPaused |= runs;
        }
        if (runs) {
            process.container.pause();
            runLog.log(What.PAUSED, name, "");
        }
    }

    void unpause(String name) {
        ManagedProcess process = process(name);
        commands.between(name, () -> process.pauseIsDue = false);
        synchronized (this) {
            if (!process.up || !process.paused) {
                return;
            }
        }
        process.container.unpause();
        runLog.log(What.RESUMED, name, "");
        synchronized (this) {
            process.paused = false;
        }
        commands.catchUp(name);
    }

    /** Limits a process to a fraction of its processors: a factor of 2 is half of them, 1 all. */
    void slow(String name, double factor) {
        ManagedProcess process = process(name);
        slowed.add(name);
        double all = process.processors > 0 ? process.processors : 1;
        process.container.limitProcessors(factor > 1 ? all / factor : process.processors);
    }

    /** Returns the processes that a fault has slowed down at some time. */
    Set<String> slowed() {
        return Set.copyOf(slowed);
    }

    /** Returns how often a process has been started. */
    synchronized int lives(String name) {
        return process(name).lives;
    }

    /** Returns true if a process is ready and not paused. */
    synchronized boolean isRunning(String name) {
        ManagedProcess process = process(name);
        return process.up && process.ready && !process.paused;
    }

    /** Returns the state of a node. */
    synchronized NodeMeans.State state(String name) {
        return process(name).state();
    }

    /** Returns true if a process is starting, and is neither frozen nor due to be. */
    synchronized boolean isAboutToRun(String name) {
        return state(name) == NodeMeans.State.STARTING && !process(name).paused && !process(name).pauseIsDue;
    }

    /** Sets what to do whenever a process has become ready. */
    void whenReady(String name, Runnable action) {
        process(name).whenReady = action;
    }

    synchronized boolean isUp(String name) {
        return process(name).up;
    }

    /** Returns true if a node is running, and last reported that it follows a leader. */
    synchronized boolean follows(String node) {
        LiveEvent role = process(node).role;
        return isRunning(node) && role != null && role.detail().equals("FOLLOWER");
    }

    /** Returns true if any of these nodes has reported a role since its start. */
    synchronized boolean hasRoles(List<String> nodes) {
        return nodes.stream().anyMatch(node -> process(node).role != null);
    }

    /** Returns the running node that leads in the highest term, or null. */
    synchronized String leader(List<String> nodes) {
        String leader = null;
        long highest = -1;
        for (String node : nodes) {
            LiveEvent role = state(node) == NodeMeans.State.RUNNING ? process(node).role : null;
            if (role != null && role.detail().equals("LEADER") && role.term() > highest) {
                leader = node;
                highest = role.term();
            }
        }
        return leader;
    }

    /**
     * Applies an action to several processes in parallel, so that a fault affects all of its nodes at the same time. An
     * interrupted caller does not wait, and so begins nothing more: a start would overtake the kill before it.
     */
    <T> void inParallel(Collection<T> processes, Consumer<T> action) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        List<Thread> threads = processes.stream()
                .map(each -> beside(() -> action.accept(each)))
                .toList();
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Starts a task on a thread of its own. If it throws, the run fails. */
    Thread beside(Runnable task) {
        return Thread.ofPlatform()
                .daemon()
                .uncaughtExceptionHandler((thread, thrown) -> {
                    health.checkAllAlive();
                    failures.accept(
                            thrown instanceof RuntimeException known ? known : new IllegalStateException(thrown));
                })
                .start(task);
    }

    FleetProcess container(String name) {
        return process(name).container;
    }

    Address address(String name) {
        return process(name).control;
    }

    private synchronized ManagedProcess process(String name) {
        ManagedProcess process = processes.get(name);
        if (process == null) {
            throw new IllegalArgumentException("this run has no process named '" + name + "'");
        }
        return process;
    }
}
