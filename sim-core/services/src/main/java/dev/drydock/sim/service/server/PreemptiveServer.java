package dev.drydock.sim.service.server;

import dev.drydock.engine.Timer;
import dev.drydock.engine.server.Discipline;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A server whose k cores always run the k jobs of the lowest rank. A job that arrives takes the core of the job with
 * the highest rank, if its own is lower; the interrupted job waits, and later continues where it was
 * (preemptive-resume). Each arrival at a busy server examines all cores.
 */
final class PreemptiveServer extends SimServer {
    private final boolean shortestFirst;
    private final JobHeap queue = new JobHeap();
    /** The job on each core used so far; null on an idle one. */
    private Job[] cores = {};
    /** By core: when its job will be done. */
    private final List<Timer> ends = new ArrayList<>();
    /** Work of all jobs here; for jobs in service, as of their last update. */
    private long backlog;
    /** Sum of the times of the last updates of the jobs in service. */
    private double counted;

    PreemptiveServer(SimServers all, int number, ServerSpec spec, ControlGroup group) {
        super(all, number, spec, group);
        this.shortestFirst = all.spec.servers().discipline() == Discipline.SRPT;
    }

    /** Returns the rank of a job with this much work left; an equal job does not interrupt it. */
    private double rank(Job job, double work) {
        return shortestFirst ? work : -(double) job.ticket;
    }

    @Override
    void admit(Job job) {
        backlog += job.work;
        job.ticket = nextTicket();
        job.since = simulation.now();
        if (busy() < spec.cores()) {
            begin(job, idleCore());
            return;
        }
        int core = highest();
        if (rank(job, (double) job.work) < rankNow(cores[core])) {
            suspend(stop(core));
            begin(job, core);
        } else {
            suspend(job);
        }
    }

    private void suspend(Job job) {
        job.state = Job.WAITING;
        job.rank = rank(job, (double) job.work);
        queue.add(job);
    }

    private void begin(Job job, int core) {
        busy(1);
        cores[core] = job;
        job.state = Job.IN_SERVICE;
        job.place = core;
        job.waited += simulation.now() - job.since;
        job.since = processor.clock();
        counted += job.since;
        plan(core);
        begun(job);
    }

    private void plan(int core) {
        if (rate() > 0) {
            ends.get(core).arm(spanOf((double) cores[core].work));
        } else {
            ends.get(core).cancel();
        }
    }

    /** Removes the job from a core. */
    private Job stop(int core) {
        Job job = cores[core];
        settle(job);
        counted -= job.since;
        job.since = simulation.now();
        ends.get(core).cancel();
        cores[core] = null;
        busy(-1);
        return job;
    }

    private int idleCore() {
        for (int core = 0; core < cores.length; core++) {
            if (cores[core] == null) {
                return core;
            }
        }
        int core = cores.length;
        cores = Arrays.copyOf(cores, core + 1);
        ends.add(processor.timer(this, core));
        return core;
    }

    /**
     * Returns the core whose job has the highest rank; among equal ones, the last to arrive. All cores must be busy.
     */
    private int highest() {
        int highest = 0;
        double rank = rankNow(cores[0]);
        for (int core = 1; core < cores.length; core++) {
            double other = rankNow(cores[core]);
            if (other > rank || (other == rank && cores[core].ticket > cores[highest].ticket)) {
                highest = core;
                rank = other;
            }
        }
        return highest;
    }

    private double rankNow(Job job) {
        return rank(job, job.work - (processor.clock() - job.since) * rate());
    }

    @Override
    void served(long core) {
        Job job = cores[(int) core];
        end((int) core);
        finish(job, Ended.OK);
    }

    /** Ends the job of a core and gives the core to the next one. */
    private void end(int core) {
        Job job = stop(core);
        backlog -= job.work;
        if (queue.size() > 0) {
            begin(queue.take(), core);
        }
    }

    @Override
    void takeOut(Job job) {
        if (job.state == Job.IN_SERVICE) {
            end(job.place);
        } else {
            queue.remove(job);
            backlog -= job.work;
        }
    }

    @Override
    void drainTo(List<Job> out) {
        for (int core = 0; core < cores.length; core++) {
            if (cores[core] != null) {
                out.add(stop(core));
            }
        }
        queue.drainTo(out);
        backlog = 0;
    }

    @Override
    void settle() {
        for (Job job : cores) {
            if (job != null) {
                settle(job);
            }
        }
    }

    private void settle(Job job) {
        long now = processor.clock();
        long done = Math.min(Math.round((now - job.since) * rate()), job.work);
        job.work -= done;
        backlog -= done;
        counted += now - job.since;
        job.since = now;
    }

    @Override
    void plan() {
        for (int core = 0; core < cores.length; core++) {
            if (cores[core] != null) {
                plan(core);
            }
        }
    }

    @Override
    long spentOn(Job job) {
        long until = job.state == Job.WAITING ? job.since : simulation.now();
        return job.state == Job.HELD || job.state == Job.UNREAD ? 0 : until - job.arrived - job.waited;
    }

    @Override
    int waiting() {
        return queue.size();
    }

    @Override
    double work() {
        return backlog - ((double) busy() * processor.clock() - counted) * rate();
    }
}
