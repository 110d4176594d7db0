package dev.drydock.record.course;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseCount;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.Population;
import dev.drydock.record.cause.Term;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Counts the look-ups of one service's balancers that failed at the registry, by cause. */
public final class LookupStats {
    private static final String FAILED = "discovery.failedLookups";

    private final Window window;
    private final CauseCounter counter = new CauseCounter(Fate.FAILED);
    private final List<Term> causes = new ArrayList<>();
    private String measure = FAILED;
    private long asked;
    private long failed;

    LookupStats(Window window) {
        this.window = window;
    }

    /** Records a periodic look-up. A watch is not recorded: it is one look-up, however long it lasts. */
    public void asked(long now) {
        asked += isMeasured(now) ? 1 : 0;
    }

    /** Records that a look-up has failed now, and when it began; for a watch, that is now too. */
    public void failed(Term cause, long since, long now) {
        if (isMeasured(now)) {
            asked += isMeasured(since) ? 0 : 1;
            if (!causes.contains(cause)) {
                causes.add(cause);
            }
            counter.count(causes.indexOf(cause), Math.max(since, window.warmupNanos()));
            failed++;
        }
    }

    private boolean isMeasured(long nanos) {
        return nanos >= window.warmupNanos() && nanos < window.endNanos();
    }

    void measure(String prefix, Map<String, Double> measures) {
        measure = prefix + FAILED;
        measures.put(measure, (double) failed);
    }

    /** Adds the causes, after {@link #measure}. Their {@link CauseCount#among} is 0 for watches. */
    void record(String service, Recording recording) {
        counter.record(
                new Population(service, "look-up"), measure, asked, number -> Cause.of(causes.get(number)), recording);
    }

    static Measure declared() {
        return Measure.count(
                        FAILED,
                        "Failed look-ups",
                        "Number of DNS queries, blocking queries and watches of balancers that Consul, etcd or ZooKeeper"
                                + " did not serve, counted when they fail, except in the first second while all"
                                + " nodes have a quorum. A balancer then keeps its list.")
                .phrased("number of failed look-ups")
                .ranked(194);
    }
}
