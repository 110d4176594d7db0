package dev.drydock.record.course;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.Measure;
import dev.drydock.record.Measure.Better;
import dev.drydock.record.Measures;
import dev.drydock.record.SeriesPoint;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * Statistics of one service's requests. Covers those that arrived between the end of the warm-up and the end of the
 * load, whenever they ended.
 */
public final class ServiceStats {
    private static final int SIGNIFICANT_DIGITS = 3;

    private final long warmup;
    private final long end;
    private final Histogram sojourn = new Histogram(SIGNIFICANT_DIGITS);
    private final Histogram wait = new Histogram(SIGNIFICANT_DIGITS);
    private final ServiceSeries series;
    private double sojournSum;
    private double waitSum;
    private long measured;
    private long failed;
    private long okInTime;
    private long begun;
    private long over;
    private double overArea;
    private double area;
    private long changed;
    private double areaAtWarmup;
    private double areaAtEnd;

    /** Creates statistics for this part of the trial. */
    public ServiceStats(Window window) {
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
        this.series = new ServiceSeries(window.intervalNanos(), end);
    }

    /** Records the arrival of a request. */
    public void began(long now) {
        note(now);
        begun++;
        if (now >= warmup && now < end) {
            measured++;
        }
    }

    /** Records the end of a request with its time of arrival and its waiting time at servers. */
    public void ended(long now, long arrived, long waited, Ended ended) {
        note(now);
        over++;
        long span = now - arrived;
        overArea += span;
        if (now <= end) {
            series.ended(now, span, ended);
        }
        if (arrived >= warmup && arrived < end) {
            if (ended == Ended.OK) {
                succeeded(span, waited);
            } else {
                failed++;
            }
        }
        if (ended == Ended.OK && now >= warmup && now < end) {
            okInTime++;
        }
    }

    private void succeeded(long span, long waited) {
        sojourn.recordValue(span);
        sojournSum += span;
        wait.recordValue(waited);
        waitSum += waited;
    }

    /** Adds the time since the number of requests last changed to the integral. */
    private void note(long now) {
        area += (double) (begun - over) * (now - changed);
        changed = now;
    }

    /** Marks the end of the warm-up. */
    public void markWarmup(long now) {
        note(now);
        areaAtWarmup = area;
    }

    /** Marks the end of the load. */
    public void markEnd(long now) {
        note(now);
        areaAtEnd = area;
    }

    /** Returns the number of requests that have arrived since the start of the trial. */
    public long begun() {
        return begun;
    }

    /** Returns the number of requests that have ended. */
    public long over() {
        return over;
    }

    /** Returns the integral over time of the number of requests under way, up to now. */
    public double area(long now) {
        note(now);
        return area;
    }

    /** Returns the total sojourn time of all requests that have ended. */
    public double overArea() {
        return overArea;
    }

    /** Returns the sojourn times of successful requests, in nanoseconds. */
    public Histogram sojourn() {
        return sojourn;
    }

    /** Returns the waiting times of successful requests in servers' queues, in nanoseconds. */
    public Histogram waiting() {
        return wait;
    }

    /** Returns the series up to a time, after which nothing more may be recorded. */
    public List<SeriesPoint> series(long until) {
        return series.close(until);
    }

    /**
     * Adds all measures.
     *
     * @param prefix prefix of their names: empty, or the service's name and a dot
     */
    public void measure(String prefix, Map<String, Double> measures) {
        double seconds = (end - warmup) / 1e9;
        long ok = sojourn.getTotalCount();
        measures.put(prefix + Measures.ARRIVALS, measured / seconds);
        measures.put(prefix + Measures.GOODPUT, okInTime / seconds);
        if (measured > 0) {
            measures.put(prefix + Measures.ERRORS, failed / (double) measured);
            measures.put(prefix + Measures.UNFINISHED, (measured - failed - ok) / (double) measured);
        }
        measures.put(prefix + Measures.IN_SYSTEM, (areaAtEnd - areaAtWarmup) / (end - warmup));
        if (ok > 0) {
            LatencyFigures.measure(
                    prefix + Measures.SOJOURN, Measures.SERVICE_FIGURES, sojourn, sojournSum / ok, measures);
            LatencyFigures.measure(prefix + Measures.WAIT, Measures.SERVICE_FIGURES, wait, waitSum / ok, measures);
        }
    }

    /** Declares what this measures. */
    public static List<Measure> measures() {
        return Measure.group(
                "Service",
                Measure.rate(Measures.ARRIVALS, "Arrivals", "Requests per second that arrived at the service.")
                        .preferring(Better.NEITHER),
                Measure.rate(Measures.GOODPUT, "Goodput", "Requests per second that were answered successfully.")
                        .ranked(60)
                        .answering(30)
                        .tolerating(0.05),
                Measure.share(
                                Measures.ERRORS,
                                "Errors",
                                "Share of requests that ended without success, for whatever reason.")
                        .phrased("share of errors")
                        .stated("%s of the requests failed")
                        .ranked(70)
                        .tolerating(0.02),
                Measure.share(
                                Measures.UNFINISHED,
                                "Unfinished",
                                "Share of requests that had not ended when the trial ended.")
                        .phrased("share of unfinished requests"),
                Measure.count(Measures.IN_SYSTEM, "Requests in progress", "Mean number of requests under way.")
                        .phrased("number of requests in progress")
                        .tolerating(0.25));
    }

    /** Declares the statistics of the times that this measures. */
    public static List<Measure> latencyMeasures() {
        Map<String, Integer> ranks = Map.of(
                "sojourn.mean", 80, "sojourn.p50", 90, "sojourn.p99", 100, "sojourn.p999", 110, "wait.mean", 120);
        Map<String, Integer> answers = Map.of("sojourn.p99", 10, "sojourn.mean", 20);
        return Stream.of(
                        LatencyFigures.measures(
                                Measures.SOJOURN,
                                Measures.SERVICE_FIGURES,
                                "Sojourn time",
                                "sojourn time of successful requests, from arrival to answer."),
                        LatencyFigures.measures(
                                Measures.WAIT,
                                Measures.SERVICE_FIGURES,
                                "Waiting time",
                                "waiting time of successful requests in servers' queues."))
                .flatMap(List::stream)
                .map(each ->
                        each.ranked(ranks.getOrDefault(each.name(), 0)).answering(answers.getOrDefault(each.name(), 0)))
                .map(each -> each.name().equals("sojourn.mean") ? each.tolerating(0.2) : each)
                .toList();
    }
}
