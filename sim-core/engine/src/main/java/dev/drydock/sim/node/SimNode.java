package dev.drydock.sim.node;

import dev.drydock.engine.node.NodeClock;
import dev.drydock.engine.node.NodeEffects;
import dev.drydock.engine.node.NodeMoment;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.InputException;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.record.TraceEvent.What;
import dev.drydock.record.course.Counts;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.trace.Tracing;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A simulated node: runs one protocol, with its own processor, clock, timers and disk.
 *
 * <p>A node is down, up, or up and paused; a node that halted is down until it is started again. When it goes down, it
 * loses its timers, the queue of its processor, and the effects it holds back. While it is paused, everything waits and
 * is handled in order when it resumes; only its disk continues to work. The same holds while its state machine blocks it.
 *
 * @param <S> the state of the protocol
 * @param <M> the protocol's messages
 */
public final class SimNode<S, M extends Message> extends Entity implements Network.Receiver, Disk.Owner {
    private static final int TIMER = 0;
    private static final int PROCESS = 1;
    private static final int FOLLOW = 2;
    private static final int ARRIVAL = 3;
    private static final int DURABLE = 4;
    private static final int BOOT = 5;
    private static final int UNBLOCK = 6;

    private record Waiting(int kind, long argument, Object payload) {}

    private final Simulation simulation;
    private final NodeId id;
    private final String name;
    private final List<NodeId> nodes;
    private final Membership membership;
    private final Protocol<S, M> protocol;
    private final NodeEvents<S> events;
    private final Tracing tracing;
    private final Disk disk;
    private final NodeClock clock;
    private final double driftPpm;
    private final NodeTimers<M> timers;
    private final NodeProcessor processor;
    private final NodeEffects<M> effects;
    private final IntFunction<StateMachine> machines;
    private final Distribution startTime;
    private final RandomStream random;
    private final Replicas replicas;
    private final Queue<Waiting> waiting = new ArrayDeque<>(0);

    /** Null unless requests are followed. */
    private NodeWaits waits;

    private long timedOutAt = -1;
    private S state;
    private boolean up;
    private boolean starting;
    private boolean paused;
    private boolean halted;
    private boolean booting;
    private boolean hasFailedWrite;

    /** Null unless it has halted although no disk had a fault. */
    private String ownHalt;

    /** Number of times the node has gone down. Events that were scheduled in an earlier epoch are ignored. */
    private int epoch;

    /** Number of inputs that follow the last step at once. */
    private int following;

    /**
     * Creates a node that is down.
     *
     * @param number from 1
     */
    public SimNode(int number, Protocol<S, M> protocol, Surroundings around, NodeObserver<S> observer) {
        this(number, protocol, around, observer, new Replicas(around.nodes().size()));
    }

    /** Creates a node that is down, and shares with the others of its group what they have applied. */
    public SimNode(
            int number, Protocol<S, M> protocol, Surroundings around, NodeObserver<S> observer, Replicas replicas) {
        super(around.simulation());
        this.replicas = replicas;
        this.simulation = around.simulation();
        this.id = around.nodes().get(number - 1);
        this.name = id.toString();
        this.nodes = around.nodes();
        this.membership = around.membership();
        this.protocol = protocol;
        this.tracing = around.tracing();
        this.random = simulation.stream("node/" + name);
        this.disk = new Disk(simulation, around.disk(), random);
        disk.attach(this);
        ClockSpec clocks = around.clock();
        this.driftPpm = clocks.driftMinPpm() + (clocks.driftMaxPpm() - clocks.driftMinPpm()) * random.nextDouble();
        this.clock = new NodeClock(random.nextBetween(clocks.offsetMinNanos(), clocks.offsetMaxNanos()), driftPpm);
        this.timers = new NodeTimers<>(simulation, this, TIMER, clock, random);
        this.processor = new NodeProcessor(simulation, this, UNBLOCK, around.cpu(), random);
        this.events = new NodeEvents<>(id, around, observer, timers);
        this.effects = new NodeEffects<>(new SimNodeWorld<>(this, around, timers, processor, replicas));
        this.machines = around.machines();
        this.startTime = around.cpu().start().orElse(null);
        around.network().attach(index(), this);
    }

    /** Returns the index, from 0: one less than the number in the name. */
    public int index() {
        return id.number() - 1;
    }

    /** Returns the name, such as {@code n1}. */
    public String name() {
        return name;
    }

    /** True if the node is up and not paused. */
    public boolean isRunning() {
        return up && !paused;
    }

    /** True if the node is up, paused or not. */
    public boolean isUp() {
        return up;
    }

    /** True if the node is down because its protocol or its disk stopped it. */
    public boolean isHalted() {
        return halted;
    }

    /** Returns why its protocol has halted it, if that was not because of a disk's fault. */
    public Optional<String> ownHalt() {
        return Optional.ofNullable(ownHalt).filter(any -> halted);
    }

    void writeFailed() {
        hasFailedWrite = true;
    }

    /** Returns the number of times the node has gone down. */
    public int downs() {
        return epoch;
    }

    /** Starts to follow the requests of clients, before the node boots. */
    public NodeWaits observe(RequestObserver observer) {
        waits = new NodeWaits(simulation, this, processor, observer);
        return waits;
    }

    /** Returns what its work has waited for; null unless it is {@linkplain #observe observed}. */
    public NodeWaits waits() {
        return waits;
    }

    /** True if one of its timers has fired at this instant. */
    public boolean hasTimedOut() {
        return timedOutAt == simulation.now();
    }

    /** Returns the node's disk. */
    public Disk disk() {
        return disk;
    }

    /** Returns the time that the node's clock shows. */
    public long clockNanos() {
        return clock.read(simulation.now());
    }

    /** True between two steps that belong together: an input follows at once, such as a reading of the clock. */
    public boolean isInStep() {
        return following > 0;
    }

    /** Returns everything that the node has, for another driver; times are by the clock of the trial. */
    public NodeMoment<S, M> moment() {
        NodeClock shifted =
                clock.countingFrom(simulation.now() - simulation.main().now());
        return new NodeMoment<>(
                up ? Optional.of(state) : Optional.empty(), disk.content(), effects, timers.due(), shifted);
    }

    /** True if the node has been restarted and has not booted yet. */
    public boolean isStarting() {
        return starting;
    }

    /** Boots the node, or recovers it from its journal. Does nothing if it is up or starting. */
    public void start() {
        if (up || starting) {
            return;
        }
        if (startTime == null || epoch == 0) {
            boot();
        } else {
            starting = true;
            simulation.schedule(this, startTime.sample(random), BOOT, epoch);
        }
    }

    private void boot() {
        up = true;
        starting = false;
        halted = false;
        hasFailedWrite = false;
        forget();
        List<JournalRecord> journal = disk.read();
        events.became(Kind.STARTED, "");
        Start start = new Start(id, membership.initial(), journal, disk.condition());
        booting = true;
        state = protocol.start(start, effects);
        booting = false;
        String reason = endStep();
        events.booted(start, state, reason != null);
        haltIf(reason);
    }

    /** Takes the node down at once; a starting node stays down. Does nothing if it is down. */
    public void crash(boolean torn) {
        if (starting) {
            starting = false;
            epoch++;
        } else if (up) {
            goDown(torn);
            events.became(Kind.CRASHED, torn ? "with a torn write" : "");
            settleDisk();
        }
    }

    /** Takes the node down, and gives it an empty disk; its next start looks like its first. */
    public void wipe() {
        crash(false);
        disk.wipe();
        events.wiped();
        replicas.forgets(index());
        events.stored(disk, membership);
    }

    /** Reports what the disk holds after the node went down. */
    private void settleDisk() {
        if (disk.loseUnwritten()) {
            replicas.forgets(index());
            events.noted(new Note.Remark(DiskLoss.LIED));
        }
        events.stored(disk, membership);
    }

    /** Pauses the node. Does nothing if it is down or paused. */
    public void pause() {
        if (isRunning()) {
            paused = true;
            events.became(Kind.PAUSED, "");
        }
    }

    /** Resumes the node. Does nothing if it is not paused. */
    public void resume() {
        if (!up || !paused) {
            return;
        }
        paused = false;
        if (waits != null) {
            waits.resumes();
        }
        events.became(Kind.RESUMED, "");
        handleWaiting();
    }

    /** Flips bits of a random durable record; the next start finds that. */
    public void corruptJournal() {
        disk.corrupt();
        if (!up) {
            events.stored(disk, membership);
        }
    }

    /** Slows the processor by this factor. */
    public void slow(double factor) {
        processor.slow(factor);
    }

    /** Lets some of the timers that are set fire now, which is as safe for a protocol as a clock that runs fast. */
    public void expireTimers(Predicate<TimerName> which) {
        timers.expire(which);
        events.timersMoved();
    }

    /**
     * Holds timers back, as a system does that relies on open connections.
     *
     * @param hold returns for a timer that fires after how many nanoseconds to ask again; 0 to let it take effect
     */
    public void holdTimers(ToLongFunction<TimerName> hold) {
        timers.hold(hold);
    }

    /** Lets timers count ticks of this length: one of n whole ticks fires at the n-th tick of this node. */
    public void countTicks(long nanos) {
        timers.countTicks(nanos);
    }

    /** Moves the clock by this time. */
    public void jumpClock(long nanos) {
        clock.jump(simulation.now(), nanos);
    }

    /** Sets the drift of the clock. */
    public void driftClock(double ppm) {
        clock.drift(simulation.now(), ppm);
    }

    /** Restores the initial drift of the clock. */
    public void restoreDrift() {
        clock.drift(simulation.now(), driftPpm);
    }

    @Override
    public void receive(int from, Object message) {
        if (!up) {
            events.missed(from, message);
        } else {
            if (waits != null) {
                waits.arrives();
            }
            handle(ARRIVAL, from, message);
        }
    }

    @Override
    public void durable(int records) {
        if (up) {
            handle(DURABLE, records, null);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        // What follows a step belongs to it: a late reading of the clock would lengthen a lease.
        if (kind == UNBLOCK) {
            if (processor.unblock(argument)) {
                handleWaiting();
            }
        } else if (paused || (processor.isBlocked() && kind != FOLLOW)) {
            waiting.add(new Waiting(kind, kind == TIMER ? timers.stamped((int) argument) : argument, payload));
        } else {
            dispatch(kind, argument, payload);
        }
    }

    private void dispatch(int kind, long argument, Object payload) {
        switch (kind) {
            case TIMER -> timeout(argument);
            case PROCESS -> {
                if ((int) (argument >>> 32) == epoch) {
                    process((int) argument, payload);
                } else {
                    events.dropped((int) argument, payload);
                }
            }
            case FOLLOW -> {
                if (argument == epoch) {
                    following--;
                    follow(payload);
                }
            }
            case ARRIVAL -> admit((int) argument, payload);
            case BOOT -> {
                if (argument == epoch && starting) {
                    boot();
                }
            }
            case DURABLE -> {
                if (tracing.on()) {
                    tracing.tell(What.PERSISTED, name, "-", argument + " records");
                }
                release(argument);
                events.released(argument);
            }
            default -> throw new IllegalArgumentException("a node knows no event of kind " + kind);
        }
    }

    /** Releases the effects of one write after the other, so that the wait of each is known. */
    private void release(long durable) {
        for (long write; waits != null && (write = waits.nextDurable(durable)) >= 0; ) {
            effects.release(write);
        }
        effects.release(durable);
    }

    private void handleWaiting() {
        while (!paused && !processor.isBlocked() && !waiting.isEmpty()) {
            Waiting event = waiting.remove();
            dispatch(event.kind(), event.argument(), event.payload());
        }
    }

    boolean isBooting() {
        return booting;
    }

    /** Schedules an input for after the current event. */
    void follow(Input<M> input) {
        following++;
        simulation.schedule(this, 0, FOLLOW, epoch, input);
    }

    /** Schedules a reading of the clock for after the current event. */
    void readClock() {
        following++;
        simulation.schedule(this, 0, FOLLOW, epoch);
    }

    @SuppressWarnings("unchecked") // Only its own steps schedule inputs.
    private void follow(Object input) {
        step(input == null ? new Input.ClockReading<>(clockNanos()) : (Input<M>) input);
    }

    NodeEvents<S> events() {
        return events;
    }

    private void timeout(long argument) {
        int ordinal = (int) argument;
        if (timers.isStale(argument)) {
            return;
        }
        if (timers.holdBack(ordinal)) {
            events.timersMoved();
            return;
        }
        long busy = processor.busyFor();
        if (busy > 0 && timers.postpone(ordinal, busy)) {
            return;
        }
        Input<M> input = timers.fire(ordinal);
        timedOutAt = simulation.now();
        if (waits != null) {
            waits.begins(-1, null);
        }
        if (tracing.on()) {
            tracing.tell(
                    What.TIMEOUT, name, "-", ((Input.Timeout<M>) input).timer().name());
        }
        step(input);
    }

    /** Puts an arriving message into the processor's queue. */
    private void admit(int from, Object message) {
        long delay = processor.admit(message);
        if (delay == NodeProcessor.AT_ONCE) {
            process(from, message);
        } else {
            simulation.schedule(this, delay, PROCESS, ((long) epoch << 32) | from, message);
        }
    }

    @SuppressWarnings("unchecked") // Only nodes of this protocol send to its nodes.
    private void process(int from, Object message) {
        if (waits != null) {
            waits.handles(from, message);
        }
        if (message instanceof ClientRequest request) {
            step(new Input.Request<>(request));
        } else {
            NodeId sender = nodes.get(from);
            if (tracing.on()) {
                tracing.tell(What.DELIVER, name, sender.toString(), message);
            }
            step(new Input.Receive<>(sender, (M) message));
        }
    }

    private void step(Input<M> input) {
        S before = state;
        effects.holdUntil(disk.blocksUntil());
        try {
            state = protocol.step(before, input, effects);
        } catch (RuntimeException thrown) {
            if (!replicas.hasForgotten() || thrown instanceof InputException) {
                throw thrown;
            }
            // The protocol has met a state that it may take for impossible; a real process would panic.
            effects.halt("its protocol cannot go on after a disk lost confirmed writes: " + thrown.getMessage());
        }
        String reason = endStep();
        // Also if the node halts in this step: the effects before the halt are on their way.
        events.stepped(input, before, state);
        haltIf(reason);
    }

    private String endStep() {
        disk.flush();
        return effects.endStep();
    }

    private void haltIf(String reason) {
        if (reason != null) {
            boolean diskFailed =
                    hasFailedWrite || disk.condition() == Start.Condition.CORRUPT || replicas.hasForgotten();
            ownHalt = diskFailed ? null : reason;
            goDown(false);
            halted = true;
            events.became(Kind.HALTED, reason);
            settleDisk();
        }
    }

    private void goDown(boolean torn) {
        up = false;
        paused = false;
        processor.reset();
        if (waits != null) {
            waits.goesDown();
        }
        epoch++;
        following = 0;
        waiting.forEach(this::lose);
        waiting.clear();
        forget();
        disk.crash(torn);
    }

    /** Reports a message that arrived during a pause if the node goes down before it handles it. */
    private void lose(Waiting event) {
        if (event.kind() == ARRIVAL || event.kind() == PROCESS) {
            events.dropped((int) event.argument(), event.payload());
        }
    }

    private void forget() {
        timers.cancelAll();
        effects.resetUnobserved(machines.apply(index()));
    }

    Counts counts() {
        return simulation.counts();
    }
}
