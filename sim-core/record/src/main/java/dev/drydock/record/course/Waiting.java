package dev.drydock.record.course;

import java.util.Arrays;
import java.util.BitSet;

/**
 * When operations waited and which were answered, to find outages and to judge progress. A long trial keeps only
 * the recent ones, and a {@linkplain #summarize summary} of the others.
 */
final class Waiting {
    /** Number of operations from which a summary is worth making. */
    private static final int MANY = 1 << 18;

    private long[] starts = new long[64];
    private long[] ends = new long[64];
    private final BitSet answered = new BitSet();
    private int size;
    private int summarizeAt = MANY;
    private boolean running;
    private boolean rescued;
    private long latestAnsweredStart = -1;

    // The summary. Times of answers are -1 if it has none.
    private EarlyWaits early;
    private Outage earlyOutage = Outage.NONE;
    private long firstEarlyAnswer = -1;
    private long lastEarlyAnswer = -1;

    /** The first start among the summarized operations that ended after the last answer. */
    private long earlyUnanswered = Long.MAX_VALUE;

    /** Number of summarized operations that began after the last answer. */
    private long earlyStalled;

    /** Records the end of an operation; operations must be added in order of their ends. */
    void add(long start, long end, boolean isAnswered) {
        if (size == starts.length) {
            starts = Arrays.copyOf(starts, 2 * size);
            ends = Arrays.copyOf(ends, 2 * size);
        }
        starts[size] = start;
        ends[size] = end;
        answered.set(size++, isAnswered);
        if (isAnswered) {
            latestAnsweredStart = Math.max(latestAnsweredStart, start);
        }
    }

    /** Returns true if an operation that began after a time was answered. */
    boolean servedAfter(long time) {
        return latestAnsweredStart > time;
    }

    /** Returns true if it is time to summarize. */
    boolean isFull() {
        return size >= summarizeAt;
    }

    /**
     * Replaces early operations by a summary.
     *
     * @param window whose bounds are those of {@link #longest} from now on
     * @param settled all operations that began before this time have been added
     * @param lastDisturbance as in {@link ClientProgress}; a later one must not be before {@code settled}
     */
    void summarize(Window window, long settled, long lastDisturbance) {
        int count = 0;
        while (count < size - 1 && ends[count] < settled) {
            count++;
        }
        earlyOutage = longest(window.warmupNanos(), window.endNanos(), count);
        early = early == null ? new EarlyWaits(Backlog.bounds(window.endNanos()), window.endNanos()) : early;
        early.disturbedAt(lastDisturbance);
        for (int i = 0; i < count; i++) {
            early.add(starts[i], ends[i], answered.get(i));
            if (answered.get(i)) {
                firstEarlyAnswer = firstEarlyAnswer < 0 ? ends[i] : firstEarlyAnswer;
                lastEarlyAnswer = ends[i];
                earlyUnanswered = Long.MAX_VALUE;
                earlyStalled = 0;
            } else {
                earlyUnanswered = Math.min(earlyUnanswered, starts[i]);
                earlyStalled += starts[i] > lastEarlyAnswer ? 1 : 0;
            }
        }
        System.arraycopy(starts, count, starts, 0, size - count);
        System.arraycopy(ends, count, ends, 0, size - count);
        for (int i = 0; i < size; i++) {
            answered.set(i, answered.get(i + count));
        }
        size -= count;
        summarizeAt = Math.max(MANY, 2 * size);
    }

    /** Notes that the group was at work before time 0. */
    void markRunning() {
        running = true;
    }

    /** Notes that answers after the load end no outage. */
    void markRescued() {
        rescued = true;
    }

    /** Returns true if the time before the first answer counts, which it does not if it is that of a cold start. */
    boolean countsFirstWait(long from) {
        return running || from > 0;
    }

    /** Returns the longest outage between two times. */
    Outage longest(long from, long until) {
        return longest(from, until, Integer.MAX_VALUE);
    }

    /** Counts only the outages that one of the first {@code count} operations ends; all for the largest number. */
    private Outage longest(long from, long until, int count) {
        long first = firstEarlyAnswer >= 0 || answered.isEmpty() ? firstEarlyAnswer : ends[answered.nextSetBit(0)];
        long since = !countsFirstWait(from) && first >= 0 && first < until ? first : from;
        Outage longest = earlyOutage;
        long lastBegins = until;
        long lastAnswer = until;
        long earliest = Long.MAX_VALUE;
        long nextAnswer = Outage.NEVER;
        boolean counts = count > size;
        for (int i = size - 1; i >= 0; i--) {
            nextAnswer = answered.get(i) ? ends[i] : nextAnswer;
            counts |= answered.get(i) && i < count;
            earliest = Math.min(earliest, i == 0 ? Math.min(starts[i], earlyUnanswered) : starts[i]);
            if (counts && (i == 0 || answered.get(i - 1))) {
                long begins = Math.max(Math.max(earliest, since), i == 0 ? lastEarlyAnswer : ends[i - 1]);
                if (nextAnswer <= until) {
                    longest = longest.with(begins, nextAnswer, until);
                } else if (begins < until) {
                    lastBegins = begins;
                    lastAnswer = nextAnswer;
                }
            }
        }
        return longest.with(lastBegins, rescued ? Outage.NEVER : lastAnswer, until);
    }

    /** Returns the mean number of operations that were waiting between two times. */
    double meanNumber(long from, long until) {
        double area = early == null ? 0 : early.waitedUntil(until) - early.waitedUntil(from);
        for (int i = size - 1; i >= 0 && ends[i] > from; i--) {
            area += Math.max(0, Math.min(ends[i], until) - Math.max(starts[i], from));
        }
        return area / (until - from);
    }

    /** Returns the number of operations that were answered after a time. */
    long answeredAfter(long time) {
        long count = early == null ? 0 : early.answeredAfter(time);
        for (int i = size - 1; i >= 0 && ends[i] > time; i--) {
            count += answered.get(i) ? 1 : 0;
        }
        return count;
    }

    /** Returns the number of operations that were given up, and spent most of their time after a time. */
    long givenUpAfter(long time) {
        long count = early == null ? 0 : early.givenUpAfter(time);
        for (int i = size - 1; i >= 0 && ends[i] > time; i--) {
            count += !answered.get(i) && isMostlyAfter(starts[i], ends[i], time) ? 1 : 0;
        }
        return count;
    }

    /** Returns when an operation last ended; -1 if none did. */
    long lastEnd() {
        return size == 0 ? -1 : ends[size - 1];
    }

    /** Returns when an operation was last answered; -1 if none was. */
    long lastAnswer() {
        return answered.isEmpty() ? lastEarlyAnswer : ends[answered.length() - 1];
    }

    /** Returns the number of operations that began after a time. */
    long begunAfter(long time) {
        return (early == null ? 0 : early.begunAfter(time)) + recentlyBegunAfter(time);
    }

    /** Returns the number of operations that began after the last answer. */
    long stalled() {
        return (answered.isEmpty() ? earlyStalled : 0) + recentlyBegunAfter(lastAnswer());
    }

    private long recentlyBegunAfter(long time) {
        long count = 0;
        for (int i = size - 1; i >= 0 && ends[i] > time; i--) {
            count += starts[i] > time ? 1 : 0;
        }
        return count;
    }

    static boolean isMostlyAfter(long start, long end, long time) {
        return end - time > time - start;
    }
}
