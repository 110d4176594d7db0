package dev.drydock.record.course;

import dev.drydock.record.FaultBand;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** What the calls of one service waited for in the group, interval by interval. */
@SuppressWarnings("EnumOrdinal") // Arrays are indexed by constants.
public class CallWaits {
    private static final OperationCause[] CAUSES = OperationCause.values();
    private static final int MOST_INTERVALS = 4096;
    private static final long SHORTEST_INTERVAL = 20_000_000;

    /** This many calls at something that serves one at a time are a queue. */
    private static final int QUEUE = 4;

    private final long end;
    private final long interval;
    private final int intervals;

    /** By cause and interval: the time of calls; null for a cause that took none. */
    private final double[][] nanos = new double[CAUSES.length][];

    /** By interval: the number of calls that began in it. */
    private final int[] begun;

    private final double workPerCall;

    /** A time in which some causes at least doubled the time of requests. */
    public record Spell(long from, long until) {
        /** Returns when the requests that piled up meanwhile should be gone. */
        public long drained() {
            return until + (until - from);
        }
    }

    /**
     * Starts without calls.
     *
     * @param end of the load
     * @param workPerCall the service's own work for a request, in nanoseconds, divided by its number of calls
     */
    public CallWaits(long end, double workPerCall) {
        this.end = end;
        this.interval = Math.max(SHORTEST_INTERVAL, end / MOST_INTERVALS);
        this.intervals = (int) (end / interval) + 1;
        this.begun = new int[intervals];
        this.workPerCall = workPerCall;
    }

    /** Counts a call that began at this time. */
    public final void count(long began) {
        if (began / interval < intervals) {
            begun[(int) (began / interval)]++;
        }
    }

    /** Spreads a part of a call's time evenly over the call. */
    public final void spread(OperationCause of, long part, long began, long ended) {
        if (ended <= began) {
            return;
        }
        int cause = of.ordinal();
        if (nanos[cause] == null) {
            nanos[cause] = new double[intervals];
        }
        double share = (double) part / (double) (ended - began);
        for (long at = began / interval; at < intervals && at * interval < ended; at++) {
            nanos[cause][(int) at] += share * (Math.min(ended, (at + 1) * interval) - Math.max(began, at * interval));
        }
    }

    /** Returns the times in which trouble of the group held up calls, without slowness that stays: an outage is no overload. */
    public final List<FaultBand> passing() {
        List<FaultBand> bands = new ArrayList<>();
        long drained = -1;
        for (Spell spell : troubles()) {
            boolean outage = largest(List.of(spell), OperationCause::isTrouble)
                    .filter(OperationCause::isOfWholeGroup)
                    .isPresent();
            if (outage || spell.until() < end) {
                // An outage goes on while a server works between its calls.
                long from =
                        outage && spell.from() <= drained ? bands.removeLast().fromNanos() : spell.from();
                bands.add(new FaultBand("fault", from, spell.until()));
            }
            drained = outage ? spell.drained() : -1;
        }
        return bands;
    }

    /** Returns the mean number of calls that began in an interval between two times. */
    public final double rate(long from, long until) {
        return Arrays.stream(begun)
                .limit(until / interval)
                .skip(from / interval)
                .average()
                .orElse(0);
    }

    /** Returns by what factor calls to a working group without queues lengthen the work of a thread that waits for each. */
    public final double stretch() {
        double ordinary = 0;
        double work = 0;
        for (int at = 0; at < intervals; at++) {
            ordinary += sum(at, cause -> !cause.isTrouble() && !cause.isQueue());
            work += begun[at] * workPerCall;
        }
        return 1 + ordinary / Math.max(1, work);
    }

    /** Returns the times in which the group had trouble, in order. */
    public final List<Spell> troubles() {
        return spells(OperationCause::isTrouble, 0);
    }

    /** Returns the times in which calls queued in the group, in order. */
    public final List<Spell> queues() {
        return spells(OperationCause::isQueue, QUEUE);
    }

    private List<Spell> spells(Predicate<OperationCause> which, int calls) {
        List<Spell> spells = new ArrayList<>();
        for (int at = 0; at < intervals; at++) {
            double part = sum(at, which);
            if (part > calls * interval && 2 * part > sum(at, any -> true) + begun[at] * workPerCall) {
                boolean goesOn = !spells.isEmpty() && spells.getLast().until == at * interval;
                spells.add(new Spell(goesOn ? spells.removeLast().from : at * interval, (at + 1) * interval));
            }
        }
        return spells;
    }

    private double sum(int at, Predicate<OperationCause> which) {
        double sum = 0;
        for (OperationCause cause : CAUSES) {
            sum += nanos[cause.ordinal()] != null && which.test(cause) ? nanos[cause.ordinal()][at] : 0;
        }
        return sum;
    }

    /** Returns the one of some causes that took the most time in some spells; empty if none took any. */
    public final Optional<OperationCause> largest(List<Spell> spells, Predicate<OperationCause> which) {
        return Arrays.stream(CAUSES)
                .filter(cause -> nanos[cause.ordinal()] != null && which.test(cause) && within(spells, cause) > 0)
                .reduce((one, other) -> within(spells, other) > within(spells, one) ? other : one);
    }

    private double within(List<Spell> spells, OperationCause cause) {
        double sum = 0;
        for (Spell spell : spells) {
            for (long at = spell.from / interval; at < Math.min(intervals, spell.until / interval); at++) {
                sum += nanos[cause.ordinal()][(int) at];
            }
        }
        return sum;
    }
}
