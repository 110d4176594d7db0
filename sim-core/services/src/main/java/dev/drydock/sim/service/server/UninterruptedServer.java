package dev.drydock.sim.service.server;

import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.List;

/** A server that finishes each job it has started; the order of the waiting jobs is its discipline. */
final class UninterruptedServer extends SimServer {
    private static final int PLAN_SHIFT = 32;

    private final int cores;
    private final boolean byPriority;
    private final boolean newestFirst;
    private final OrderedJobs queue;
    private final JobList running;
    /** Null unless cores wait for other services. */
    private final JobList calling;
    /** Jobs that reached the front of the queue but are not served, until they are rejected; null without rules of admission. */
    private final JobList refused;

    /** Work of all jobs here; for jobs in service, as of their last update. */
    private long backlog;
    /** Sum of the times of the last updates of the jobs in service. */
    private double counted;

    UninterruptedServer(SimServers all, int number, ServerSpec spec, ControlGroup group) {
        super(all, number, spec, group);
        Discipline discipline = all.spec.servers().discipline();
        this.cores = spec.cores();
        this.byPriority = discipline == Discipline.PRIORITY;
        this.newestFirst = discipline == Discipline.LIFO;
        this.queue = byPriority ? new JobHeap() : new JobList(jobs);
        this.running = new JobList(jobs);
        this.calling = all.holdsCore ? new JobList(jobs) : null;
        this.refused = hasRules ? new JobList(jobs) : null;
    }

    @Override
    void admit(Job job) {
        backlog += job.work;
        if (busy() == cores) {
            enqueue(job);
        } else if (serves(job)) {
            begin(job);
        } else {
            refuse(job);
            rejectRefused();
        }
    }

    private void enqueue(Job job) {
        job.state = Job.WAITING;
        if (byPriority) {
            job.rank = job.priority;
            job.ticket = nextTicket();
        }
        queue.add(job);
    }

    private void begin(Job job) {
        running.add(job);
        busy(1);
        job.since = processor.clock();
        counted += job.since;
        job.state = Job.IN_SERVICE;
        job.waited = simulation.now() - job.arrived;
        plan(job);
        begun(job);
    }

    private void plan(Job job) {
        if (rate() > 0) {
            long plan = (long) job.plan << PLAN_SHIFT | job.row;
            processor.serveAbout(this, needs(job), plan);
        }
    }

    @Override
    void served(long plan) {
        if (all.prefetcher != null) {
            all.prefetcher.served();
        }
        Job job = jobs.at((int) plan);
        if (job.plan == (int) (plan >> PLAN_SHIFT) && !processor.servesLater(this, job, plan)) {
            if (all.holdsCore) {
                hold(job);
            } else {
                end(job);
                finish(job, Ended.OK);
                rejectRefused();
            }
        }
    }

    @Override
    public long prefetch() {
        long own = super.prefetch() + backlog + waiting() + running.size() + all.requestsAt(number);
        return own + all.at(number).number + processor.prefetch();
    }

    /** Reads the job that is probably served next, for the {@link Prefetcher}. */
    long prefetchNext() {
        Job next = queue instanceof JobList list ? list.first() : null;
        return next == null ? 0 : next.prefetch() + jobs.after(next.row);
    }

    /** Keeps the core of a job whose work is done until other services have answered. */
    private void hold(Job job) {
        stop(job);
        processor.ends(job);
        processor.changed();
        calling.add(job);
        job.state = Job.CALLING;
        if (all.asksOthers(job)) {
            all.observer.calls(this, job);
            all.downstream.call(job);
        } else {
            resume(job, Ended.OK);
        }
    }

    @Override
    void resume(Job job, Ended ended) {
        release(job);
        finish(job, ended);
        rejectRefused();
    }

    private void release(Job job) {
        calling.remove(job);
        free();
    }

    /** Removes a job from its core and gives the core to the next one. */
    private void end(Job job) {
        stop(job);
        free();
    }

    private void stop(Job job) {
        running.remove(job);
        counted -= job.since;
        backlog -= job.work;
    }

    private void free() {
        busy(-1);
        while (waiting() > 0) {
            Job next = next();
            if (serves(next)) {
                begin(next);
                return;
            }
            refuse(next);
        }
    }

    /** Removes and returns the next waiting job; there must be one. */
    private Job next() {
        boolean last = newestFirst || (hasRules && !byPriority && newestFirst());
        return last ? ((JobList) queue).takeLast() : queue.take();
    }

    private void refuse(Job job) {
        met(job, Mishap.NOT_ADMITTED);
        processor.rejects(job);
        backlog -= job.work;
        exit(job);
        refused.add(job);
    }

    /**
     * Only once the core works again: a notified sender may send the job again at once, which must queue behind those
     * that waited.
     */
    @Override
    void rejectRefused() {
        while (refused != null && refused.size() > 0) {
            all.leave(this, refused.take(), Ended.REJECTED);
        }
    }

    @Override
    void takeOut(Job job) {
        if (job.state == Job.IN_SERVICE) {
            job.plan++;
            end(job);
        } else if (job.state == Job.CALLING) {
            abandonCalls(job);
            release(job);
        } else {
            queue.remove(job);
            backlog -= job.work;
        }
    }

    /** Cancels the calls to other services of a job that is no longer needed. */
    private void abandonCalls(Job job) {
        if (all.asksOthers(job)) {
            all.downstream.abandon(job);
        }
    }

    @Override
    void drainTo(List<Job> out) {
        int before = out.size();
        running.drainTo(out);
        out.subList(before, out.size()).forEach(job -> job.plan++);
        int served = out.size();
        if (calling != null) {
            calling.drainTo(out);
        }
        out.subList(served, out.size()).forEach(this::abandonCalls);
        queue.drainTo(out);
        busy(-busy());
        counted = 0;
        backlog = 0;
    }

    @Override
    void settle() {
        long now = processor.clock();
        for (Job job = running.first(); job != null; job = running.after(job)) {
            long done = Math.min(Math.round((now - job.since) * rate()), job.work);
            job.work -= done;
            backlog -= done;
            counted += now - job.since;
            job.since = now;
            job.plan++;
        }
    }

    @Override
    void plan() {
        for (Job job = running.first(); job != null; job = running.after(job)) {
            plan(job);
        }
    }

    @Override
    int computing() {
        return running.size();
    }

    @Override
    int waiting() {
        return queue.size();
    }

    @Override
    double work() {
        return backlog - ((double) running.size() * processor.clock() - counted) * rate();
    }
}
