package dev.drydock.sim.service.queue;

import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.Timer;
import dev.drydock.engine.balance.QueueWitness.Step;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.service.queue.Messages.Extra;
import dev.drydock.sim.service.queue.cause.ConsumerLog;
import dev.drydock.sim.service.queue.cause.Lane;
import dev.drydock.sim.service.queue.cause.MessageCauses;
import dev.drydock.sim.service.queue.cause.Reason;
import dev.drydock.sim.service.queue.cause.TimeParts;
import dev.drydock.sim.service.server.CpuLosses;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.JobSender;
import dev.drydock.sim.service.server.Mishap;
import dev.drydock.sim.service.server.SimServer;
import dev.drydock.sim.service.spec.ServerSpec;

/**
 * One consumer: a thread on one core of a server, which handles one message at a time. This class runs the handler and follows the
 * life of the process; a subclass is the client library of a broker.
 */
public abstract class Consumer implements JobSender {
    /** What a failure costs. Without it, a message that is returned at once would stop the clock. */
    private static final long FAILURE_NANOS = 1_000_000;

    protected final QueueParts parts;
    protected final Ledger ledger;
    protected final MessageCauses causes;
    private final ConsumerLog log;
    private final SimServer server;
    private final int core;
    private final boolean makesCalls;
    private final Timer failure;
    /** Crashes its process; null if poison only fails. */
    Runnable crash;
    /** Is called when it has closed after it was asked to stop. */
    Runnable closed = () -> {};

    /** The host name of its container; null if its server is not one. */
    String hostName;

    private Phase phase = Phase.OFF;
    /** Whether its process is up, and has not been asked to stop. */
    private boolean wanted;

    private boolean frozen;
    private long frozenSince;
    /** The message in the handler; -1 for none. */
    private int row = -1;

    private int partition;
    private long started;
    /** Whether the handler hangs, and does no work. */
    private boolean hung;
    /** Null unless the handler runs. */
    private Job job;
    /** How the handler ended; null until then. */
    private Outcome outcome;

    private boolean crashes;
    private boolean callFailed;
    /** Whether the handler has finished its message for the first time. */
    private boolean useful;
    /** Why its process cannot work, and why its client gets no messages; null for no reason. */
    private Reason ofProcess;

    private Reason ofClient;
    /** Whether the other consumers have to make up for it. */
    private boolean missed;

    private enum Phase {
        OFF,
        ON,
        /** It finishes its message, and then closes. */
        STOPPING
    }

    /** How a handler can end. */
    public enum Outcome {
        DONE,
        FAILED,
        /** It neither acknowledges the message nor rejects it. */
        FORGOTTEN
    }

    protected Consumer(QueueParts parts, SimServer server, int core) {
        this.parts = parts;
        this.ledger = parts.ledger();
        this.causes = ledger.causes();
        this.log = causes.consumer();
        this.server = server;
        this.core = core;
        this.makesCalls = !parts.spec().calls().calls().isEmpty();
        this.failure = parts.simulation().timer(this::conclude);
    }

    /** Its process has started. {@link #proceed} follows. */
    protected abstract void starts();

    /** It is free: takes the next message if there is one, with {@link #process}. */
    protected abstract void proceed();

    /** The handler of a message has ended. */
    protected abstract void handled(int message, Outcome how);

    /** It has been asked to stop, and takes no further message. */
    protected void stops() {}

    /** It shuts down in good order. */
    protected abstract void closes();

    /** Its process has ended without closing; if silently, its connections stay open. */
    protected abstract void dies(boolean silently);

    /** Its process has frozen or is cut off, which stops its heartbeats, or it has resumed. */
    protected abstract void freezes(boolean now);

    /** Returns the lane from which its latest message came. */
    protected Lane lane() {
        return causes.shared();
    }

    /** Charges all its lanes with time that it has lost. */
    protected void loses(Reason why, long nanos) {
        causes.lose(lane(), why, nanos);
    }

    /** Returns why it has more to do than other consumers; null for chance. */
    protected Reason crowding() {
        return null;
    }

    /** Returns why it cannot work; null if it can. */
    public final Reason trouble() {
        return log.trouble();
    }

    /** Returns when its latest handler started. */
    public final long started() {
        return started;
    }

    /** Notes why it gets no messages although its process is well; with null, that it gets them again. */
    public final void hindered(Reason why) {
        ofClient = why;
        troubled(ofProcess, missed);
    }

    /** Notes the state of its process; the arguments are as in {@link ConsumerLog#trouble(Reason, boolean)}. */
    final void troubled(Reason why, boolean isMissed) {
        ofProcess = why;
        missed = isMissed;
        log.trouble(why == null ? ofClient : why, missed);
    }

    /** Returns its name, such as {@code s2}, or {@code s2/1} on a server with several cores. */
    public final String name() {
        return ServerSpec.name(server.number()) + (server.spec().cores() == 1 ? "" : "/" + (core + 1));
    }

    /** Returns a name that a consumer shares with those that take its place: after a restart, or in a pod of the same name. */
    public final String identity() {
        return hostName == null ? name() : hostName + "/" + core;
    }

    public final SimServer server() {
        return server;
    }

    /** Returns the number of its core, from 0. */
    public final int core() {
        return core;
    }

    protected final boolean isFrozen() {
        return frozen;
    }

    /** Returns true if it has not started, has closed or has died. */
    final boolean isOff() {
        return phase == Phase.OFF;
    }

    /** Returns true if it runs and has no message in its handler. */
    protected final boolean isFree() {
        return phase == Phase.ON && !frozen && row < 0;
    }

    /** Lets it look for something to do, if it is free. */
    public final void wake() {
        if (isFree()) {
            ledger.asks(server.number(), core);
            proceed();
        }
    }

    /** Starts the handler of a message, from this partition or from -1. */
    protected final void process(int message, int from) {
        Messages messages = ledger.messages();
        messages.hold(message);
        row = message;
        partition = from;
        started = parts.simulation().now();
        hung = server.condition().stalled();
        useful = false;
        callFailed = false;
        log.starts(row, lane(), started);
        ledger.stats().busy(1, started);
        ledger.step(row, Step.STARTED, server.number(), "");
        job = parts.servers().jobs().open(this, row, 0, server.number(), messages.work(row), Long.MAX_VALUE);
        job.key = messages.get(row, Extra.KEY);
        job.seed = messages.get(row, Extra.SEED);
        job.poisoned = messages.is(row, Messages.POISONED);
        server.arrive(job);
    }

    @Override
    public final void begun(Job begun) {}

    @Override
    public final void met(Job failing, Mishap mishap) {
        callFailed |= mishap == Mishap.CALL_FAILED;
    }

    @Override
    public final long prefetch(Job ending) {
        return prefetchOwn() + ledger.messages().serial(ending.request) + prefetchClient();
    }

    /** Reads what the start or the end of a handler needs, only to load that into the processor's cache. */
    public long prefetchOwn() {
        return row + started + log.prefetch();
    }

    /** Reads what its client needs when a handler ends, for the same purpose. */
    protected long prefetchClient() {
        return 0;
    }

    @Override
    public final void left(Job ended, Ended how) {
        boolean poisoned = ended.poisoned;
        if (!takeBack(ended)) {
            return;
        }
        if (how == Ended.OK && !poisoned) {
            done(ended);
            outcome = Outcome.DONE;
            conclude();
        } else {
            failed(how);
        }
    }

    /** Follows a handler that has failed; if its job has succeeded, then because of poison. */
    private void failed(Ended how) {
        crashes = how == Ended.OK && crash != null;
        boolean own = server.condition().errors() > 0 && parts.simulation().now() == started;
        Reason why = how == Ended.OK ? Reason.POISON : own || !makesCalls ? Reason.FAILURE : Reason.CALL_FAILURE;
        if (why == Reason.CALL_FAILURE) {
            causes.failedCalls().failed(ledger.messages().deliveries(row) > 1);
        }
        blame(why);
        if (how == Ended.OK) {
            ledger.poisons(row, server.number());
        }
        fails(Outcome.FAILED, Step.FAILED, how == Ended.OK ? "it is poison" : "its handler or a call failed");
    }

    @Override
    public final void lost(Job ended) {
        boolean worked = !hung && !ended.poisoned && !callFailed;
        server.withdraw(ended);
        if (!takeBack(ended)) {
            return;
        }
        if (worked) {
            done(ended);
            blame(frozen ? Reason.FROZEN : Reason.UNACKNOWLEDGED);
            // On a machine that is cut off, the acknowledgement is only delayed.
            outcome = frozen ? Outcome.DONE : Outcome.FORGOTTEN;
            failure.arm(FAILURE_NANOS);
        } else {
            blame(frozen ? Reason.FROZEN : hung ? Reason.HUNG : Reason.UNACKNOWLEDGED);
            fails(frozen ? Outcome.FAILED : Outcome.FORGOTTEN, Step.INTERRUPTED, "its handler gave no result");
        }
    }

    /** Returns true if its handler has been waiting for other services for far longer than usual. */
    protected final boolean isStuckInCalls() {
        return row >= 0 && !hung && makesCalls && causes.isFarAboveMean(log.ran());
    }

    /** Charges its lanes with the time of its present handler, if that is stuck. */
    final void noteStuckCalls() {
        if (isStuckInCalls()) {
            loses(Reason.CALLS, log.ran());
        }
    }

    /** Notes for how long it has been frozen, if it is. */
    final void noteFreeze() {
        if (frozen) {
            causes.durations().froze(parts.simulation().now() - frozenSince);
        }
    }

    private void blame(Reason why) {
        causes.blame(row, why, started);
    }

    /** Reports that the handler has succeeded, and what it has spent its time on. */
    private void done(Job ended) {
        long whole = log.ran();
        CpuLosses cpu = server.cpuLosses();
        long throttled = cpu == null ? 0 : Math.min(whole, cpu.throttled(ended));
        long starved = cpu == null ? 0 : Math.min(whole - throttled, cpu.starved(ended));
        Journey journey = ledger.journey(row);
        boolean endsJourney = journey != null && journey.isOpen();
        useful = ledger.done(row, server.number(), started, partition);
        long ran = whole - throttled - starved;
        long needs = ledger.messages().work(row);
        long calls = makesCalls && server.rate() > 0 ? Math.max(0, ran - Math.round(needs / server.rate())) : 0;
        long usual = server.usual() == 1 ? needs : Math.round(needs / server.usual());
        long work = Math.min(ran - calls, usual);
        if (useful && calls > work) {
            noteStuckCalls();
        }
        causes.durations().handled(whole, calls);
        if (useful && throttled + starved > 0) {
            loses(Reason.THROTTLED, throttled);
            loses(Reason.CORES_SHARED, starved);
        }
        if (useful && ran - calls > 2 * work) {
            loses(Reason.SLOW, ran - calls - work);
        }
        if (endsJourney) {
            TimeParts last = new TimeParts();
            if (useful) {
                log.split(last.in(causes), row, crowding(), work, calls, throttled, starved);
            }
            Journeys.split(journey, last);
        } else if (useful && journey == null && log.takes()) {
            log.split(causes.ownTime(), row, crowding(), work, calls, throttled, starved);
        }
    }

    /** Frees a job, and returns true if its end still matters. */
    private boolean takeBack(Job ended) {
        boolean current = ended.equals(job);
        abandoned(ended);
        if (current) {
            job = null;
        }
        return current && (server.isHeard() || !server.life().is(Hold.DOWN));
    }

    @Override
    public final void abandoned(Job ended) {
        parts.servers().jobs().close(ended);
    }

    private void fails(Outcome how, Step step, String why) {
        TimeParts.Sink wait = ledger.failed(row);
        if (wait != null) {
            log.splitFailure(wait, row, crowding());
        }
        ledger.step(row, step, server.number(), why);
        outcome = how;
        failure.arm(FAILURE_NANOS);
    }

    private void conclude() {
        if (frozen) {
            return;
        }
        if (crashes) {
            crash.run();
            return;
        }
        handled(row, outcome);
        clear();
        next();
    }

    private void clear() {
        if (!useful && !hung) {
            loses(causes.blamed(row), log.ran());
        }
        long now = parts.simulation().now();
        log.ends(now);
        ledger.messages().release(row);
        ledger.stats().busy(-1, now);
        row = -1;
        outcome = null;
        crashes = false;
    }

    private void turn(Phase next) {
        ledger.stats()
                .running(
                        (next == Phase.OFF ? 0 : 1) - (isOff() ? 0 : 1),
                        parts.simulation().now());
        phase = next;
    }

    private void next() {
        if (frozen || row >= 0) {
            return;
        }
        if (phase == Phase.STOPPING) {
            turn(Phase.OFF);
            closes();
            closed.run();
        }
        if (phase == Phase.OFF && wanted) {
            turn(Phase.ON);
            starts();
        }
        wake();
    }

    /** Follows the state of its process, which is up. */
    final void runs(boolean isFrozen, boolean isStopping) {
        if (frozen == isFrozen && wanted == !isStopping) {
            return;
        }
        wanted = !isStopping;
        if (frozen != isFrozen) {
            noteFreeze();
            frozen = isFrozen;
            frozenSince = parts.simulation().now();
            if (phase != Phase.OFF) {
                freezes(frozen);
            }
        }
        if (phase == Phase.ON && isStopping && !frozen) {
            turn(Phase.STOPPING);
            stops();
        }
        if (outcome != null && !failure.isArmed()) {
            conclude();
        } else {
            next();
        }
    }

    /**
     * Follows the end of its process.
     *
     * @param orderly whether the process exited by itself after it was asked to stop
     */
    final void ends(boolean orderly) {
        if (row >= 0) {
            if (job != null) {
                Job running = job;
                job = null;
                server.cancel(running);
            }
            if (outcome == null) {
                ledger.step(row, Step.INTERRUPTED, server.number(), "its process ended");
            }
            blame(ofProcess);
            failure.cancel();
            clear();
        }
        if (phase == Phase.STOPPING && orderly && !frozen) {
            closes();
        } else if (phase != Phase.OFF) {
            dies(server.condition().unreachable());
        }
        turn(Phase.OFF);
        wanted = false;
        if (frozen) {
            // It is never heard again.
            causes.durations().froze(Long.MAX_VALUE);
        }
        frozen = false;
        ofClient = null;
    }
}
