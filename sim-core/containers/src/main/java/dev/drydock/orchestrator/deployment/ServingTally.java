package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Measures;
import dev.drydock.record.course.Periods;
import dev.drydock.record.course.Window;
import java.util.Map;

/** Adds up the serving replicas of a workload over the measured time. A state that lasts no time does not count. */
final class ServingTally {
    private final long from;
    private final long end;
    private final Periods degraded;
    private long counted;
    private long degradedSince = -1;
    private double least = 1;
    private double shareArea;
    private double replicaArea;

    ServingTally(Window window, long notBefore) {
        this.from = Math.max(notBefore, window.warmupNanos());
        this.end = window.endNanos();
        this.degraded = new Periods(window);
        this.counted = from;
    }

    /** Adds the state that has lasted since the previous call. */
    void add(int wanted, int serving, long until) {
        long span = until - counted;
        if (span <= 0) {
            return;
        }
        double share = serving < wanted ? (double) serving / wanted : 1;
        least = Math.min(least, share);
        shareArea += share * span;
        replicaArea += (double) serving * span;
        if (serving < wanted && degradedSince < 0) {
            degradedSince = counted;
        } else if (serving >= wanted && degradedSince >= 0) {
            degraded.add(degradedSince, counted);
            degradedSince = -1;
        }
        if (until == end && degradedSince >= 0) {
            degraded.addOpen(degradedSince);
        }
        counted = until;
    }

    void measure(String prefix, Map<String, Double> measures) {
        long span = Math.max(1, end - from);
        measures.put(prefix + Measures.SERVING_LEAST, least);
        measures.put(prefix + Measures.SERVING_MEAN, Math.min(1, shareArea / span));
        measures.put(prefix + Measures.REPLICAS, replicaArea / span);
        degraded.put(prefix + Measures.DEGRADED, prefix + Measures.DEGRADED_LONGEST, measures);
    }

    void censored(String prefix, Map<String, Double> times) {
        if (degraded.isOpen()) {
            degraded.put(prefix + Measures.DEGRADED, prefix + Measures.DEGRADED_LONGEST, times);
        }
    }
}
