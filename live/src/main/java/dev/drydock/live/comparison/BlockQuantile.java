package dev.drydock.live.comparison;

import dev.drydock.record.LatencyBlock;
import dev.drydock.record.Measures;
import dev.drydock.stats.Samples;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.HistogramIterationValue;

/**
 * A quantile, or the mean, of latencies of a few trials, with its sampling distribution by a two-stage bootstrap:
 * trials are drawn, and within them blocks of equal length, which preserves dependencies within a block (Künsch, "The
 * Jackknife and the Bootstrap for General Stationary Observations", Annals of Statistics 17, 1989).
 */
final class BlockQuantile {
    private static final String MEAN = "mean";
    private static final int DRAWS = 1_000;

    /** The same seed for all intervals, so that the same record gives the same comparison. */
    private static final long SEED = 0x5ea_d0c;

    private final double[] values;
    private final List<long[][]> trials = new ArrayList<>();

    /** Combines blocks of one kind of operation. */
    BlockQuantile(List<LatencyBlock> blocks) {
        SortedSet<Long> all = new TreeSet<>();
        SortedMap<Integer, List<Histogram>> byTrial = new TreeMap<>();
        for (LatencyBlock block : blocks) {
            byTrial.computeIfAbsent(block.trial(), number -> new ArrayList<>()).add(block.latencies());
            for (HistogramIterationValue value : block.latencies().recordedValues()) {
                all.add(value.getValueIteratedTo());
            }
        }
        values = all.stream().mapToDouble(Long::doubleValue).toArray();
        SortedMap<Long, Integer> places = new TreeMap<>();
        all.forEach(value -> places.put(value, places.size()));
        byTrial.values().forEach(histograms -> trials.add(counts(histograms, places)));
    }

    private static long[][] counts(List<Histogram> histograms, SortedMap<Long, Integer> places) {
        long[][] counts = new long[histograms.size()][places.size()];
        for (int i = 0; i < counts.length; i++) {
            for (HistogramIterationValue value : histograms.get(i).recordedValues()) {
                counts[i][places.get(value.getValueIteratedTo())] = value.getCountAtValueIteratedTo();
            }
        }
        return counts;
    }

    /** Returns true if there are no latencies. */
    boolean isEmpty() {
        return values.length == 0;
    }

    /** Widens the interval of a statistic to that of the bootstrap: of its mean over trials, scaled to the measured value. */
    ComparedSide widen(ComparedSide side, double percentile, double confidence) {
        double asItWas = 0;
        for (long[][] trial : trials) {
            asItWas += figure(summed(trial, null), percentile) / trials.size();
        }
        SplittableRandom random = new SplittableRandom(SEED);
        double[] draws = new double[DRAWS];
        for (int draw = 0; draw < DRAWS; draw++) {
            double sum = 0;
            for (int i = 0; i < trials.size(); i++) {
                sum += figure(summed(trials.get(random.nextInt(trials.size())), random), percentile) / trials.size();
            }
            draws[draw] = asItWas > 0 ? side.value() * (sum / asItWas) : side.value();
        }
        Samples all = Samples.of(draws);
        return side.including(all.quantile((1 - confidence) / 2), all.quantile((1 + confidence) / 2));
    }

    /** Adds up the counts of blocks: each once, or a random sample of the same size. */
    private long[] summed(long[][] parts, SplittableRandom random) {
        long[] sum = new long[values.length];
        for (int i = 0; i < parts.length; i++) {
            long[] part = parts[random == null ? i : random.nextInt(parts.length)];
            for (int place = 0; place < sum.length; place++) {
                sum[place] += part[place];
            }
        }
        return sum;
    }

    private double figure(long[] counts, double percentile) {
        long all = 0;
        double weighted = 0;
        for (int i = 0; i < counts.length; i++) {
            all += counts[i];
            weighted += counts[i] * values[i];
        }
        if (all == 0) {
            return 0;
        }
        if (Double.isNaN(percentile)) {
            return weighted / all;
        }
        long rank = Math.max(1, (long) Math.ceil(percentile / 100 * all));
        long seen = 0;
        for (int i = 0; i < counts.length; i++) {
            seen += counts[i];
            if (seen >= rank) {
                return values[i];
            }
        }
        return values[values.length - 1];
    }

    /** Returns the percentile for a figure's name; NaN for the mean. */
    static double percentile(String figure) {
        return figure.equals(MEAN) ? Double.NaN : figure.equals("max") ? 100 : Measures.percentileOf(figure);
    }
}
