package dev.drydock.record.course;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import java.util.List;
import java.util.Map;

/**
 * Statistics of the attempts that callers made for a service's requests, and of their cost. Covers requests that
 * arrived between the end of the warm-up and the end of the load.
 */
public final class CallStats {
    private final long warmup;
    private final long end;
    private long requests;
    private long attempts;
    private long extra;
    private long rejected;
    private long timedOut;
    private double wasted;
    private double busy;
    private long openings;

    /** Creates statistics for this part of the trial. */
    public CallStats(Window window) {
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
    }

    /** Records the end of a request with its time of arrival and number of attempts. */
    public void ended(long arrived, int sent, Ended ended) {
        if (count(arrived, sent)) {
            rejected += ended == Ended.REJECTED ? 1 : 0;
            timedOut += ended == Ended.TIMED_OUT ? 1 : 0;
        }
    }

    /** Records a request that never ended. */
    public void unanswered(long arrived, int sent) {
        count(arrived, sent);
    }

    private boolean count(long arrived, int sent) {
        if (arrived < warmup || arrived >= end) {
            return false;
        }
        requests++;
        attempts += sent;
        extra += Math.max(0, sent - 1);
        return true;
    }

    /** Adds measured time that a core spent on an attempt whose answer was no longer needed. */
    public void wasted(long spentNanos) {
        wasted += spentNanos;
    }

    /**
     * Marks the end of the warm-up.
     *
     * @param busyNanos busy time of all servers' cores so far
     * @param breakerOpenings number of times that circuit breakers have opened so far
     */
    public void markWarmup(double busyNanos, long breakerOpenings) {
        busy = busyNanos;
        openings = breakerOpenings;
    }

    /** Marks the end of the load; parameters as for {@link #markWarmup}. */
    public void markEnd(double busyNanos, long breakerOpenings) {
        busy = busyNanos - busy;
        openings = breakerOpenings - openings;
    }

    /**
     * Adds all measures.
     *
     * @param prefix prefix of their names: empty, or the service's name and a dot
     */
    public void measure(String prefix, Map<String, Double> measures) {
        if (requests > 0) {
            double all = requests;
            measures.put(prefix + Measures.ATTEMPTS, attempts / all);
            measures.put(prefix + Measures.EXTRA_ATTEMPTS, extra / all);
            measures.put(prefix + Measures.REJECTED, rejected / all);
            measures.put(prefix + Measures.TIMED_OUT, timedOut / all);
        }
        if (busy > 0) {
            // Live servers report wasted work only when it ends.
            measures.put(prefix + Measures.WASTED_WORK, Math.min(1, wasted / busy));
        }
        measures.put(prefix + Measures.BREAKER_OPENINGS, (double) openings);
    }

    /** Returns the number of measured requests. */
    public long requests() {
        return requests;
    }

    /** Returns true if there were retries or hedges. */
    public boolean hasExtraAttempts() {
        return extra > 0;
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Calls",
                Measure.count(
                                Measures.ATTEMPTS,
                                "Attempts per request",
                                "Mean number of attempts per request, with those that found no server. In the measures of calls, each part of a fanOut is a request.")
                        .phrased("number of attempts per request")
                        .tolerating(0.1),
                Measure.count(
                                Measures.EXTRA_ATTEMPTS,
                                "Extra attempts per request",
                                "Mean number of retries and hedges per request.")
                        .phrased("number of extra attempts per request")
                        .ranked(210),
                Measure.share(
                                Measures.REJECTED,
                                "Rejected",
                                "Share of requests that were rejected, by a server or by their caller.")
                        .phrased("share of rejected requests")
                        .stated("%s of requests were rejected")
                        .tolerating(0.02),
                Measure.share(Measures.TIMED_OUT, "Timed out", "Share of requests that timed out at their caller.")
                        .phrased("share of requests that timed out")
                        .stated("%s of requests timed out")
                        .with(traits -> traits.leavesOut(Measures.UNFINISHED))
                        .tolerating(0.02),
                Measure.share(
                                Measures.WASTED_WORK,
                                "Wasted work",
                                "Share of the servers' working time spent on attempts whose answers were no longer "
                                        + "needed, finished or not.")
                        .phrased("share of wasted work")
                        .ranked(220),
                Measure.count(
                                Measures.BREAKER_OPENINGS,
                                "Breaker openings",
                                "Number of times that a circuit breaker opened.")
                        .phrased("number of breaker openings"));
    }
}
