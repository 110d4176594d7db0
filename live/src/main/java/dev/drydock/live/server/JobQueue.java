package dev.drydock.live.server;

import dev.drydock.engine.World;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Intake;
import dev.drydock.engine.server.Occupancy;
import dev.drydock.live.plan.ServerPart;
import dev.drydock.protocol.balance.Admission;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.protocol.balance.Load;
import dev.drydock.protocol.balance.LoadMeter;
import dev.drydock.protocol.balance.Randomness;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The queue and the cores of a server: accepts jobs, serves them according to the queueing discipline, and reports when
 * one leaves. It follows the same rules as the simulator's server, event by event. For the loop's thread.
 */
final class JobQueue {
    private final World world;
    private final ServerPart part;
    private final Cores cores;
    private final WaitingJobs waiting;
    private final Supplier<Admission> admission;
    private Intake intake;
    private final Randomness random;
    private final Listener listener;
    private final Set<Job> running = new LinkedHashSet<>();
    private final Set<Job> held = new LinkedHashSet<>();
    private final Set<Job> unread = new LinkedHashSet<>();
    private final Set<Job> away = new LinkedHashSet<>();
    private final Occupancy occupancy;
    private final LoadMeter meter;
    private Condition condition = Condition.WELL;
    /** Factor by which the speed has changed according to the server's {@link Pacer}. */
    private double pace = 1;

    private double rate;
    /** The work that a core could have done up to {@link #rateSince}. */
    private double offered;

    private long rateSince;
    /** Number of jobs that are costs of probes. */
    private int probeCosts;

    private long requestsTaken;

    /** True if it became idle while it could not say so. */
    private boolean idleUnreported;

    /** Receives events of jobs. */
    interface Listener {
        /** A core starts working on a job. */
        void begun(Job job);

        /** The work of a job is done, and its calls follow. */
        default void calls(Job job) {}

        /** A job must be answered, unless the server is down. */
        void left(Job job, Ended ended);

        /** A job that arrived during a pause will never be answered. */
        default void held(Job job) {}

        /** The answer to a job is lost. */
        default void lost(Job job) {}

        /** The server has become empty, and is in a condition to report it. */
        void idle();
    }

    /**
     * Creates an empty server.
     *
     * @param admission gives the rules at each start; null to accept everything for which there is room, in order
     * @param random for the effects of faults
     */
    JobQueue(
            World world,
            ServerPart part,
            Cores cores,
            Supplier<Admission> admission,
            Randomness random,
            Listener listener) {
        this.world = world;
        this.part = part;
        this.cores = cores;
        this.waiting = new WaitingJobs(part.discipline());
        this.admission = admission;
        this.intake = intake();
        this.random = random;
        this.listener = listener;
        this.rate = part.speed();
        this.rateSince = world.now();
        this.occupancy = new Occupancy(world.now());
        this.meter = new LoadMeter(part.cores(), part.loadWindowNanos(), world.now());
    }

    /**
     * Handles an arriving job: accepts it unless the queue is full, the admission rules refuse it, or a fault prevents
     * it.
     */
    void arrive(Job job) {
        if (condition.paused() && !condition.down() && !condition.refuses() && !condition.unreachable()) {
            // A resumed process reads its backlog before it is told which faults hold now.
            enter(job);
            job.state = Job.State.UNREAD;
            unread.add(job);
            return;
        }
        switch (condition.receive(random)) {
            case REFUSED -> turnAway(job, Ended.REJECTED);
            case FAILED -> {
                if (job.state != Job.State.UNREAD) {
                    count(job);
                    reportIfIdle();
                }
                turnAway(job, Ended.FAILED);
            }
            case HELD -> {
                enter(job);
                job.state = Job.State.HELD;
                held.add(job);
            }
            case LOST -> job.state = Job.State.GONE;
            case USUAL -> {
                if (intake.admits(waiting.size(), running.size(), job.deadline, world.now())) {
                    enter(job);
                    job.state = Job.State.WAITING;
                    admit(job);
                } else {
                    turnAway(job, Ended.REJECTED);
                }
            }
        }
    }

    /** Handles the jobs that arrived during a pause. */
    private void readBacklog() {
        List<Job> backlog = List.copyOf(unread);
        unread.clear();
        for (Job job : backlog) {
            job.read = world.now();
            arrive(job);
            if (job.state == Job.State.HELD) {
                listener.held(job);
            }
        }
    }

    private void turnAway(Job job, Ended ended) {
        if (job.state == Job.State.UNREAD) {
            exit(job);
        }
        leave(job, ended);
    }

    private void enter(Job job) {
        if (job.state != Job.State.UNREAD) {
            occupancy.enter(world.now());
            count(job);
            probeCosts += job.isCost() ? 1 : 0;
        }
        job.beside = requests();
    }

    private void count(Job job) {
        requestsTaken += job.isCost() || job.check ? 0 : 1;
    }

    private void admit(Job job) {
        if (running.size() == part.cores()) {
            waiting.add(job);
        } else if (serves(job)) {
            begin(job);
        } else {
            exit(job);
            leave(job, Ended.REJECTED);
        }
    }

    private boolean serves(Job job) {
        return intake.serves(job.read, waiting.size(), job.deadline, world.now());
    }

    private void begin(Job job) {
        long now = world.now();
        running.add(job);
        occupancy.busy(1, now);
        job.state = Job.State.IN_SERVICE;
        job.begun = now;
        job.offered = -offeredUntil(now);
        job.waited = now - job.arrived;
        cores.begin(job, () -> done(job));
        listener.begun(job);
    }

    private void done(Job job) {
        long now = world.now();
        job.worked = now - job.begun;
        job.offered += offeredUntil(now);
        if (job.calls != null) {
            listener.calls(job);
        }
        if (job.calls != null && part.calls().holdsCore()) {
            job.state = Job.State.CALLING;
            job.calls.start(ended -> finish(job, ended));
        } else {
            finish(job, Ended.OK);
        }
    }

    private void finish(Job job, Ended ended) {
        List<Job> refused = release(job);
        exit(job);
        intake.served(job.read, world.now());
        if (job.calls != null && !part.calls().holdsCore()) {
            job.state = Job.State.AWAY;
            away.add(job);
            job.calls.start(called -> {
                if (away.remove(job)) {
                    job.state = Job.State.GONE;
                    answer(job, called);
                }
            });
        } else {
            answer(job, ended);
        }
        refused.forEach(each -> leave(each, Ended.REJECTED));
    }

    private void answer(Job job, Ended ended) {
        if (condition.losesAnswer(random)) {
            job.state = Job.State.HELD;
            listener.lost(job);
        } else {
            leave(job, ended);
        }
    }

    /** Frees a job's core and starts the next jobs. Returns those that are refused when their turn comes. */
    private List<Job> release(Job job) {
        running.remove(job);
        job.spent = world.now() - job.begun - job.wasted;
        occupancy.busy(-1, world.now());
        List<Job> refused = new ArrayList<>();
        while (waiting.size() > 0 && running.size() < part.cores()) {
            Job next = waiting.take(intake.newestFirst(waiting.size(), world.now()));
            if (serves(next)) {
                begin(next);
            } else {
                exit(next);
                refused.add(next);
            }
        }
        return refused;
    }

    private void exit(Job job) {
        occupancy.exit(world.now());
        if (job.isCost()) {
            probeCosts--;
        }
        if (job.state == Job.State.WAITING || job.state == Job.State.HELD || job.state == Job.State.UNREAD) {
            job.waited = world.now() - job.arrived;
        }
        job.state = Job.State.GONE;
        reportIfIdle();
    }

    private void reportIfIdle() {
        if (occupancy.present() == 0) {
            idleUnreported = !condition.speaks();
            if (!idleUnreported) {
                listener.idle();
            }
        }
    }

    private void leave(Job job, Ended ended) {
        if (!job.isCost()) {
            long now = world.now();
            meter.answers(job.beside, job.arrived, ended, occupancy.busyArea(now), now);
            listener.left(job, ended);
        }
    }

    /** Removes a job whose client has stopped waiting. */
    void withdraw(Job job) {
        List<Job> refused = List.of();
        switch (job.state) {
            case WAITING -> {
                waiting.remove(job);
                exit(job);
            }
            case IN_SERVICE -> {
                cores.stop(job);
                refused = release(job);
                exit(job);
            }
            case HELD, UNREAD -> {
                if (held.remove(job) || unread.remove(job)) {
                    exit(job);
                }
            }
            case CALLING -> {
                job.calls.abandon();
                refused = release(job);
                exit(job);
            }
            case AWAY -> {
                away.remove(job);
                job.state = Job.State.GONE;
            }
            case GONE -> {}
        }
        refused.forEach(each -> leave(each, Ended.REJECTED));
    }

    /** Changes the condition of the server. When a stall ends, the requests received during it are dropped. */
    void condition(Condition next) {
        boolean wasDown = condition.down();
        condition = next;
        if (next.down() && !wasDown) {
            crash();
        } else if (wasDown && !next.down()) {
            restart();
        }
        if (!next.stalled()) {
            List<Job> forgotten = List.copyOf(held);
            held.clear();
            forgotten.forEach(this::exit);
        }
        speedChanged();
        if (!next.paused()) {
            readBacklog();
        }
        if (idleUnreported) {
            reportIfIdle();
        }
    }

    /** Loses all jobs, the waiting ones first so that none of them starts. Calls to services that were sent go on. */
    private void crash() {
        List<Job> all = new ArrayList<>();
        while (waiting.size() > 0) {
            all.add(waiting.take(false));
        }
        all.addAll(running);
        all.addAll(held);
        all.addAll(unread);
        all.addAll(away);
        for (Job job : all) {
            if (job.calls != null) {
                job.calls.abandon();
            }
            withdraw(job);
            if (condition.silent()) {
                listener.lost(job);
            } else {
                leave(job, Ended.FAILED);
            }
        }
    }

    /** Forgets what the server has learned. */
    private void restart() {
        intake = intake();
        meter.restart(busyArea(), world.now());
        idleUnreported = true;
    }

    /** Returns the core time of running jobs that their callers have given up, without what was returned before. */
    long takeWasted() {
        long now = world.now();
        long nanos = 0;
        for (Job job : running) {
            if (!job.check && (job.replaced || job.deadline < now)) {
                nanos += now - job.begun - job.wasted;
                job.wasted = now - job.begun;
            }
        }
        return nanos;
    }

    Condition condition() {
        return condition;
    }

    private Intake intake() {
        return new Intake(part.cores(), part.queue().orElse(Integer.MAX_VALUE), admission.get());
    }

    /** Sets the speed as a share of the usual one, regardless of faults. */
    void pace(double share) {
        pace = share;
        speedChanged();
    }

    private void speedChanged() {
        double next = part.speed() * pace * condition.speed();
        if (next != rate) {
            long now = world.now();
            offered = offeredUntil(now);
            rateSince = now;
            rate = next;
            cores.rate(rate);
        }
    }

    private double offeredUntil(long now) {
        return offered + (double) (now - rateSince) * rate;
    }

    /** Returns the number of requests at the server, without the costs of probes. */
    int requests() {
        return occupancy.present() - probeCosts;
    }

    boolean isIdle() {
        return occupancy.present() == 0 && condition.speaks();
    }

    /** Returns the load that the server reports now. */
    Load load() {
        long now = world.now();
        return meter.load(requests(), occupancy.busyArea(now), now);
    }

    /** Returns how long the server needs at its usual speed for everything it holds, in nanoseconds. */
    long backlogNanos() {
        double work =
                waiting.work() + unread.stream().mapToDouble(job -> job.work).sum();
        for (Job job : running) {
            work += cores.left(job);
        }
        return Math.round(work / (part.speed() * part.cores()));
    }

    /** Returns the total number of requests that it accepted or failed at once, without health checks. */
    long requestsTaken() {
        return requestsTaken;
    }

    /** Returns the total number of accepted jobs. */
    long taken() {
        return occupancy.taken();
    }

    /** Returns the integral over time of the number of busy cores, in core-nanoseconds. */
    double busyArea() {
        return occupancy.busyArea(world.now());
    }

    /** Returns the integral over time of the number of jobs at the server, in nanoseconds. */
    double presentArea() {
        return occupancy.presentArea(world.now());
    }
}
