package dev.drydock.record.edn;

import java.util.BitSet;

/** The times of a history's events, on one scale once all are known. */
final class EventTimes {
    private static final long BILLION = 1_000_000_000;
    private static final long HALF_A_DAY = 12 * 3600;

    private final Columns.Longs wholes = new Columns.Longs();
    private final Columns.Ints billionths = new Columns.Ints();
    private final BitSet given = new BitSet();

    private GivenTime.Kind kind;
    private RecordPlace first;
    private long min = Long.MAX_VALUE;
    private long max = Long.MIN_VALUE;
    private boolean fractions;

    /** Why the times cannot order the events; null if they can. */
    private HistoryFormatException problem;

    void set(int event, GivenTime time, RawOperation source, PlaceUnit unit) {
        if (!time.isGiven() || problem != null) {
            return;
        }
        if (kind == null) {
            kind = time.kind();
            first = source.recordPlace();
        }
        min = Math.min(min, time.whole());
        max = Math.max(max, time.whole());
        fractions |= time.billionths() != 0 || kind != GivenTime.Kind.NUMBER;
        wholes.set(event, time.whole());
        billionths.set(event, time.billionths());
        given.set(event);
        if (time.kind() == GivenTime.Kind.UNREADABLE) {
            problem = new HistoryFormatException(
                    source.place(),
                    "a time must be a number, or a date such as 2024-03-07T09:15:00.123Z, not " + time.text()
                            + "; convert the times, or remove them if the lines are in the order of time");
        } else if (time.kind() != kind) {
            problem = new HistoryFormatException(
                    source.place(),
                    "all times must be of one kind, but this is " + time.kind().words + " and that of " + first.in(unit)
                            + " is " + kind.words);
        } else if (kind == GivenTime.Kind.OF_DAY && max - min > HALF_A_DAY) {
            problem = new HistoryFormatException(
                    source.place(),
                    "times of day that are more than 12 hours apart may be from different days; add the dates");
        }
    }

    boolean isUsable() {
        return problem == null;
    }

    void requireUsable() throws HistoryFormatException {
        if (problem != null) {
            throw problem;
        }
    }

    boolean has(int event) {
        return given.get(event);
    }

    /** Returns the first event from this one on that has no time. */
    int nextWithout(int event) {
        return given.nextClearBit(event);
    }

    long of(int event) {
        return fractions ? scaled(wholes.get(event), billionths.get(event)) : wholes.get(event);
    }

    /** Returns the time of an event that is no client's on the same scale; 0 if it has none that fits. */
    long of(GivenTime time) {
        return time.kind() == kind ? scaled(time.whole(), time.billionths()) : 0;
    }

    /** Whole numbers stay. Others count as seconds, or else as the largest unit that nanoseconds can hold. */
    private long scaled(long whole, int fraction) {
        long factor = fractions ? BILLION : 1;
        while (factor > 1 && Math.max(max, -min) >= Long.MAX_VALUE / factor - 1) {
            factor /= 1000;
        }
        return whole * factor + fraction / (BILLION / factor);
    }
}
