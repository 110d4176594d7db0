package dev.drydock.record.course;

import dev.drydock.record.FaultBand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * Decides whether a service or a group has no steady state: the number of its requests in flight grows in each quarter of
 * the second half of the load, by more than chance explains, and faster than the arrivals do.
 */
final class Backlog {
    private static final int PARTS = 4;

    /** Growth by fewer requests may be one slow request with a queue behind it. */
    private static final int LEAST_GROWTH = 10;

    /** Factor by which the time in the system must grow. A backlog that grows evenly from time 0 gives 1.67. */
    private static final double SLOWER = 1.25;

    private final long start;
    private final long part;
    private final IntervalMeans inFlight;
    private final long[] arrivals = new long[PARTS];

    /** The number of requests at servers at the end of each part so far. */
    private final List<Double> atServers = new ArrayList<>();

    Backlog(long end) {
        this.part = Math.max(1, end / 2 / PARTS);
        this.start = Math.max(0, end - PARTS * part);
        this.inFlight = new IntervalMeans(start, part, end);
    }

    /** Returns the times at which {@link #grows(Waiting, long, long)} divides a load that ends at this time. */
    static long[] bounds(long end) {
        Backlog backlog = new Backlog(end);
        long[] bounds = new long[PARTS + 1];
        Arrays.setAll(bounds, i -> backlog.start + i * backlog.part);
        return bounds;
    }

    IntervalMeans inFlight() {
        return inFlight;
    }

    void arrived(long now, long count) {
        if (now >= start && now - start < PARTS * part) {
            arrivals[(int) ((now - start) / part)] += count;
        }
    }

    /** Takes the number of requests at servers for each part that has ended since the last call. */
    void sample(LongSupplier servers) {
        while (atServers.size() < inFlight.means().size()) {
            atServers.add((double) servers.getAsLong());
        }
    }

    /** Returns the number of requests that arrived in the last quarter of the load. */
    long lateArrivals() {
        return arrivals[PARTS - 2] + arrivals[PARTS - 1];
    }

    /** @param overdue number of requests that will never be answered; they are in flight, but in no queue that moves */
    boolean grows(long overdue) {
        List<Double> means = inFlight.means();
        return means.size() >= PARTS && grows(means) && 2 * overdue < means.getLast();
    }

    /** Returns true if the requests at servers pile up, whether or not their callers still wait for them. */
    boolean growsAtServers() {
        return atServers.size() >= PARTS && grows(atServers);
    }

    /** Returns true if clearly fewer requests ended than this rate brings, in every part. */
    boolean fallsShortOf(double perSecond) {
        List<Double> means = inFlight.means();
        double due = perSecond * (double) part / 1e9;
        return IntStream.range(1, PARTS)
                .mapToDouble(i -> (double) (arrivals[i - 1] + arrivals[i]) / 2 - (means.get(i) - means.get(i - 1)))
                .allMatch(ended -> isGrowth(due - ended, due));
    }

    /** Returns the same for a group since a time. Its throughput shows its capacity only if it answered some operations, and they piled up for half of that time. */
    static boolean fallsShortOf(Waiting operations, double perSecond, long since, long end) {
        long part = (end - since) / PARTS;
        double due = perSecond * (double) part / 1e9;
        int piling = 0;
        for (int i = 0; i < PARTS; i++) {
            long from = since + i * part;
            double ended = (double) (operations.answeredAfter(from) - operations.answeredAfter(from + part));
            double begun = (double) (operations.begunAfter(from) - operations.begunAfter(from + part));
            if (ended >= due - Math.sqrt(due)) {
                return false;
            }
            piling += begun - ended > Math.sqrt(begun) ? 1 : 0;
        }
        return 2 * piling >= PARTS && operations.answeredAfter(since) > operations.answeredAfter(end);
    }

    /** Returns true if a backlog has grown by more than chance explains, while this number of requests arrived. */
    static boolean isGrowth(double more, double arrivals) {
        return more > Math.max(LEAST_GROWTH, Math.sqrt(arrivals));
    }

    /**
     * Returns true if the operations of a group piled up between two times, although it still answered some. Works from what
     * is recorded anyway, so it adds nothing to the cost of an operation while the trial runs.
     */
    static boolean grows(Waiting operations, long since, long end) {
        Backlog backlog = new Backlog(end - since);
        List<Double> means = new ArrayList<>();
        for (int i = 0; i < PARTS; i++) {
            long from = since + backlog.start + i * backlog.part;
            means.add(operations.meanNumber(from, from + backlog.part));
            backlog.arrivals[i] = operations.begunAfter(from) - operations.begunAfter(from + backlog.part);
        }
        return backlog.grows(means) && operations.answeredAfter(end - backlog.part) > operations.answeredAfter(end);
    }

    /** Returns true if faults or spikes reach into the second half of the load, and a backlog grew neither before nor after them. */
    static boolean isExplainedBy(List<FaultBand> passing, long end, LongPredicate grewBefore, LongPredicate grewAfter) {
        long from = end;
        long until = 0;
        for (FaultBand band : passing) {
            if (band.untilNanos() > end / 2) {
                from = Math.min(from, band.fromNanos());
                until = Math.max(until, band.untilNanos());
            }
        }
        return until > 0 && !grewAfter.test(until) && !grewBefore.test(from);
    }

    /** Returns true if clearly more operations waited at the end of a time than at its start. */
    static boolean rises(Waiting operations, long from, long until) {
        long part = (until - from) / PARTS;
        return part > 0
                && isGrowth(
                        operations.meanNumber(until - part, until) - operations.meanNumber(from, from + part),
                        (double) operations.begunAfter(from));
    }

    private boolean grows(List<Double> means) {
        long all = arrivals[0];
        for (int i = 1; i < PARTS; i++) {
            if (means.get(i) <= means.get(i - 1)) {
                return false;
            }
            all += arrivals[i];
        }
        double first = means.getFirst();
        double last = means.getLast();
        // By Little's law, the time in the system is the number in flight divided by the rate of arrivals.
        return isGrowth(last - first, (double) all) && last * arrivals[0] > SLOWER * first * arrivals[PARTS - 1];
    }
}
