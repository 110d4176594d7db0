package dev.drydock.sim.container;

import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Container.Health;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.machine.RegistrySpec;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * The Docker engines of all machines.
 *
 * <pre>
 *   create            start               process runs            stop                 process ends
 *   ------> PULLING          STARTING ------------------> RUNNING ------> STOPPING ------------------> EXITED
 *              |                ^  ^                         |                                         |  |
 *              +--> CREATED ----+  |                         +-----------------------------------------^  |
 *                                  +------------- start, or the restart policy ---------------------------+
 * </pre>
 *
 * <p>Observers, and after them the listener, are notified within the call or event that causes a change. A container is
 * created at the earliest by the next event of the same instant, never within {@link #create}. A process that is stopped
 * before it ends by itself has exit code 0, one that is killed 137. When a machine crashes its containers are gone, except
 * those that the engine starts again with the machine; until then they are {@link State#EXITED} with code 255.
 *
 * <p>Times are drawn from the stream {@code machine/NAME/containers}.
 */
public final class Docker extends Entity implements Engine, MachineObserver {
    private static final int FAILED = 1;
    private static final int KILLED = 137;
    private static final int LOST = 255;

    private static final int CREATE = 0;
    private static final int BEGINS = 1;
    private static final int READY = 2;
    private static final int SICKENS = 3;
    private static final int RECOVERS = 4;
    private static final int EXITS = 5;
    private static final int STOPPED = 6;
    private static final int GRACE_OVER = 7;
    private static final int RESTARTS = 8;
    private static final int CRASHES = 9;
    private static final int CLOSES = 10;

    private final Simulation simulation;
    private final Machines machines;
    private final List<IdMap<DockerContainer>> there = new ArrayList<>();
    private final List<RandomStream> streams = new ArrayList<>();
    private final List<ContainerObserver> observers = new ArrayList<>();
    private final Pulls pulls;
    private final HealthMonitor monitor;
    private final Processors processors;
    private final Memory memory;
    private final SortedMap<Integer, ControlGroup> shards = new TreeMap<>();
    private long made;

    /** Engines with Docker's control groups. */
    public Docker(Simulation simulation, Machines machines, RegistrySpec registry) {
        this(simulation, machines, registry, Cgroups.DOCKER);
    }

    public Docker(Simulation simulation, Machines machines, RegistrySpec registry, Cgroups cgroups) {
        super(simulation);
        this.simulation = simulation;
        this.machines = machines;
        for (int machine = 0; machine < machines.size(); machine++) {
            there.add(new IdMap<>());
            streams.add(simulation.stream("machine/" + machines.spec(machine).name() + "/containers"));
        }
        this.pulls = new Pulls(simulation, machines, registry, this::created);
        this.monitor = new HealthMonitor(simulation, observers);
        this.processors = new Processors(simulation, machines, cgroups, observers, this::on);
        this.memory = new Memory(simulation, machines, cgroups, this::on, this::killForMemory);
        machines.observe(this);
    }

    private Collection<DockerContainer> on(int machine) {
        return there.get(machine).values();
    }

    /** Returns the containers of a machine in the order of their creation. */
    public List<Container> containers(int machine) {
        return List.copyOf(on(machine));
    }

    /** Returns the control group in which the threads of a container compute. */
    public ControlGroup controlGroup(Container container) {
        return processors.group((DockerContainer) container);
    }

    /** Lets the replicas of shards compete with the containers of a machine for its cores. */
    public void share(int machine, SharedMachine replicas) {
        processors.follow(machine);
        replicas.computeOn(processors.of(machine));
        shards.put(machine, replicas.controlGroup());
    }

    /** Returns the processor time that containers have used on a machine that they {@linkplain #share share}. */
    public long containerNanos(int machine) {
        return processors.usedNanos(machine);
    }

    /** Returns the control group of the replicas of shards on a machine; empty without shards. */
    public Optional<ControlGroup> shards(int machine) {
        return Optional.ofNullable(shards.get(machine));
    }

    /** Returns the control group of a container; empty if it has never used processor time. */
    public Optional<ControlGroup> controlGroupIfAny(Container container) {
        return Optional.ofNullable(((DockerContainer) container).group);
    }

    /**
     * Returns an upper bound of the cores that some containers of one machine can use together in the long run, beside the steady
     * use of the others.
     *
     * @param neighbours gets each of those others, with the cores that it keeps
     */
    public double attainableCores(List<Container> together, BiConsumer<Container, Double> neighbours) {
        return processors.attainable(together, neighbours);
    }

    /** Returns how it turns requests and limits into control groups. */
    public Cgroups cgroups() {
        return processors.cgroups;
    }

    /** Returns the bytes of images that machines have downloaded. */
    public long pulledBytes() {
        return pulls.bytes();
    }

    @Override
    public Container create(int machine, ContainerSpec spec, ContainerListener listener) {
        DockerContainer container = new DockerContainer(made++, machine, spec, listener, processors);
        if (!machines.isUp(machine)) {
            container.state = State.GONE;
            return container;
        }
        there.get(machine).set(container.id(), container);
        if (pulls.has(machine, spec.image())) {
            after(0, CREATE, container);
        } else {
            pulls.pull(container);
        }
        return container;
    }

    private void after(long nanos, int kind, DockerContainer container) {
        simulation.schedule(this, nanos, kind, container.life, container);
    }

    @Override
    protected void handle(int kind, long life, Object payload) {
        DockerContainer container = (DockerContainer) payload;
        if (container.life != life) {
            return;
        }
        switch (kind) {
            case CREATE -> created(container);
            case BEGINS -> begins(container);
            case READY -> ready(container);
            case SICKENS -> sickens(container);
            case RECOVERS -> answers(container, true);
            case EXITS -> exits(container);
            case CLOSES -> closes(container);
            case STOPPED -> stopped(container);
            case CRASHES -> ended(container, FAILED, false);
            case GRACE_OVER -> ended(container, KILLED, false);
            case RESTARTS -> launch(container);
            default -> throw new IllegalStateException("nothing of the kind " + kind);
        }
    }

    private void created(DockerContainer container) {
        if (container.state == State.PULLING) {
            become(container, State.CREATED);
            if (container.startWhenCreated && container.state == State.CREATED) {
                launch(container);
            }
        }
    }

    private static void become(DockerContainer container, State now) {
        State before = container.state;
        container.state = now;
        container.listener.changed(container, before);
    }

    private boolean obeys(DockerContainer container) {
        return container.state != State.GONE && machines.isUp(container.machine());
    }

    @Override
    public void start(Container which) {
        DockerContainer container = (DockerContainer) which;
        if (obeys(container)) {
            container.stoppedByHand = false;
            container.restarting = false;
            if (container.state == State.PULLING) {
                container.startWhenCreated = true;
            } else if (container.state == State.CREATED || container.state == State.EXITED) {
                container.restarts.reset();
                launch(container);
            }
        }
    }

    private void launch(DockerContainer container) {
        container.life++;
        long after = container.spec().behaviour().start().sample(streams.get(container.machine()));
        after(after, BEGINS, container);
        become(container, State.STARTING);
    }

    private void begins(DockerContainer container) {
        Behaviour behaviour = container.spec().behaviour();
        RandomStream random = streams.get(container.machine());
        container.runningSince = simulation.now();
        container.running = true;
        container.restarting = false;
        container.state = State.RUNNING;
        container.wasReady = false;
        container.oomKilled = false;
        container.demandMillis = 0;
        observers.forEach(observer -> observer.began(container));
        after(behaviour.ready().sample(random), READY, container);
        behaviour.exits().ifPresent(exits -> after(exits.after().sample(random), EXITS, container));
        monitor.begin(container);
        memory.begin(container);
        processors.changed(container);
        container.listener.changed(container, State.STARTING);
    }

    private void ready(DockerContainer container) {
        container.wasReady = true;
        container.spec().behaviour().sickens().ifPresent(sickens -> {
            after(sickens.after().sample(streams.get(container.machine())), SICKENS, container);
        });
        answers(container, true);
    }

    private void sickens(DockerContainer container) {
        Behaviour.Sickens sickens = container.spec().behaviour().sickens().orElseThrow();
        sickens.lasting().ifPresent(lasting -> {
            after(lasting.sample(streams.get(container.machine())), RECOVERS, container);
        });
        answers(container, false);
    }

    private void answers(DockerContainer container, boolean now) {
        if (container.answers != now) {
            container.answers = now;
            observers.forEach(observer -> observer.answers(container, now));
        }
    }

    private void exits(DockerContainer container) {
        ended(container, container.spec().behaviour().exits().orElseThrow().code(), false);
    }

    /** Ends a process that got the stop signal, unless it still has work to finish. */
    private void stopped(DockerContainer container) {
        if (container.unfinished == 0) {
            ended(container, 0, false);
        } else {
            container.lingers = true;
            after(container.graceEnds - simulation.now(), GRACE_OVER, container);
        }
    }

    /** Returns true if a container that is being stopped would take longer than its grace period, even without work. */
    public boolean willBeKilled(Container stopping) {
        return ((DockerContainer) stopping).tooSlow;
    }

    /** Returns how much longer the process of a container that is being stopped must run before it exits. */
    public long stopLeft(Container stopping) {
        return ((DockerContainer) stopping).stopsAt - simulation.now();
    }

    /**
     * Keeps a container that is being stopped from exiting while it has work to finish, up to the end of its grace period.
     *
     * @return reports that the work is done
     */
    public Runnable delayExit(Container stopping) {
        DockerContainer container = (DockerContainer) stopping;
        int life = container.life;
        container.unfinished++;
        return () -> {
            if (container.life == life && --container.unfinished == 0 && container.lingers) {
                after(0, STOPPED, container);
            }
        };
    }

    /** Makes a running process fail with exit code 1, in a later event of this instant. Its restart policy applies. */
    public void crash(Container running) {
        after(0, CRASHES, (DockerContainer) running);
    }

    private void killForMemory(DockerContainer container) {
        ended(container, KILLED, true);
    }

    /** Ends the container's process, which must exist; the engine may start it again. */
    private void ended(DockerContainer container, int exitCode, boolean oomKilled) {
        boolean ran = container.isRunning();
        long ranNanos = ran ? simulation.now() - container.runningSince : 0;
        boolean byItself = container.state != State.STOPPING && !container.stoppedByHand;
        container.exitCode = exitCode;
        container.oomKilled = oomKilled;
        State before = container.state;
        lose(container, State.EXITED);
        long again = byItself ? container.restarts.ended(exitCode, ranNanos) : RestartManager.NEVER;
        container.restarting = again != RestartManager.NEVER;
        int life = container.life;
        container.listener.changed(container, before);
        if (container.restarting && container.life == life) {
            after(again, RESTARTS, container);
        }
    }

    /** Removes the process, if there is one, and notifies observers but not the listener. */
    private void lose(DockerContainer container, State now) {
        boolean ran = container.isRunning();
        container.lastMillis = processors.allowed(container);
        container.life++;
        container.running = false;
        container.unfinished = 0;
        container.lingers = false;
        container.state = now;
        if (now == State.GONE) {
            there.get(container.machine()).remove(container.id());
            observers.forEach(observer -> observer.gone(container));
        }
        answers(container, false);
        if (ran) {
            observers.forEach(observer -> observer.ended(container));
            memory.changed(container.machine());
            processors.changed(container);
        }
    }

    @Override
    public void stop(Container which) {
        DockerContainer container = (DockerContainer) which;
        if (!obeys(container)) {
            return;
        }
        awaitManualStart(container);
        if (container.state == State.STARTING || container.state == State.RUNNING) {
            if (container.state == State.STARTING) {
                container.life++;
            }
            ContainerSpec spec = container.spec();
            long delay = container.answers ? spec.behaviour().shutdownDelayNanos() : 0;
            if (delay > 0) {
                after(delay, CLOSES, container);
            }
            long takes = delay + spec.behaviour().stop().sample(streams.get(container.machine()));
            boolean inTime = takes <= spec.stopGraceNanos();
            container.tooSlow = !inTime;
            container.stopsAt = simulation.now() + takes;
            container.graceEnds = simulation.now() + spec.stopGraceNanos();
            after(inTime ? takes : spec.stopGraceNanos(), inTime ? STOPPED : GRACE_OVER, container);
            State before = container.state;
            container.state = State.STOPPING;
            observers.forEach(observer -> observer.ends(container));
            if (delay == 0) {
                closes(container);
            }
            container.listener.changed(container, before);
        }
    }

    private void closes(DockerContainer container) {
        observers.forEach(observer -> observer.closes(container));
    }

    /** Marks a container that only a manual start brings back. */
    private static void awaitManualStart(DockerContainer container) {
        container.startWhenCreated = false;
        container.stoppedByHand = true;
        container.restarting = false;
        if (container.state == State.EXITED) {
            container.life++;
        }
    }

    @Override
    public void kill(Container which) {
        DockerContainer container = (DockerContainer) which;
        if (obeys(container)) {
            awaitManualStart(container);
            if (container.state.hasProcess()) {
                ended(container, KILLED, false);
            }
        }
    }

    @Override
    public void remove(Container which) {
        DockerContainer container = (DockerContainer) which;
        if (obeys(container)) {
            State before = container.state;
            if (container.state.hasProcess()) {
                container.exitCode = KILLED;
            }
            lose(container, State.GONE);
            container.listener.changed(container, before);
        }
    }

    @Override
    public boolean has(int machine, ImageSpec image) {
        return pulls.has(machine, image);
    }

    /** Sets what answers probes and health checks; by default they pass at once. */
    public void respondWith(CheckResponder responder) {
        monitor.responder = responder;
    }

    @Override
    public CheckResponder responder() {
        return monitor.responder;
    }

    @Override
    public void observe(ContainerObserver observer) {
        observeProcesses(observer);
        processors.reportChanges();
    }

    /** Adds an observer that does not need {@link ContainerObserver#cpuChanged}, which is costly on machines with many containers. */
    public void observeProcesses(ContainerObserver observer) {
        observers.add(observer);
    }

    @Override
    public void demand(Container which, long cpuMillis) {
        DockerContainer container = (DockerContainer) which;
        if (container.isRunning() && container.demandMillis != cpuMillis) {
            container.demandMillis = cpuMillis;
            processors.changed(container);
        }
    }

    @Override
    public long memoryBytes(Container container) {
        return (long) ((DockerContainer) container).memory(simulation.now());
    }

    @Override
    public void crashed(int machine) {
        pulls.crashed(machine);
        for (DockerContainer container : List.copyOf(on(machine))) {
            boolean started = container.state.hasProcess() || container.state == State.EXITED;
            if (container.state.hasProcess()) {
                container.exitCode = LOST;
            }
            boolean survives = started && container.restarts.wantsRestart(container.exitCode, container.stoppedByHand);
            container.restarting = false;
            container.health = Health.NONE;
            lose(container, survives ? State.EXITED : State.GONE);
        }
    }

    @Override
    public void restored(int machine) {
        for (DockerContainer container : List.copyOf(on(machine))) {
            if (container.state == State.EXITED) {
                container.stoppedByHand = false;
                container.restarts.reset();
                launch(container);
            }
        }
    }

    @Override
    public void cut(int machine, boolean off) {
        pulls.cut();
    }
}
