package dev.drydock.record.course;

import java.util.Arrays;
import java.util.TreeSet;

/**
 * Sums over the operations of a long trial that {@link Waiting} no longer keeps. They are exact at given times and at the
 * last disturbance. Other times lie between two marks that are 0.2 % apart, and are interpolated.
 */
final class EarlyWaits {
    private static final int MARKS_PER_FACTOR_E = 500;

    /** Ascending times, from before the trial to after any. Operations count at the first that is not before them. */
    private final long[] marks;

    private final double[] begun;
    private final double[] ended;
    private final double[] answered;

    /** For each mark, the times from the starts that count there to the mark, minus those from the ends. */
    private final double[] partial;

    private long lastEnd = -1;
    private long disturbance = -1;
    private long answeredSince;
    private long givenUpSince;

    EarlyWaits(long[] exactTimes, long end) {
        TreeSet<Long> times = new TreeSet<>();
        for (long time = -1; time < end; time += Math.max(1, Math.min(end - time, time / MARKS_PER_FACTOR_E))) {
            times.add(time);
        }
        Arrays.stream(exactTimes).forEach(times::add);
        times.add(end);
        times.add(Long.MAX_VALUE);
        marks = times.stream().mapToLong(Long::longValue).toArray();
        begun = new double[marks.length];
        ended = new double[marks.length];
        answered = new double[marks.length];
        partial = new double[marks.length];
    }

    /** Sets the time of the last disturbance, which is the same as before, or after the ends of all operations so far. */
    void disturbedAt(long time) {
        if (time != disturbance) {
            disturbance = time;
            answeredSince = 0;
            givenUpSince = 0;
        }
    }

    /** Adds an operation; operations must be added in order of their ends. */
    void add(long start, long end, boolean isAnswered) {
        int first = mark(start);
        int last = mark(end);
        begun[first]++;
        ended[last]++;
        answered[last] += isAnswered ? 1 : 0;
        partial[first] += (double) (marks[first] - start);
        partial[last] -= (double) (marks[last] - end);
        lastEnd = end;
        answeredSince += isAnswered && end > disturbance ? 1 : 0;
        givenUpSince += !isAnswered && Waiting.isMostlyAfter(start, end, disturbance) ? 1 : 0;
    }

    private int mark(long time) {
        int found = Arrays.binarySearch(marks, time);
        return found >= 0 ? found : -found - 1;
    }

    /** Returns the sum of the times for which operations waited up to a time, which must not be after the load. */
    double waitedUntil(long time) {
        double sum = 0;
        double waiting = 0;
        for (int i = 1; marks[i - 1] < time; i++) {
            sum += share(i, time) * (waiting * (double) (marks[i] - marks[i - 1]) + partial[i]);
            waiting += begun[i] - ended[i];
        }
        return sum;
    }

    long begunAfter(long time) {
        return after(begun, time);
    }

    long answeredAfter(long time) {
        return time == disturbance ? answeredSince : after(answered, time);
    }

    /** Like {@link Waiting#givenUpAfter}; the time must be that of the last disturbance. */
    long givenUpAfter(long time) {
        return time == disturbance ? givenUpSince : 0;
    }

    private long after(double[] counts, long time) {
        double sum = 0;
        for (int i = marks.length - 1; time < lastEnd && marks[i] > time; i--) {
            sum += (1 - share(i, time)) * counts[i];
        }
        return Math.round(sum);
    }

    /** Returns the share of the interval up to a mark that is not after a time. */
    private double share(int mark, long time) {
        double share = (double) (time - marks[mark - 1]) / (double) (marks[mark] - marks[mark - 1]);
        return Math.max(0, Math.min(share, 1));
    }
}
