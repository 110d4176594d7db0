package dev.drydock.scenario;

import dev.drydock.scenario.form.Quantity;
import java.util.Locale;
import java.util.stream.LongStream;

/** The interval between the points of a run's time series, which limits their number. */
public final class SeriesInterval {
    /** Number of points if the scenario does not set the interval: those of one hour at the default interval. */
    public static final int USUAL_POINTS = 7_200;

    /** The same in a sweep. */
    public static final int SWEEP_POINTS = 600;

    /** Maximum number of points of a series. */
    public static final int MOST_POINTS = 1_000_000;

    private static final long SECOND = 1_000_000_000L;
    private static final long USUAL_NANOS = SECOND / 2;
    private static final long DAY = 86_400 * SECOND;
    private static final long[] ROUND = {
        1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400, 21_600, 43_200
    };

    private SeriesInterval() {}

    /** The default interval of a run of this length: half a second, and more for runs above an hour. */
    public static long usual(long durationNanos) {
        return Math.max(USUAL_NANOS, withAtMost(USUAL_POINTS, durationNanos));
    }

    /** The default interval in a sweep, whose record has the series of many variants. */
    public static long inSweep(long durationNanos) {
        return withAtMost(SWEEP_POINTS, durationNanos);
    }

    /**
     * The smallest round interval, of at least a second, at which a series over this time has at most {@code points}
     * points.
     */
    public static long withAtMost(int points, long durationNanos) {
        long least = Math.ceilDiv(durationNanos, points);
        return least <= USUAL_NANOS
                ? USUAL_NANOS
                : LongStream.of(ROUND)
                        .map(seconds -> seconds * SECOND)
                        .filter(nanos -> nanos >= least)
                        .findFirst()
                        .orElse(Math.ceilDiv(least, DAY) * DAY);
    }

    /**
     * Rejects an interval that leads to too many points.
     *
     * @throws IllegalArgumentException with a sentence for the user
     */
    public static void check(long intervalNanos, long durationNanos) {
        long points = durationNanos / intervalNanos;
        if (points > MOST_POINTS) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "an interval of %s in %s gives %,d points in each series, but at most %,d are possible: write %s, or"
                            + " remove the key",
                    Quantity.DURATION.print(intervalNanos),
                    Quantity.DURATION.print(durationNanos),
                    points,
                    MOST_POINTS,
                    Quantity.DURATION.print(usual(durationNanos))));
        }
    }
}
