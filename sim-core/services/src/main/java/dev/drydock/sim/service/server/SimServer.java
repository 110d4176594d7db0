package dev.drydock.sim.service.server;

import dev.drydock.engine.Life;
import dev.drydock.engine.Life.Hold;
import dev.drydock.engine.server.Condition;
import dev.drydock.engine.server.Intake;
import dev.drydock.engine.server.Occupancy;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.service.spec.ServerSpec;
import dev.drydock.sim.service.spec.SpeedChanges;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * One simulated server: accepts jobs, serves them in the order of its discipline, and notifies the sender of each job
 * when it leaves.
 *
 * <p>Under every discipline a job's waiting time is its time at the server minus its time on a core; a job that has a
 * share of a core for some time is on a core for that share of the time. So a slow server increases the service time, not the
 * waiting time. A job that arrives during a freeze waits.
 */
public abstract class SimServer extends Entity {
    /** A job arrives; the argument is its row. */
    public static final int ARRIVE = 0;
    /** A job has been served; the discipline defines the argument. */
    static final int SERVED = 1;
    /** The caller of a job no longer waits for it; the argument is its handle. */
    public static final int CANCEL = 2;

    /** After the end of every run. */
    private static final long NEVER = 1L << 61;

    final int number;
    final ServerSpec spec;
    final Simulation simulation;
    final SimServers all;
    final Jobs jobs;
    final Cores processor;

    private Intake intake;
    private final Occupancy occupancy;
    /** Whether it has rules of admission. */
    final boolean hasRules;

    /** Whether it has a part from the start that may turn away an arriving job, or must hear of it. */
    private final boolean alwaysScreens;

    /** When it was first started. */
    private final long opened;
    /** Work that a core does per nanosecond; 0 while the server is paused. */
    private double rate;

    /** Null until it is asked for. */
    private Life life;
    /** Jobs that wait for their calls without a core; null until there is one. */
    private JobList away;

    private long tickets;
    /** Number of accepted jobs that were neither checks nor the cost of probes. */
    private long requests;
    /** Null until the first fault or pause. */
    private FaultEffects faultEffects;
    /** Null while nothing has made it differ from most servers of its service. */
    private ServerSpeed speed;

    /** Counts the messages that its consumers have fetched ahead, as if they were busy cores; null without a broker. */
    private final Occupancy prefetched;
    /** Gets each change of that number; null unless the trial is watched. */
    public IntConsumer onPrefetch;

    SimServer(SimServers all, int number, ServerSpec spec, ControlGroup group) {
        super(all.simulation);
        this.all = all;
        this.simulation = all.simulation;
        this.jobs = all.jobs;
        this.number = number;
        this.spec = spec;
        this.processor = group == null ? all.ownCores : new Threads(this, group);
        this.intake = all.intake(this);
        this.hasRules = all.spec.servers().admission().isPresent();
        this.alwaysScreens = hasRules
                || all.hasCaller
                || group != null
                || all.spec.servers().queue().isPresent();
        this.opened = simulation.now();
        this.occupancy = new Occupancy(opened);
        this.prefetched = all.spec.broker().isPresent() ? new Occupancy(opened) : null;
        this.rate = spec.speed();
        this.speed = rate == all.usualSpeed() ? null : new ServerSpeed(this);
    }

    /**
     * Creates a server with its service's discipline.
     *
     * @param group of its container; null if it has cores of its own
     */
    static SimServer of(SimServers all, int number, ServerSpec spec, ControlGroup group) {
        return switch (all.spec.servers().discipline()) {
            case FIFO, LIFO, PRIORITY -> new UninterruptedServer(all, number, spec, group);
            case PREEMPTIVE_LIFO, SRPT -> new PreemptiveServer(all, number, spec, group);
            case PROCESSOR_SHARING -> new ProcessorSharingServer(all, number, spec, group);
        };
    }

    /** Queues a job or starts to serve it. */
    abstract void admit(Job job);

    /** Ends a job that has been served, unless its end was rescheduled. */
    abstract void served(long plan);

    /** Removes a waiting job or one in service, and continues with others. */
    abstract void takeOut(Job job);

    /** Rejects the jobs that reached the front of the queue but are not served, if there are any. */
    void rejectRefused() {}

    /** Moves all jobs to the end of a list. */
    abstract void drainTo(List<Job> out);

    /** Returns the number of jobs waiting for a core. */
    abstract int waiting();

    /** Returns the remaining work of all jobs, in nanoseconds of a core of speed 1. */
    abstract double work();

    /** Updates the work done on the jobs in service, at the current rate. */
    abstract void settle();

    /** Reschedules the ends of the jobs in service. */
    abstract void plan();

    @Override
    protected final void handle(int kind, long argument, Object payload) {
        if (kind == SERVED) {
            served(argument);
        } else {
            receive(kind, argument);
        }
    }

    private void receive(int kind, long argument) {
        switch (kind) {
            case ARRIVE -> arrive(jobs.at((int) argument));
            case CANCEL -> {
                Job job = jobs.current(argument);
                if (job != null) {
                    cancel(job);
                }
            }
            default -> throw new IllegalStateException("no such event at a server: " + kind);
        }
    }

    /** Handles the arrival of a job, which is accepted unless the queue is full or a fault prevents it. */
    public final void arrive(Job job) {
        job.arrived = simulation.now();
        job.read = job.arrived;
        if (!screens() || accepts(job)) {
            enter(job);
            admit(job);
            if (all.reportsJobs) {
                all.observer.took(this, job);
            }
        }
    }

    /** Handles a job that arrived during a freeze, and has been counted as present since. */
    final void read(Job job) {
        job.read = simulation.now();
        job.waited = job.read - job.arrived;
        if (!faultEffects.meets(job) && !rejects(job)) {
            processor.accepts(job);
            admit(job);
            all.logLoad(number);
            all.observer.took(this, job);
        }
    }

    /** Ends a job without any service. */
    final void turnAway(Job job, Ended ended) {
        if (job.state == Job.UNREAD) {
            requests -= job.request >= Job.NOBODY ? 1 : 0;
            exit(job);
        }
        all.leave(this, job, ended);
    }

    /** Returns the place of a job in the order in which they are admitted. */
    final long nextTicket() {
        return ++tickets;
    }

    /** Returns false if {@link #accepts} has nothing to do. */
    private boolean screens() {
        return alwaysScreens || faultEffects != null || slowdown() != null;
    }

    /** Takes an arriving job through the optional parts of the server. Returns false if one of them has dealt with it. */
    private boolean accepts(Job job) {
        processor.arrives(job);
        if (wasCancelled(job) || (faultEffects != null && faultEffects.meets(job)) || rejects(job)) {
            return false;
        }
        if (slowdown() != null) {
            slowdown().arrived(busy() >= spec.cores(), simulation.now());
        }
        processor.accepts(job);
        return true;
    }

    private boolean wasCancelled(Job job) {
        if (all.hasCaller && job.stopped) {
            turnAway(job, Ended.CANCELLED);
            return true;
        }
        return false;
    }

    private boolean rejects(Job job) {
        if (intake.admits(waiting(), busy(), job.deadline, simulation.now())) {
            return false;
        }
        met(job, intake.hasRoom(waiting(), busy()) ? Mishap.NOT_ADMITTED : Mishap.FULL);
        processor.rejects(job);
        turnAway(job, Ended.REJECTED);
        return true;
    }

    /** Returns whether a job that reaches the front of the queue is served; otherwise it must leave as rejected. */
    final boolean serves(Job job) {
        return !hasRules || intake.serves(job.read, waiting(), job.deadline, simulation.now());
    }

    /** Returns true if the last job to arrive is served next. */
    final boolean newestFirst() {
        return intake.newestFirst(waiting(), simulation.now());
    }

    /** Tells the sender of a job that is still needed why it will not succeed. */
    static void met(Job job, Mishap mishap) {
        if (job.request >= 0) {
            job.sender.met(job, mishap);
        }
    }

    /** Starts a job on a core. */
    final void begun(Job job) {
        processor.begins(job);
        if (all.hasCaller && job.request >= 0 && isHeard()) {
            job.sender.begun(job);
        }
    }

    /** Cancels a job that is no longer needed: its core stops, or it never gets one. */
    public final void cancel(Job job) {
        if (withdraw(job)) {
            job.sender.abandoned(job);
        } else if (job.state == Job.AWAY) {
            job.stopped = true;
        } else {
            long handle = job.handle();
            life.boot().send(() -> {
                if (jobs.current(handle) != null) {
                    cancel(job);
                }
            });
        }
    }

    /** Returns how long a core has worked on a job at the server. */
    long spentOn(Job job) {
        boolean onCore = job.state == Job.IN_SERVICE || job.state == Job.CALLING;
        return onCore ? simulation.now() - job.arrived - job.waited : 0;
    }

    /** Returns how long a job that has arrived has waited for a core so far. */
    public long waited(Job job) {
        return job.state == Job.AWAY ? job.waited : simulation.now() - job.arrived - spentOn(job);
    }

    /** Returns how long a job at the server has had a core so far. */
    public final long spentSoFar(Job job) {
        return simulation.now() - job.arrived - waited(job);
    }

    /** Registers a job at the server. */
    final void enter(Job job) {
        occupancy.enter(simulation.now());
        requests += job.request >= Job.NOBODY ? 1 : 0;
        all.holds(number, job, 1);
    }

    /** Finishes a job whose work is done. */
    final void finish(Job job, Ended ended) {
        processor.completed(job);
        exit(job);
        if (hasRules) {
            intake.served(job.read, simulation.now());
        }
        if (all.asksOthers(job) && !all.holdsCore) {
            away = away == null ? new JobList(jobs) : away;
            away.add(job);
            all.observer.calls(this, job);
            all.downstream.call(job);
        } else {
            answer(job, ended);
        }
    }

    /** Finishes a job that has waited for its calls without a core. */
    final void called(Job job, Ended ended) {
        away.remove(job);
        answer(job, ended);
    }

    /** Moves the jobs that wait in that way to the end of a list, and abandons their calls. */
    final void drainAwayTo(List<Job> out) {
        while (away != null && away.size() > 0) {
            out.add(away.take());
            all.downstream.abandon(out.getLast());
        }
    }

    private void answer(Job job, Ended ended) {
        if (faultEffects != null && faultEffects.losesAnswer()) {
            met(job, Mishap.ANSWER_LOST);
            lose(job);
        } else {
            all.leave(this, job, ended);
        }
    }

    /** Continues a job that kept its core while it waited for other services, which have answered. */
    void resume(Job job, Ended ended) {
        throw new IllegalStateException("no core waits for other services here");
    }

    /** Removes a job from the server. All its time there without a core was waiting, however it leaves. */
    final void exit(Job job) {
        processor.ends(job);
        occupancy.exit(simulation.now());
        all.holds(number, job, -1);
        long spent = spentOn(job);
        job.waited = simulation.now() - job.arrived - spent;
        if (all.hasCaller) {
            job.spent = spent;
        }
        job.state = Job.AWAY;
        if (all.reportsJobs) {
            all.observer.letGo(this);
        }
    }

    /** Loses a job, which is never answered; its row is freed once it is no longer needed. */
    final void lose(Job job) {
        if (job.request >= 0) {
            job.state = Job.LOST;
            job.sender.lost(job);
        } else if (job.request == Job.NOBODY) {
            job.sender.abandoned(job);
        } else {
            jobs.close(job);
        }
    }

    /**
     * Drops a job that is no longer needed.
     *
     * @return true if its row can be freed now; false if it is in transit, or with a process that cannot be told
     */
    public final boolean withdraw(Job job) {
        switch (job.state) {
            case Job.AWAY -> {
                return false;
            }
            case Job.LOST -> job.state = Job.AWAY;
            case Job.HELD, Job.UNREAD -> {
                faultEffects.release(job);
                exit(job);
            }
            default -> {
                if (!isHeard()) {
                    return false;
                }
                // The next job starts before this one has left, and its sender may choose a server at once.
                all.logLoad(number);
                processor.takeOut(this, job);
                exit(job);
                rejectRefused();
            }
        }
        return true;
    }

    /** Changes the number of busy cores. */
    final void busy(int change) {
        occupancy.busy(change, simulation.now());
        processor.changed();
    }

    /** Returns the number of jobs that have a core and work to do on it. */
    int computing() {
        return busy();
    }

    /** Returns the control group of its container; null if it has cores of its own. */
    public final ControlGroup controlGroup() {
        return processor.group();
    }

    /** Returns its number in its service, from 0. */
    public final int number() {
        return number;
    }

    /** Returns its specification. */
    public final ServerSpec spec() {
        return spec;
    }

    /** Returns the work that a core does per nanosecond. */
    public final double rate() {
        return rate;
    }

    /** Returns the time on the {@link Cores#clock} that a job needs from its last update on. */
    final long needs(Job job) {
        return rate == 1 ? job.work : spanOf((double) job.work);
    }

    /** Returns how long a core takes for this work at the current speed. */
    final long spanOf(double work) {
        if (work <= 0) {
            return 0;
        }
        return rate > 0 ? Math.min(Math.round(work / rate), NEVER) : NEVER;
    }

    /** Returns the work that a core does per nanosecond when nothing changes its speed. */
    public final double usual() {
        return speed == null ? spec.speed() : speed.usual();
    }

    /** Sets the usual speed. */
    public final void usual(double next) {
        speed().usual(next);
        all.logSpeed(this);
    }

    /** Sets the speed as a share of the usual speed, apart from faults. */
    public final void share(double of) {
        speed().share(of);
    }

    final ServerSpeed speed() {
        if (speed == null) {
            speed = new ServerSpeed(this);
        }
        return speed;
    }

    /** Reports that the server has started, or no longer drains, so that balancers may learn of it. */
    final void cameUp() {
        all.discovery.up(all.spec.name(), number);
        all.observer.cameUp(this);
    }

    /** Starts the changes of speed, at the start of the run. */
    public final void start() {
        if (!spec.changes().equals(SpeedChanges.NONE)) {
            speed().startPace();
        }
    }

    /** Gives a new process its own rules of admission, warm-up and pauses. */
    final void restarted() {
        intake = all.intake(this);
        speed().restarted();
        all.observer.restarted(this);
    }

    /** Sets the rate, and reschedules the jobs. */
    final void rate(double next) {
        if (next != rate) {
            settle();
            rate = next;
            processor.changed();
            plan();
            all.logSpeed(this);
            all.observer.changed(this);
        }
    }

    final boolean isFrozen() {
        return life != null && life.is(Hold.FROZEN);
    }

    /** Returns the time that it has lost by being slow; null if it never was. */
    public final Slowdown slowdown() {
        return speed == null ? null : speed.slowdown();
    }

    /** Returns the time that its jobs lose for lack of processor time; null unless it runs in a container. */
    public final CpuLosses cpuLosses() {
        return processor.losses();
    }

    /** Returns when its faults last changed. */
    public final long conditionSince() {
        return faultEffects == null ? opened : faultEffects.since();
    }

    /** Returns the combined effect of the server's faults. */
    public final Condition condition() {
        return faultEffects == null ? Condition.WELL : faultEffects.condition();
    }

    /** Sets the combined effect of the server's faults. */
    public final void condition(Condition next) {
        faultEffects().condition(next);
    }

    private FaultEffects faultEffects() {
        if (faultEffects == null) {
            faultEffects = new FaultEffects(this);
        }
        return faultEffects;
    }

    /** Returns the life of its process, which follows its faults, its pauses and whatever other reason it is given. */
    public final Life life() {
        if (life == null) {
            life = new Life(() -> faultEffects().follow());
        }
        return life;
    }

    /** Returns true if its process is neither down, frozen nor cut off. */
    public final boolean isHeard() {
        return faultEffects == null || life.isHeard();
    }

    final boolean isUnreachable() {
        return faultEffects != null && condition().unreachable();
    }

    /** Returns true if no fault keeps it from answering. It may be in a pause of its own. */
    public final boolean isInService() {
        return condition().speaks();
    }

    /** Returns true if the server answers messages at this instant. */
    public final boolean speaks() {
        return isHeard() && isInService();
    }

    /** Returns how long the server would need for its jobs at its usual speed, in nanoseconds. */
    public final long workLeft() {
        return Math.round((work() + (faultEffects == null ? 0 : faultEffects.unreadWork())) / (usual() * spec.cores()));
    }

    /** Returns the prefix of the names of its random streams. */
    final String streamName() {
        return "service/" + all.spec.streamName() + "/server/" + ServerSpec.name(number);
    }

    /** Returns the number of jobs at the server, waiting and in service. */
    public final int present() {
        return occupancy.present();
    }

    /** Returns the number of busy cores. */
    public final int busy() {
        return occupancy.busy();
    }

    /** Returns the number of jobs accepted so far. */
    public final long taken() {
        return occupancy.taken();
    }

    /** Returns the number of requests accepted so far, without health checks. */
    public final long requests() {
        return requests;
    }

    /** Returns the number of accepted jobs that have left. */
    public final long departed() {
        return occupancy.left();
    }

    /** Returns the number of requests that a fault answered at once with an error; {@link #requests} leaves them out. */
    public final long failedAtOnce() {
        return faultEffects == null ? 0 : faultEffects.failedAtOnce();
    }

    /** Returns the total time the server has been down, in nanoseconds. */
    public final long downNanos() {
        return faultEffects == null ? 0 : faultEffects.downNanos();
    }

    /** Returns the total time the server has been frozen, in nanoseconds. */
    public final long frozenNanos() {
        return faultEffects == null ? 0 : faultEffects.frozenNanos();
    }

    /** Returns the total time the server has been up, in nanoseconds. */
    public final long upNanos() {
        return simulation.now() - opened - downNanos();
    }

    /** Returns the integral over time of the number of busy cores, in core-nanoseconds. */
    public final double busyArea() {
        return occupancy.busyArea(simulation.now());
    }

    /** Reads what the arrival or the end of a job needs of this server; see {@link Prefetcher}. */
    public long prefetch() {
        return taken() + busy() + (prefetched == null ? 0 : prefetched.busy());
    }

    /** Changes the number of messages that wait at the server's consumers, and are not jobs yet. */
    public final void prefetched(int change) {
        prefetched.busy(change, simulation.now());
        if (onPrefetch != null) {
            onPrefetch.accept(change);
        }
    }

    /** Returns the integral over time of the number of jobs and prefetched messages at the server, in nanoseconds. */
    public final double presentArea() {
        double jobs = occupancy.presentArea(simulation.now());
        return prefetched == null ? jobs : jobs + prefetched.busyArea(simulation.now());
    }
}
