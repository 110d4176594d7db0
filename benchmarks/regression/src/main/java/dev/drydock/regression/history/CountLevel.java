package dev.drydock.regression.history;

import dev.drydock.regression.AllocatedBytes;
import dev.drydock.regression.ComparedBenchmark.Count;
import dev.drydock.regression.history.Curve.Point;

/**
 * A count on a scale. The scale only connects results from different environments; every change is judged as measured.
 *
 * @param point has the value on the scale
 * @param baseline the index of the level that it was compared with
 */
record CountLevel(Point point, Counted result, int baseline, Scaling scaling) {
    /** Values on a scale are products, which can have rounding errors. */
    private static final double ROUNDING = 1e-12;

    /**
     * What one result says about a count.
     *
     * @param margin the relative change that its comparison ignored
     * @param tolerance the relative change from another result that may be chance
     * @param few whether it rests on few pairs
     * @param timed false if the older count may be that of a saved result
     */
    record Counted(
            String oldBuild,
            String newBuild,
            String at,
            Environment environment,
            Count count,
            double margin,
            double tolerance,
            boolean few,
            boolean timed) {
        /** Returns true if its own comparison has found a change. */
        boolean hasChanged() {
            return !count.chance() && isStep(count.before(), count.after(), margin);
        }

        /** Returns true if it has the JDK and the flags of another result, and Drydock counted both in the same way. */
        boolean isUnder(Counted other) {
            return environment.equals(other.environment);
        }

        /** Returns true if their counts can be compared as they are. */
        boolean isLike(Counted other) {
            return isUnder(other) && count.mean() == other.count.mean();
        }

        /** Returns it as a comparison with the newer build of an earlier result. */
        Counted since(Counted earlier) {
            Count change = new Count(earlier.count.after(), count.after());
            return new Counted(earlier.newBuild, newBuild, at, environment, change, margin, tolerance, few, false);
        }

        boolean isFirm() {
            return !few && !count.chance();
        }

        /** Returns what the measurement itself may add to a count. */
        double stray() {
            return tolerance == 0 ? 0 : AllocatedBytes.LEAST;
        }
    }

    /**
     * Converts between a scale and the counts of one result. It keeps ratios, or differences if the baseline is near 0.
     *
     * @param scaled the value of the result's baseline on the scale
     * @param measured its count in this environment
     * @param stray smaller counts and differences are no basis for a ratio
     */
    record Scaling(double scaled, double measured, double stray) {
        double toScale(double count) {
            return convert(count, measured, scaled);
        }

        double toCount(double value) {
            return convert(value, scaled, measured);
        }

        private double convert(double value, double from, double to) {
            if (value == from) {
                return to;
            }
            return Math.min(from, to) > stray && Math.abs(to - from) > stray ? value * to / from : value + (to - from);
        }
    }

    /** Returns true if two counts differ by more than a relative tolerance. Those with a tolerance are bytes. */
    static boolean isStep(double before, double after, double tolerance) {
        double apart = Math.abs(after - before);
        return tolerance == 0
                ? apart > ROUNDING * Math.abs(before)
                : apart >= AllocatedBytes.LEAST && apart > tolerance * Math.min(before, after);
    }

    double value() {
        return point.value();
    }

    Count count() {
        return result.count();
    }

    double tolerance() {
        return result.tolerance();
    }

    /** Returns what a value of the scale would have been counted as in this result. Unlike a counter, bytes are never negative. */
    double counted(double value) {
        double count = value == value() && !count().chance() ? count().after() : scaling.toCount(value);
        return tolerance() == 0 ? count : Math.max(0, count);
    }
}
