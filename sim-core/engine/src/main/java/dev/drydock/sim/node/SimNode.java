package dev.drydock.sim.node;

import dev.drydock.engine.Boot;
import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.node.NodeClock;
import dev.drydock.engine.node.NodeMoment;
import dev.drydock.engine.node.SeenEffects;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TimelineEvent.Kind;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.Disk;
import dev.drydock.sim.network.Network;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A simulated node: runs one protocol, with its own processor, clock, timers and disk.
 *
 * <p>A node is down, up, or up and paused; a node that halted is down until it is started again. When it goes down, it
 * loses its timers, the queue of its processor, and the effects it holds back. While it is paused, everything waits and
 * is handled in order when it resumes; only its disk continues to work. The same holds while its state machine blocks it, and
 * while its container is throttled.
 *
 * @param <S> the state of the protocol
 * @param <M> the protocol's messages
 */
public final class SimNode<S, M extends Message> extends Entity implements Network.Receiver, Disk.Owner {
    private final Simulation simulation;
    private final NodeId id;
    private final String name;
    private final Membership membership;
    private final NodeEvents<S> events;
    final Network network;
    private final Disk disk;
    private final NodeClock clock;
    private final double driftPpm;
    private final NodeTimers<M> timers;
    private final NodeProcessor processor;
    private final NodeSteps<S, M> steps;
    private final NodeInbox inbox;
    private final Distribution startTime;
    private final RandomStream random;
    private final Replicas replicas;

    private final Life life = new Life();
    /** Whether its protocol has booted, and has not gone down since. */
    private boolean up;

    private boolean starting;
    /** While it is starting: the work that is left of that, as of a time, and the speed at which it goes on. */
    private long startLeft;

    private long startCounted;
    private double startSpeed;
    private double slowness = 1;
    private int bootPlan;

    private boolean halted;
    private boolean hasFailedWrite;
    private BooleanSupplier hasPower = () -> true;

    /** Null unless it has halted although no disk had a fault. */
    private String ownHalt;

    /** Null if it has a machine of its own. */
    private SharedMachine machine;

    /** Null unless it runs a guest. */
    private NodeHosting hosting;

    /** Number of times the node has gone down. Events that were scheduled in an earlier epoch are ignored. */
    private int epoch;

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
        this.name = around.tracing().naming().of(id);
        this.membership = around.membership();
        this.random = simulation.stream("node/" + name);
        this.disk = new Disk(simulation, around.disk(), random);
        disk.attach(this);
        ClockSpec clocks = around.clock();
        this.driftPpm = clocks.driftMinPpm() + (clocks.driftMaxPpm() - clocks.driftMinPpm()) * random.nextDouble();
        this.clock = new NodeClock(random.nextBetween(clocks.offsetMinNanos(), clocks.offsetMaxNanos()), driftPpm);
        this.timers = new NodeTimers<>(simulation, this, NodeInbox.TIMER, clock, random);
        this.processor = new NodeProcessor(simulation, this, around.cpu(), random);
        this.events = new NodeEvents<>(id, around, observer, timers);
        this.steps = new NodeSteps<>(this, protocol, around, timers, processor, replicas);
        this.inbox = new NodeInbox(simulation, this, life, timers, processor, steps);
        this.startTime = around.cpu().start().orElse(null);
        this.network = around.network();
        network.attach(index(), this);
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
        return up && life.runs();
    }

    /** True if the node is up, paused or not. */
    public boolean isUp() {
        return up;
    }

    /** True if the node is down with its machine, so that nothing closes or refuses its connections. */
    public boolean isSilent() {
        return !up && !hasPower.getAsBoolean();
    }

    /** Sets what tells whether the node's machine is up. */
    public void poweredWhile(BooleanSupplier machineIsUp) {
        hasPower = machineIsUp;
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
        steps.waits = new NodeWaits(simulation, this, processor, steps.applies, observer);
        return steps.waits;
    }

    /** Passes the effects that these invariants must see to a check, with the state after them. Call it before the boot. */
    public void checkEffects(List<Invariant<S>> invariants, BiConsumer<SeenEffects, S> check) {
        steps.effects.watchFor(invariants);
        steps.checks = check;
    }

    /** Returns what its work has waited for; null unless it is {@linkplain #observe observed}. */
    public NodeWaits waits() {
        return steps.waits;
    }

    /** True if one of its timers has fired at this instant. */
    public boolean hasTimedOut() {
        return steps.hasTimedOut();
    }

    /** Returns what its processor has done. */
    public NodeWork work() {
        return processor.work;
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
        return steps.isInStep();
    }

    /** Returns everything that the node has, for another driver; times are by the clock of the trial. */
    public NodeMoment<S, M> moment() {
        NodeClock shifted =
                clock.countingFrom(simulation.now() - simulation.main().now());
        return new NodeMoment<>(
                up ? Optional.of(steps.state()) : Optional.empty(),
                disk.content(),
                steps.effects,
                timers.due(),
                shifted);
    }

    /** True if the node has been restarted and has not booted yet. */
    public boolean isStarting() {
        return starting;
    }

    /** Returns true while any reason for this hold applies. */
    public boolean is(Hold hold) {
        return life.is(hold);
    }

    /** Returns the gate for what else its process does, such as answering probes. */
    public Boot gate() {
        return life.boot();
    }

    /**
     * Adds or removes a reason for which the node is down, frozen or cut off from all nodes and clients.
     *
     * @return true if it was the first reason or the last, so that the node has followed it
     */
    public boolean hold(Hold hold, Object reason, boolean applies) {
        if (!life.set(hold, reason, applies)) {
            return false;
        }
        if (hold == Hold.CUT_OFF) {
            network.isolate(index(), applies);
        } else if (hold == Hold.FROZEN) {
            followFreeze();
        } else if (applies) {
            crash(false);
        } else {
            start();
        }
        return true;
    }

    /** Boots the node, or recovers it from its journal. Does nothing if it is up or starting, or a fault or its host keeps it down. */
    public void start() {
        if (up || starting || life.is(Hold.DOWN)) {
            return;
        }
        boolean instant = startTime == null || epoch == 0;
        if (instant && life.runs()) {
            boot();
            return;
        }
        starting = true;
        startLeft = instant ? 0 : startTime.sample(random);
        startSpeed = 0;
        planBoot();
    }

    /** Plans the end of the start at the present speed. Events of earlier plans are ignored. */
    private void planBoot() {
        startLeft = Math.max(0, startLeft - Math.round((simulation.now() - startCounted) * startSpeed));
        startCounted = simulation.now();
        startSpeed = life.runs() ? 1 / slowness : 0;
        bootPlan++;
        if (life.runs()) {
            simulation.schedule(
                    this, Math.min((long) (startLeft * slowness), Distribution.LONGEST), NodeInbox.BOOT, bootPlan);
        }
    }

    private void boot() {
        up = true;
        starting = false;
        halted = false;
        hasFailedWrite = false;
        steps.forget();
        List<JournalRecord> journal = disk.read();
        events.became(Kind.STARTED, "");
        steps.boot(new Start(id, membership.initial(), journal, disk.condition()));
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
            events.noted(Replicas.LOST_WRITES);
        }
        events.stored(disk, membership);
    }

    /** Pauses the node until it resumes or goes down. Does nothing if it is down or paused. */
    public void pause() {
        if (isRunning()) {
            hold(Hold.FROZEN, this, true);
        }
    }

    /** Resumes the node, whatever has paused it. Does nothing if it is not paused. */
    public void resume() {
        if (life.clear(Hold.FROZEN)) {
            followFreeze();
        }
    }

    private void followFreeze() {
        if (starting) {
            planBoot();
        } else if (isRunning()) {
            processor.pauseChanged(inbox);
            if (steps.waits != null) {
                steps.waits.resumes();
            }
            events.became(Kind.RESUMED, "");
            inbox.handleWaiting();
        } else if (up) {
            processor.pauseChanged(inbox);

            events.became(Kind.PAUSED, "");
        }
    }

    /** Flips bits of a random durable record; the next start finds that. */
    public void corruptJournal() {
        disk.corrupt();
        if (!up) {
            events.stored(disk, membership);
        }
    }

    /** Lets the node compute in a container from now on. */
    public void runIn(NodeHost host) {
        processor.runIn(host, inbox, machine == null ? new NodeThread.Pool() : machine.jobs);
    }

    void runOn(SharedMachine shared) {
        machine = shared;
        if (processor.takesTime()) {
            runIn(shared.host);
        }
    }

    /** Returns the number of nodes on its machine, including itself. */
    int nodesOnMachine() {
        return machine == null ? 1 : machine.nodes().size();
    }

    /** Slows the processor by this factor, also for the work that it already has. */
    public void slow(double factor) {
        slowness = factor;
        if (starting) {
            planBoot();
        }
        processor.slow(factor, inbox);
    }

    /** Refuses clients while this many replies wait for the state machine. */
    public void limitPending(int most) {
        steps.maxPending = most;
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
        timers.drift(ppm);
        if (up) {
            events.timersMoved();
        }
    }

    /** Restores the initial drift of the clock. */
    public void restoreDrift() {
        driftClock(driftPpm);
    }

    @Override
    public void receive(int from, Object message) {
        if (!up) {
            events.missed(from, message);
        } else {
            inbox.receive(from, message);
        }
    }

    @Override
    public void durable(int records) {
        if (up) {
            inbox.handle(NodeInbox.DURABLE, records, null, 0);
        }
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == NodeInbox.BOOT) {
            if (starting && argument == bootPlan) {
                boot();
            }
        } else if (!processor.holdsBack(kind, argument, payload)) {
            inbox.handle(kind, argument, payload, 0);
        }
    }

    /** Returns how many messages its guest has sent to nodes and services; 0 without a guest. */
    public long guestMessages() {
        return hosting == null ? 0 : hosting.messagesSent;
    }

    /** Releases what its guest holds, such as a process. */
    public void closeGuest() {
        if (hosting != null) {
            hosting.stop();
        }
    }

    NodeHosting hosting() {
        if (hosting == null) {
            hosting = new NodeHosting(simulation, this, clock, steps.tracing);
        }
        return hosting;
    }

    NodeEvents<S> events() {
        return events;
    }

    /** Takes the node down because its protocol or its disk stops it. */
    void halt(String reason) {
        boolean diskFailed = hasFailedWrite || disk.condition() == Start.Condition.CORRUPT || replicas.hasForgotten();
        ownHalt = diskFailed ? null : reason;
        goDown(false);
        halted = true;
        events.became(Kind.HALTED, reason);
        settleDisk();
    }

    private void goDown(boolean torn) {
        replicas.noteLags();
        up = false;
        processor.reset();
        if (steps.waits != null) {
            steps.waits.goesDown();
        }
        epoch++;
        life.set(Hold.FROZEN, this, false);
        inbox.clear();

        steps.forget();
        disk.crash(torn);
        network.goesDown(index());
        closeGuest();
    }
}
