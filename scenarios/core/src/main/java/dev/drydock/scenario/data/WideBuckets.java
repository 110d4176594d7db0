package dev.drydock.scenario.data;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import org.apache.commons.math3.util.FastMath;

/**
 * Estimates percentiles within wide buckets. Even spreading overstates the tail, so they are interpolated on a Weibull plot, which is exact for exponential times.
 *
 * @param shares of the times in the bucket that ends at each finite bound, in nanoseconds
 * @param hasMean whether the spread times have the recorded mean
 */
record WideBuckets(SortedMap<Double, Double> shares, boolean hasMean) {
    private static final double ROUNDING = 1e-9;

    private record Bound(double nanos, double below) {}

    /** Moves equally likely, ascending times within their buckets. It takes two bounds with times on both sides. */
    void smooth(double[] nanos) {
        List<Bound> all = new ArrayList<>();
        shares.forEach((bound, share) -> all.add(
                new Bound(bound, share + (all.isEmpty() ? 0 : all.getLast().below()))));
        List<Bound> inner = all.stream()
                .filter(each -> each.nanos() > 0 && each.below() > 0 && each.below() < 1 - ROUNDING)
                .toList();
        if (inner.size() < 2) {
            return;
        }
        double sum = Arrays.stream(nanos).sum();
        double[] lows = nanos.clone();
        double[] highs = nanos.clone();
        int bucket = 1;
        int line = 1;
        for (int i = 0; (i + 0.5) / nanos.length < all.getLast().below(); i++) {
            double share = (i + 0.5) / nanos.length;
            while (all.get(bucket).below() < share) {
                bucket++;
            }
            while (line < inner.size() - 1 && inner.get(line).below() < share) {
                line++;
            }
            Bound from = inner.get(line - 1);
            Bound to = inner.get(line);
            lows[i] = all.get(bucket - 1).nanos();
            highs[i] = all.get(bucket).nanos();
            if (from.below() < to.below()) {
                double along = (plotted(share) - plotted(from.below())) / (plotted(to.below()) - plotted(from.below()));
                double time = from.nanos() * FastMath.pow(to.nanos() / from.nanos(), along);
                nanos[i] = Math.clamp(time, lows[i], highs[i]);
            }
        }
        for (int round = 0; hasMean && round < 10; round++) {
            double factor = sum / Arrays.stream(nanos).sum();
            Arrays.setAll(nanos, i -> Math.clamp(nanos[i] * factor, lows[i], highs[i]));
        }
    }

    private static double plotted(double share) {
        return FastMath.log(-FastMath.log(1 - share));
    }
}
