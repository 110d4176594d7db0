package dev.drydock.sim.container;

import dev.drydock.sim.processor.ControlGroup;

/** A container of {@link Docker}. */
final class DockerContainer implements Container {
    final RestartManager restarts;
    final ContainerListener listener;
    private final long id;
    private final int machine;
    private final ContainerSpec spec;
    private final Processors processors;

    State state = State.PULLING;
    Health health = Health.NONE;
    /** True if a process has started to run. */
    boolean running;

    boolean answers;
    /** True if this process has become ready. */
    boolean wasReady;

    boolean oomKilled;
    int exitCode;
    long runningSince = -1;
    /** Incremented at every start and end; events scheduled with an older value are ignored. */
    int life;

    /** After the stop signal: when it is killed. */
    long graceEnds;
    /** When it exits after the stop signal, unless something holds it up. */
    long stopsAt;

    /** After the stop signal: true if stopping takes longer than the grace period. */
    boolean tooSlow;
    /** After the stop signal: number of tasks that it finishes before it exits. */
    int unfinished;
    /** True if only those tasks keep it from exiting. */
    boolean lingers;

    boolean startWhenCreated;
    boolean restarting;
    boolean stoppedByHand;
    int failingStreak;
    /** When its next health check is due; events for other times are ignored. */
    long checkDue;

    /** The last {@link #cpuMillis} that observers were told, or its value when the process ended. */
    long lastMillis;
    /** CPU that requests to it need now, in thousandths of a core, besides its use without any. */
    long demandMillis;
    /** Null until it uses processor time. */
    ControlGroup group;

    DockerContainer(long id, int machine, ContainerSpec spec, ContainerListener listener, Processors processors) {
        this.id = id;
        this.machine = machine;
        this.spec = spec;
        this.listener = listener;
        this.restarts = new RestartManager(spec.restart());
        this.processors = processors;
        this.lastMillis = processors.most(this);
    }

    boolean isRunning() {
        return running;
    }

    /** Returns the thousandths of a core that it uses evenly over time, besides the threads of servers and nodes. */
    long steadyMillis() {
        return running ? spec.behaviour().cpuMillis() + demandMillis : 0;
    }

    /** Returns the memory in use, in bytes. */
    double memory(long now) {
        Behaviour behaviour = spec.behaviour();
        return isRunning()
                ? behaviour.memoryBytes() + behaviour.leakBytesPerSecond() * ((now - runningSince) / 1e9)
                : 0;
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public int machine() {
        return machine;
    }

    @Override
    public ContainerSpec spec() {
        return spec;
    }

    @Override
    public String workload() {
        return listener.workload(this);
    }

    @Override
    public String hostName() {
        return listener.hostName(this);
    }

    @Override
    public State state() {
        return state;
    }

    @Override
    public Health health() {
        return health;
    }

    @Override
    public boolean answers() {
        return answers;
    }

    @Override
    public int exitCode() {
        return exitCode;
    }

    @Override
    public boolean oomKilled() {
        return oomKilled;
    }

    @Override
    public long runningSince() {
        return runningSince;
    }

    @Override
    public boolean isRestarting() {
        return restarting;
    }

    @Override
    public int restarts() {
        return restarts.restarts();
    }

    @Override
    public long cpuMillis() {
        return processors.allowed(this);
    }

    @Override
    public String toString() {
        return spec.name() + "#" + id + " " + state;
    }
}
