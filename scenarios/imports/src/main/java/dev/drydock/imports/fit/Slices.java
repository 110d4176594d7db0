package dev.drydock.imports.fit;

import dev.drydock.imports.draft.Timings;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.commons.math3.util.FastMath;

/** A distribution of times as the means of its slices between fixed percentiles, in seconds. */
final class Slices {
    /** Thousandths of the times in each slice. The median and p99 lie in the middle of theirs. */
    static final List<Long> COUNTS = List.of(100L, 150L, 200L, 100L, 150L, 100L, 80L, 50L, 35L, 20L, 10L, 4L, 1L);
    /** Clocks show very short times as 0. */
    static final double SHORTEST = 1e-6;

    private static final int STEPS = 20;

    private final double[] means;

    private Slices(DoubleStream means) {
        this.means = means.map(mean -> Math.max(SHORTEST, mean)).sorted().toArray();
    }

    static Slices of(Timings times) {
        DoubleStream.Builder means = DoubleStream.builder();
        long from = 0;
        for (long count : COUNTS) {
            means.add(LongStream.range(from * STEPS, (from + count) * STEPS)
                    .mapToDouble(step -> times.quantile((step + 0.5) / STEPS / 1000))
                    .average()
                    .orElseThrow());
            from += count;
        }
        return new Slices(means.build());
    }

    DoubleStream means() {
        return Arrays.stream(means);
    }

    double mean() {
        return average(i -> means[i]);
    }

    /** Returns the variance divided by the squared mean. */
    double cv2() {
        return Math.max(0, average(i -> means[i] * means[i]) / mean() / mean() - 1);
    }

    Slices withMean(double mean) {
        double factor = mean / mean();
        return new Slices(means().map(each -> each * factor));
    }

    /**
     * Corrects the shape of work, and keeps its mean. A slice is corrected by the error at the latency that its requests have if they do not wait. That at the same percentile would mislead: there, short requests wait behind long ones.
     *
     * @param elsewhere mean time of a request outside the server
     */
    Slices reshaped(Slices simulated, Slices wanted, double elsewhere) {
        double delay = Math.max(0, Math.min(elsewhere, simulated.means[0] - means[0]));
        return new Slices(means().map(work -> work * simulated.ratioTo(wanted, work + delay))).withMean(mean());
    }

    /** Returns how many times as long the other times are at the percentile of one of these. */
    private double ratioTo(Slices other, double time) {
        int above = (int) means().filter(each -> each < time).count();
        if (above == 0 || above == means.length) {
            int end = Math.max(0, above - 1);
            return other.means[end] / means[end];
        }
        double along = (time - means[above - 1]) / (means[above] - means[above - 1]);
        return ((1 - along) * other.means[above - 1] + along * other.means[above]) / time;
    }

    /** Returns the root mean square of the relative differences. A slice counts by its share of the total time. */
    double distance(Slices other) {
        return Math.sqrt(average(i -> means[i] * FastMath.pow(FastMath.log(other.means[i] / means[i]), 2)) / mean());
    }

    private static double average(IntToDoubleFunction value) {
        return IntStream.range(0, COUNTS.size())
                .mapToDouble(i -> value.applyAsDouble(i) * COUNTS.get(i) / 1000)
                .sum();
    }
}
