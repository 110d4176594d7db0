package dev.drydock.sim.service.server;

import dev.drydock.engine.Timer;
import dev.drydock.protocol.balance.Ended;
import dev.drydock.sim.processor.ControlGroup;
import dev.drydock.sim.service.spec.ServerSpec;
import java.util.List;

/**
 * Processor sharing (L. Kleinrock: "Time-shared systems: a theoretical treatment", JACM 14(2), 1967): of n jobs on k
 * cores each has min(1, k/n) of a core.
 *
 * <p>Every job gets the same work in the same time. So one clock counts the work that a job would have received that
 * had always been here, and a job ends when the clock has advanced by the job's work since its arrival (virtual time,
 * A. Demers, S. Keshav, S. Shenker: "Analysis and simulation of a fair queueing algorithm", SIGCOMM 1989). An arrival
 * or departure takes time logarithmic in n.
 */
final class ProcessorSharingServer extends SimServer {
    private final JobHeap present = new JobHeap();
    private final Timer end;
    /** Work received by a job that has always been here, in nanoseconds of a core of speed 1. */
    private double attained;
    /** Core time of such a job, in nanoseconds. */
    private double onCore;
    /** When the two were last updated. */
    private long counted;
    /** The same by the {@link Cores#clock}. */
    private long worked;
    /** Sum of all ranks. */
    private double ranks;

    ProcessorSharingServer(SimServers all, int number, ServerSpec spec, ControlGroup group) {
        super(all, number, spec, group);
        this.end = processor.timer(this, 0);
    }

    /** Returns the share of a core that each job has. */
    private double share() {
        int count = present.size();
        return count <= spec.cores() ? 1 : (double) spec.cores() / count;
    }

    @Override
    void settle() {
        long clock = processor.clock();
        attained += (clock - worked) * share() * rate();
        onCore += (simulation.now() - counted) * share();
        counted = simulation.now();
        worked = clock;
    }

    @Override
    void plan() {
        if (present.size() > 0 && rate() > 0) {
            end.arm(spanOf((present.first().rank - attained) / share()));
        } else {
            end.cancel();
        }
    }

    @Override
    void admit(Job job) {
        settle();
        job.state = Job.IN_SERVICE;
        job.rank = attained + job.work;
        job.onCore = onCore;
        job.ticket = nextTicket();
        ranks += job.rank;
        present.add(job);
        changed();
        begun(job);
    }

    @Override
    void served(long none) {
        settle();
        Job job = present.first();
        drop(job);
        job.work = 0;
        finish(job, Ended.OK);
    }

    @Override
    void takeOut(Job job) {
        settle();
        drop(job);
    }

    private void drop(Job job) {
        present.remove(job);
        ranks -= job.rank;
        count(job);
        if (present.size() == 0) {
            restart();
        }
        changed();
    }

    /** Updates a job's remaining work and its waiting time. */
    private void count(Job job) {
        job.work = Math.max(0, Math.round(job.rank - attained));
        long here = simulation.now() - job.arrived;
        job.waited = Math.max(0, here - Math.round(onCore - job.onCore));
    }

    @Override
    public long waited(Job job) {
        if (job.state != Job.IN_SERVICE) {
            return super.waited(job);
        }
        double had = onCore + (simulation.now() - counted) * share() - job.onCore;
        return Math.max(0, simulation.now() - job.arrived - Math.round(had));
    }

    /** Resets the clocks to keep them small, and so exact. */
    private void restart() {
        attained = 0;
        onCore = 0;
        ranks = 0;
    }

    private void changed() {
        busy(Math.min(present.size(), spec.cores()) - busy());
        plan();
    }

    @Override
    void drainTo(List<Job> out) {
        settle();
        int before = out.size();
        present.drainTo(out);
        out.subList(before, out.size()).forEach(this::count);
        restart();
        changed();
    }

    @Override
    int waiting() {
        return Math.max(0, present.size() - spec.cores());
    }

    @Override
    double work() {
        double since = (processor.clock() - worked) * share() * rate();
        return Math.max(0, ranks - present.size() * (attained + since));
    }
}
