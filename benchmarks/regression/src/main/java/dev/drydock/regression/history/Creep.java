package dev.drydock.regression.history;

import dev.drydock.regression.ComparedBenchmark.Change;
import dev.drydock.stats.TrimmedMean;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.math3.util.FastMath;

/** Adds up the changes of time that a chain takes for noise one by one. */
final class Creep {
    /** A sum must exceed this many standard errors, because many runs of results are tried. */
    private static final double ERRORS = 4;

    /** Errors are at most this many times what their intervals say. Results that scatter more have really changed. */
    private static final double UNDERSTATED = 1.5;

    /** The standard errors in half of an interval whose pairs or level were not saved. */
    private static final double USUAL_QUANTILE = 2;

    /** Each run that is tried is this much longer than the one before. */
    private static final double LONGER = 1.25;

    private Creep() {}

    /** Sums over the logarithms of changes, and over their variances. */
    private record Sum(double change, double variance) {}

    /** Returns the indices of the changes at which the latest ones exceed both the margin and their noise. */
    static List<Integer> in(List<Change> times, double margin) {
        // Results may scatter more than their intervals say. Differences between neighbours show that.
        double scatter = 0;
        for (int i = 1; i < times.size(); i++) {
            scatter += FastMath.pow(log(times.get(i)) - log(times.get(i - 1)), 2) / 2 / (times.size() - 1);
        }
        List<Integer> found = new ArrayList<>();
        List<Sum> sums = new ArrayList<>(List.of(new Sum(0, 0)));
        for (int i = 0; i < times.size(); i++) {
            Sum last = sums.getLast();
            sums.add(new Sum(last.change + log(times.get(i)), last.variance + variance(times.get(i))));
            if (endsClearly(sums, scatter, FastMath.log1p(margin))) {
                found.add(i);
                sums.subList(1, sums.size()).clear();
            }
        }
        return found;
    }

    private static boolean endsClearly(List<Sum> sums, double scatter, double least) {
        int all = sums.size() - 1;
        for (int length = all; length > 0; length = (int) (length / LONGER)) {
            Sum before = sums.get(all - length);
            double stated = sums.getLast().variance - before.variance;
            double variance = Math.clamp(length * scatter, stated, UNDERSTATED * UNDERSTATED * stated);
            if (Math.abs(sums.getLast().change - before.change) > Math.max(least, ERRORS * Math.sqrt(variance))) {
                return true;
            }
        }
        return false;
    }

    private static double log(Change time) {
        return FastMath.log1p(time.value());
    }

    /** Returns the variance that an interval was calculated from; 0 without one. */
    private static double variance(Change time) {
        int pairs = time.pairs().size();
        double quantile = USUAL_QUANTILE;
        if (pairs > 1 && time.level() > 0 && time.level() < 1) {
            TrimmedMean any = new TrimmedMean(0, 1, pairs);
            quantile = any.halfWidth(time.level()) / any.standardError();
        }
        return FastMath.pow((FastMath.log1p(time.high()) - log(time)) / quantile, 2);
    }
}
