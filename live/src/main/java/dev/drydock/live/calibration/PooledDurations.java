package dev.drydock.live.calibration;

import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.math3.random.Well19937c;
import org.apache.commons.math3.util.MathArrays;

/**
 * Durations measured at several places, combined into one distribution. For each place only quantiles are known;
 * durations are assumed to be distributed evenly between them.
 */
public final class PooledDurations {
    /** Number of values that represent all measurements. */
    static final int VALUES = 4_000;

    private final double[] values;
    private final long count;

    private PooledDurations(double[] values, long count) {
        this.values = values;
        this.count = count;
    }

    /** Combines all durations of a kind; empty if there are none. */
    public static Optional<PooledDurations> of(List<Sampled> sampled, Kind kind) {
        return of(sampled, kind, subject -> true);
    }

    /** Combines the durations of a kind at some places; empty if there are none. */
    public static Optional<PooledDurations> of(List<Sampled> sampled, Kind kind, Predicate<String> subjects) {
        List<Sampled> some = sampled.stream()
                .filter(each -> each.kind() == kind && subjects.test(each.subject()))
                .filter(each -> each.count() > 0 && !each.quantiles().isEmpty())
                .toList();
        long count = some.stream().mapToLong(Sampled::count).sum();
        double[] values = some.stream()
                .flatMapToDouble(each -> Arrays.stream(spread(each, (int)
                        Math.max(1, Math.round(VALUES * (double) each.count() / count)))))
                .sorted()
                .toArray();
        return count == 0 ? Optional.empty() : Optional.of(new PooledDurations(values, count));
    }

    /** Returns this number of representative values for one place, at the centres of equal shares. */
    private static double[] spread(Sampled sampled, int number) {
        List<Long> quantiles = sampled.quantiles();
        double[] values = new double[number];
        for (int i = 0; i < number; i++) {
            double place = (i + 0.5) / number * (quantiles.size() - 1);
            int below = (int) place;
            double low = quantiles.get(below);
            double high = quantiles.get(Math.min(below + 1, quantiles.size() - 1));
            // The maximum of many durations is often a single stall, so the tail below it falls off as 1 / duration.
            boolean tail = below >= Sampled.STEPS - 1 && below == quantiles.size() - 2 && low > 0;
            values[i] = tail ? low / (1 - (place - below) * (1 - low / high)) : low + (place - below) * (high - low);
        }
        return values;
    }

    /** Returns the number of measured durations. */
    public long count() {
        return count;
    }

    /** Returns a quantile in nanoseconds. */
    public double quantile(double share) {
        double place = share * (values.length - 1);
        int below = (int) place;
        double low = values[below];
        return low + (place - below) * (values[Math.min(below + 1, values.length - 1)] - low);
    }

    /** Returns the representative values in an order that is independent of their size. */
    double[] shuffled() {
        int[] order = MathArrays.natural(values.length);
        MathArrays.shuffle(order, new Well19937c(1));
        return Arrays.stream(order).mapToDouble(i -> values[i]).toArray();
    }

    /** Returns the representative values, ascending, in nanoseconds. */
    double[] values() {
        return values.clone();
    }
}
