package dev.drydock.record.course;

import java.util.ArrayList;
import java.util.List;

/** The periods in which a group could not answer, as its {@link GroupCondition} finds them. */
final class Troubles {

    static final long NEVER = Long.MAX_VALUE;

    /** A time in which the group, or a node, could not answer. */
    static final class Period {
        final OperationCause cause;
        final long from;
        long until = NEVER;

        /** When a request first reached a node that could answer it afterwards. */
        private long found = NEVER;

        Period(OperationCause cause, long from) {
            this.cause = cause;
            this.from = from;
        }

        long overlap(long start, long end) {
            return Math.max(0, Math.min(end, until) - Math.max(start, from));
        }
    }

    private final List<Period> periods = new ArrayList<>();

    /** Null while the group can answer. */
    private Period open;

    /** Ends the present period, and begins another unless the cause is null. */
    void begin(OperationCause cause, long now) {
        if (open != null) {
            open.until = now;
        }
        open = cause == null ? null : new Period(cause, now);
        if (open != null) {
            periods.add(open);
        }
    }

    /** Returns the cause of the present period; null if there is none. */
    OperationCause present() {
        return open == null ? null : open.cause;
    }

    /** Returns true if there is a present period, and it began before this time. */
    boolean beganBefore(long time) {
        return open != null && open.from < time;
    }

    /** Takes back the present period. */
    void withdraw() {
        periods.removeLast();
        open = null;
    }

    boolean noneSince(long time) {
        return periods.isEmpty() || periods.getLast().until <= time;
    }

    /** Returns true if, since the last period, no request has reached a node that could answer. */
    boolean awaitsRequest() {
        return !periods.isEmpty() && periods.getLast().found == NEVER;
    }

    void reached(long since) {
        periods.getLast().found = Math.max(since, periods.getLast().until);
    }

    /** Adds their times between two moments, by the number of the cause, and returns the sum. */
    long spend(long from, long until, long[] nanos) {
        long sum = 0;
        for (int i = periods.size() - 1; i >= 0 && periods.get(i).until > from; i--) {
            long some = periods.get(i).overlap(from, until);
            nanos[periods.get(i).cause.number()] += some;
            sum += some;
        }
        return sum;
    }

    /** Returns an outage's time by the number of its cause, from the first period in it on: the periods, and what follows each. */
    long[] split(Outage outage, long longestSearch) {
        long[] nanos = new long[OperationCause.ALL.length];
        long next = outage.from() + outage.nanos();
        spend(outage.from(), next, nanos);
        for (int i = periods.size() - 1; i >= 0 && periods.get(i).until > outage.from(); i--) {
            Period period = periods.get(i);
            if (period.until < next) {
                long found = Math.min(period.found, next);
                nanos[OperationCause.FINDING.number()] += Math.min(longestSearch, found - period.until);
                nanos[OperationCause.FIRST_ANSWER.number()] += next - found;
            }
            next = Math.min(next, period.from);
        }
        return nanos;
    }

    /** Forgets the periods that ended before this time, if there are many. */
    void forget(long before) {
        if (periods.size() > 1024 && periods.get(512).until < before) {
            periods.subList(0, 512).clear();
        }
    }
}
