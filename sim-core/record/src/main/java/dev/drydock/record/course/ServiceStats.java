package dev.drydock.record.course;

import dev.drydock.protocol.balance.Ended;
import dev.drydock.record.FaultBand;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Population;
import dev.drydock.record.SeriesPoint;
import dev.drydock.record.Track;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Statistics of one service's requests. Covers those that arrived between the end of the warm-up and the end of the
 * load, whenever they ended. Arrivals and ends must be recorded in the order of their times.
 */
public final class ServiceStats {
    private static final int SIGNIFICANT_DIGITS = 3;

    /** The last tenth of the load decides whether the service has recovered. */
    private static final int LAST = 10;

    /** Minimum fraction of requests that a recovered service answers successfully. */
    private static final double WELL = 0.9;

    private final long warmup;
    private final long end;
    /** The times of the measured requests that have succeeded. */
    private final QuickHistogram sojourns = new QuickHistogram(SIGNIFICANT_DIGITS);

    private final QuickHistogram waits = new QuickHistogram(SIGNIFICANT_DIGITS);
    private final ServiceSeries series;
    private final long interval;
    private final IntervalMeans inFlight;
    private final Backlog backlog;
    private final Unanswered unanswered = new Unanswered();
    private final Unanswered delayed = new Unanswered();
    private final long lastPart;
    private LongSupplier atServers = () -> 0;
    private String inFlightTitle = "Requests in flight";

    /** Null unless outages are watched. */
    private RequestOutage outage;

    /** Number of measured requests that ended without success. */
    private long failed;

    private long failedLate;
    private long offeredLast;
    private long okLast;

    /** Later answers are no sign of a recovery by the end of the load. */
    private long timelyUntil = Long.MAX_VALUE;

    private boolean rescued;

    /** The time in the last part that requests took which did not succeed. */
    private double lostLast;

    private int clients;
    private long measured;
    private long okInTime;
    private long begun;
    private long over;
    private double overArea;
    private double area;
    private long changed;
    private double areaAtWarmup;
    private double areaAtEnd;

    /** The next time at which an interval or a part of the trial starts. */
    private long boundary;
    /** Number of the requests that have begun, and are counted for their part of the trial. */
    private long tallied;
    /** Number of successes that are not yet counted for their part of the trial. */
    private long untalliedOk;

    /** Creates statistics for this part of the trial. */
    public ServiceStats(Window window) {
        this.warmup = window.warmupNanos();
        this.end = window.endNanos();
        this.series = new ServiceSeries(window.intervalNanos(), end);
        this.interval = window.intervalNanos();
        this.inFlight = new IntervalMeans(0, interval, end);
        this.backlog = new Backlog(end);
        this.lastPart = end - end / LAST;
    }

    /** Notes that its requests are the messages of a queue. */
    public void countsMessages() {
        inFlightTitle = "Messages in flight";
    }

    /** Notes the size of its closed loop. A client sends nothing while it waits, so few failures can take most of its time. */
    public void hasClients(int count) {
        clients = count;
    }

    /** Also measures the longest outage, and the recovery. Call it before the first request. */
    public void watchOutages() {
        outage = new RequestOutage(warmup, end);
    }

    /** Adds the longest outage, if it had not ended with the load. */
    public void censored(String prefix, Map<String, Double> times) {
        if (outage != null && outage.longest().open()) {
            times.put(
                    prefix + Measures.OUTAGE_REQUESTS, (double) outage.longest().nanos());
        }
    }

    /** Records the arrival of a request. */
    public void began(long now) {
        note(now);
        begun++;
        if (outage != null) {
            outage.began(now);
        }
    }

    /** Records the end of a request with its time of arrival and its waiting time at servers. */
    public void ended(long now, long arrived, long waited, Ended ended) {
        note(now);
        over++;
        overArea += now - arrived;
        if (ended == Ended.OK) {
            succeeded(now, arrived, waited);
        } else {
            failed(now, arrived);
        }
    }

    private void succeeded(long now, long arrived, long waited) {
        untalliedOk++;
        if (now > timelyUntil) {
            lostLast += inLastPart(arrived, now);
        } else if (arrived >= lastPart && arrived < end) {
            okLast++;
        }
        if (outage != null && !rescued) {
            outage.succeeded(now, begun > over);
        }
        if (now <= end) {
            series.succeeded(now, now - arrived);
        }
        if (isMeasured(arrived)) {
            sojourns.record(now - arrived);
            waits.record(waited);
        }
    }

    private void failed(long now, long arrived) {
        if (now <= end) {
            series.failed(now);
        }
        failed += isMeasured(arrived) ? 1 : 0;
        lostLast += inLastPart(arrived, now);
        failedLate += arrived >= end - end / 4 && arrived < end ? 1 : 0;
    }

    private boolean isMeasured(long arrived) {
        return arrived >= warmup && arrived < end;
    }

    private long inLastPart(long from, long to) {
        return Math.max(0, Math.min(to, end) - Math.max(from, lastPart));
    }

    /** Records, after the trial, a request that has not ended, with how long it is known to have waited. */
    public void unanswered(long arrived, long ageNanos) {
        lostLast += inLastPart(arrived, end);
        if (isMeasured(arrived)) {
            unanswered.add(ageNanos);
        }
    }

    /** Records an {@link #unanswered} message that is waiting out a delay, and so is not overdue however old it is. */
    public void delayed(long arrived, long ageNanos) {
        unanswered(arrived, ageNanos);
        if (isMeasured(arrived)) {
            delayed.add(ageNanos);
        }
    }

    /** Adds the time since the number of requests last changed to the integral. */
    private void note(long now) {
        if (now >= boundary) {
            cross(now);
        }
        area += (double) (begun - over) * (now - changed);
        changed = now;
    }

    /** Closes the intervals and the parts of the trial that have ended by now. */
    private void cross(long now) {
        tally();
        inFlight.advance(now, begun - over, changed, area);
        backlog.inFlight().advance(now, begun - over, changed, area);
        backlog.sample(atServers);
        boundary = Math.min(inFlight.next(), backlog.inFlight().next());
        if (now < warmup) {
            boundary = Math.min(boundary, warmup);
        }
        if (now < lastPart) {
            boundary = Math.min(boundary, lastPart);
        }
    }

    /** Counts the latest arrivals and successes for their parts of the trial. No boundary lies between them. */
    private void tally() {
        long arrivals = begun - tallied;
        if (changed >= warmup && changed < end) {
            measured += arrivals;
            okInTime += untalliedOk;
        }
        if (changed >= lastPart && changed < end) {
            offeredLast += arrivals;
        }
        backlog.arrived(changed, arrivals);
        tallied = begun;
        untalliedOk = 0;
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

    /**
     * Notes the state at the end of the load.
     *
     * @param faulty true if a server or group that it needs does not answer, or is slowed
     * @param groupRescued see {@link OperationStats#markRescued}
     */
    public void markStateAtEnd(boolean faulty, boolean groupRescued) {
        rescued = groupRescued && outage != null;
        timelyUntil = rescued ? end : faulty ? end + end / LAST : Long.MAX_VALUE;
    }

    /** Returns the number of requests that have arrived since the start of the trial. */
    public long begun() {
        return begun;
    }

    /** Returns the number of requests that arrived in the measured time. */
    public long measured() {
        tally();
        return measured;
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
        return sojourns.histogram();
    }

    /** Returns the waiting times of successful requests in servers' queues, in nanoseconds. */
    public Histogram waiting() {
        return waits.histogram();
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
        tally();
        Histogram sojourn = sojourn();
        double seconds = (end - warmup) / 1e9;
        long ok = sojourn.getTotalCount();
        measures.put(prefix + Measures.ARRIVALS, measured / seconds);
        measures.put(prefix + Measures.GOODPUT, okInTime / seconds);
        if (measured > 0) {
            measures.put(prefix + Measures.ERRORS, failed / (double) measured);
            measures.put(prefix + Measures.UNFINISHED, (measured - failed - ok) / (double) measured);
            measures.put(prefix + Measures.LOST, (measured - ok) / (double) measured);
            measures.put(prefix + Measures.OVERLOADED, backlogGrows(true) ? 1.0 : 0.0);
        }
        if (outage != null && (measured > 0 || outage.longest().nanos() > 0)) {
            measures.put(
                    prefix + Measures.OUTAGE_REQUESTS, (double) outage.longest().nanos());
        }
        measures.put(prefix + Measures.IN_SYSTEM, (areaAtEnd - areaAtWarmup) / (end - warmup));
        if (ok > 0) {
            LatencyFigures.measure(prefix + Measures.SOJOURN, Measures.SERVICE_FIGURES, List.of(sojourns), measures);
            LatencyFigures.measure(prefix + Measures.WAIT, Measures.SERVICE_FIGURES, List.of(waits), measures);
        }
    }

    /** Sets where to read the number of requests at the servers, including those that their callers have given up. */
    public void watchServers(LongSupplier requests) {
        atServers = requests;
    }

    /** Returns the share of the measured requests that failed. */
    public double failures() {
        tally();
        return failed / (double) Math.max(1, measured);
    }

    /** Returns the share that failed of the requests of the last quarter of the load. */
    public double lateFailures() {
        tally();
        return failedLate / (double) Math.max(1, backlog.lateArrivals());
    }

    /**
     * Returns true if requests piled up in the second half of the load: in flight, or at servers whose callers gave most of them up.
     *
     * @param moving true to return false if most will never be answered, because they are lost rather than queued
     */
    public boolean backlogGrows(boolean moving) {
        tally();
        return backlog.grows(moving ? unanswered.overdue(sojourn()) : 0) || isBuried();
    }

    /** Returns true if the backlog grew, and the throughput meanwhile stayed clearly below this rate. */
    public boolean fallsShortOf(double perSecond) {
        return backlogGrows(true) && backlog.fallsShortOf(perSecond);
    }

    private boolean isBuried() {
        return lateFailures() > 0.5 && backlog.growsAtServers();
    }

    /** Returns true if nothing but these faults and spikes made the backlog grow: it grew neither before them nor after them. */
    public boolean isExplainedBy(List<FaultBand> passing) {
        return Backlog.isExplainedBy(
                passing,
                end,
                from -> rises(from / 2, from),
                until -> rises(until, end) || (until <= end - end / 4 && isBuried()));
    }

    private boolean rises(long from, long until) {
        List<Double> means = inFlight.means();
        int first = (int) ((from + interval - 1) / interval);
        int last = Math.min((int) (until / interval), means.size()) - 1;
        return first < last
                && Backlog.isGrowth(means.get(last) - means.get(first), (double) begun * (until - from) / end);
    }

    /** Adds whether the service has recovered. Not for a queue, whose last messages may be meant to wait. */
    public void measureRecovery(String prefix, Map<String, Double> measures) {
        tally();
        if (clients > 0 && lostLast > (1 - WELL) * clients * (end - lastPart)) {
            measures.put(prefix + Measures.RECOVERED, 0.0);
        } else if (offeredLast > 0) {
            measures.put(prefix + Measures.RECOVERED, okLast >= WELL * offeredLast ? 1.0 : 0.0);
        }
    }

    /**
     * Records what became of the requests, once all that are {@link #unanswered} are known.
     *
     * @param prefix of the names of the service's measures
     * @param offered number of requests that were to arrive, also during the warm-up
     */
    public void record(String service, String prefix, long offered, Recording recording) {
        tally();
        Histogram sojourn = sojourn();
        long ok = sojourn.getTotalCount();
        recording.add(new Accounting(service, offered - (begun - measured), ok, 0, failed, unanswered.count()));
        Measures.SERVICE_TIMES.forEach(time -> recording.requests(prefix + time, ok, measured - ok));
        if (outage != null) {
            recording.outage(new Population(service, "request"), prefix + Measures.OUTAGE_REQUESTS, outage.longest());
        }
        List<Double> rounded = inFlight.means().stream()
                .map(mean -> Math.round(mean * 1e3) / 1e3)
                .toList();
        recording.add(new Track("inFlight", inFlightTitle, Measure.Unit.COUNT, service, interval, rounded));
        unanswered.figures(prefix + Measures.SOJOURN, Measures.SERVICE_FIGURES, sojourns, recording.withUnanswered());
        long overdue = unanswered.overdue(sojourn) - delayed.overdue(sojourn);
        if (overdue > 0) {
            recording.withUnanswered().put(prefix + Measures.ERRORS, (failed + overdue) / (double) measured);
        }
    }
}
