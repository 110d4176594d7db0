package dev.drydock.sim.service.balancer;

import dev.drydock.record.course.CallStats;
import dev.drydock.sim.service.server.Job;
import dev.drydock.sim.service.server.SimServers;
import java.util.Map;
import java.util.TreeMap;

/** Counts what cores do in the measured time for attempts that are given up, whenever that happens and whether or not they ever finish. */
final class WastedWork {

    private final SimServers servers;
    private final CallStats stats;

    /** The time that jobs had been on a core when the warm-up and the load ended, by their handles; null until then. */
    private Map<Long, Long> atWarmup;

    private Map<Long, Long> atEnd;

    WastedWork(SimServers servers, CallStats stats) {
        this.servers = servers;
        this.stats = stats;
    }

    /** Marks the end of the warm-up. */
    void markWarmup() {
        atWarmup = spentSoFar();
    }

    /** Marks the end of the load. */
    void markEnd() {
        atEnd = spentSoFar();
    }

    private Map<Long, Long> spentSoFar() {
        Map<Long, Long> spent = new TreeMap<>();
        servers.jobs().all().forEach(job -> {
            long nanos =
                    job.isAtServer() && !job.isLost() ? servers.at(job.server()).spentSoFar(job) : job.spent;
            if (nanos > 0) {
                spent.put(job.handle(), nanos);
            }
        });
        return spent;
    }

    /** Counts a job that is no longer needed, once it has left its server or the trial is over. */
    void add(Job job) {
        if (atWarmup != null) {
            stats.wasted((atEnd == null ? job.spent : take(atEnd, job)) - take(atWarmup, job));
        }
    }

    private static long take(Map<Long, Long> spent, Job job) {
        Long nanos = spent.isEmpty() ? null : spent.remove(job.handle());
        return nanos == null ? 0 : nanos;
    }

    /** Counts the jobs that are left when the trial is over. */
    void close() {
        servers.jobs().all().filter(job -> job.request == Job.NOBODY).forEach(this::add);
    }
}
