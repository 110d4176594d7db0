package dev.drydock.scenario.data;

import dev.drydock.scenario.form.Quantity;
import dev.drydock.stats.Digits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.math3.util.FastMath;

/**
 * Turns a histogram into times with counts. Within their buckets the times are spread evenly, or, if the file gives
 * their sum, leaning to one end by as much as that sum requires. If all are in a first bucket that is far too large, they
 * are spread evenly from 0 to twice their mean.
 */
final class Buckets {
    /** More buckets are refused. */
    static final int MOST = 100_000;

    private static final int STEPS = 32;
    private static final double LONGEST = 0x1p61;
    /** How far a rounded sum may lie outside what the buckets allow. */
    private static final double TOLERANCE = 0.02;
    /** Buckets are coarse if their mean width is this share of the mean time. */
    private static final double COARSE = 0.4;

    private record Bucket(double low, double high, double count) {}

    private final DataFile file;
    private final long unit;
    private final List<Bucket> closed = new ArrayList<>();
    /** Buckets without an upper bound; their high is their low. */
    private final List<Bucket> open = new ArrayList<>();

    /**
     * @param unit of bounds and sums, in nanoseconds
     */
    Buckets(DataFile file, long unit) {
        this.file = file;
        this.unit = unit;
    }

    /** Adds times above one bound and up to another, which may be infinite. */
    void add(double low, double high, double count) {
        if (count > 0) {
            boolean bounded = high < Double.POSITIVE_INFINITY;
            (bounded ? closed : open).add(new Bucket(low * unit, (bounded ? high : low) * unit, count));
        }
    }

    /** Returns the times, given their mean if the file has it. */
    MeasuredTimes times(Optional<Double> mean) {
        double total = count(closed) + count(open);
        if (total == 0) {
            throw file.refused("must have a count above 0: all counts are 0");
        }
        double least = sumOfLows(closed) + sumOfLows(open);
        double room = 0;
        for (Bucket bucket : closed) {
            room += (bucket.high() - bucket.low()) * bucket.count();
        }
        double extra = mean.orElse(0.0) * unit * total - least;
        boolean fits = mean.isPresent()
                && extra >= -TOLERANCE * least
                && (!open.isEmpty() || extra <= room + TOLERANCE * (least + room));
        double lean = fits && room > 0 ? Math.max(0, Math.min(open.isEmpty() ? 1 : 0.5, extra / room)) : 0.5;
        double beyond = fits && !open.isEmpty() ? Math.max(0, extra - lean * room) / count(open) : 0;
        MeasuredTimes times = spread(total, lean, beyond);
        // A mean at the very end of the buckets leaves the times little room, unless that end is 0.
        if (room > COARSE * (least + room / 2) && lean * room > TOLERANCE * least && lean < 1 - TOLERANCE) {
            noteWidest(total, fits);
            SortedMap<Double, Double> shares = new TreeMap<>();
            for (Bucket bucket : closed) {
                shares.putIfAbsent(bucket.low(), 0.0);
                shares.merge(bucket.high(), bucket.count() / total, Double::sum);
            }
            file.note(new WideBuckets(shares, fits));
        }
        if (!open.isEmpty()) {
            double bound = open.getFirst().low();
            file.note(
                    "takes " + time(bound + beyond) + " for the " + share(count(open), total) + " of times of which "
                            + file.quoted() + " only says that they are above " + time(bound)
                            + (beyond > 0 ? ", which gives the recorded mean" : ", so the tail is too short"),
                    "record larger buckets, or the times themselves");
        }
        if (mean.isPresent() && !fits) {
            file.note(
                    "ignores the mean of " + time(mean.get() * unit) + " in " + file.quoted()
                            + ", which its buckets cannot have",
                    "check that all lines are from the same measurement");
        }
        return times;
    }

    /**
     * Gives each bucket equally likely times, the means of the slices of {@code u^(1/lean - 1)} for u from 0 to 1.
     *
     * @param lean where the mean of each bucket lies, from 0 at its lower bound to 1 at its upper
     * @param beyond by how much the times of open buckets exceed their bound
     */
    private MeasuredTimes spread(double total, double lean, double beyond) {
        double[] places = new double[STEPS];
        boolean fromZero = lean < 0.5 && sumOfLows(closed) == 0;
        for (int i = 0; i < STEPS && lean > 0; i++) {
            places[i] = fromZero
                    ? lean * (2 * i + 1) / STEPS
                    : STEPS
                            * lean
                            * (FastMath.pow((i + 1.0) / STEPS, 1 / lean) - FastMath.pow((double) i / STEPS, 1 / lean));
        }
        // Rates of Prometheus are fractions.
        double scale = total >= 1e6 && total <= 1e13 ? 1 : 1e9 / total;
        SortedMap<Long, Long> counts = new TreeMap<>();
        for (Bucket bucket : closed) {
            for (double place : places) {
                put(counts, bucket.low() + place * (bucket.high() - bucket.low()), bucket.count() * scale);
            }
        }
        open.forEach(bucket -> put(counts, bucket.low() + beyond, bucket.count() * scale * STEPS));
        return new MeasuredTimes(List.copyOf(counts.keySet()), List.copyOf(counts.values()));
    }

    private void put(SortedMap<Long, Long> counts, double nanos, double count) {
        if (!(nanos <= LONGEST)) {
            throw file.refused("has times that are too large to simulate: check their unit");
        }
        counts.merge(Math.round(nanos), Math.max(1, Math.round(count)), Long::sum);
    }

    private void noteWidest(double total, boolean fitted) {
        Bucket widest = closed.stream()
                .max(Comparator.comparingDouble(bucket -> (bucket.high() - bucket.low()) * bucket.count()))
                .orElseThrow();
        double count = count(closed.stream()
                .filter(bucket -> bucket.low() == widest.low() && bucket.high() == widest.high())
                .toList());
        file.note(
                "spreads the times over the wide buckets of " + file.quoted()
                        + (fitted ? ", keeping their mean" : "") + ": " + share(count, total)
                        + " of them may be anywhere from " + time(widest.low()) + " to " + time(widest.high()),
                "for exact percentiles, record finer buckets or the times themselves");
    }

    private static double count(List<Bucket> buckets) {
        return buckets.stream().mapToDouble(Bucket::count).sum();
    }

    private static double sumOfLows(List<Bucket> buckets) {
        return buckets.stream()
                .mapToDouble(bucket -> bucket.low() * bucket.count())
                .sum();
    }

    private static String time(double nanos) {
        return Quantity.DURATION.print(rounded(Math.min(nanos, LONGEST), 4).longValue());
    }

    private static String share(double part, double total) {
        return rounded(100 * part / total, 2).stripTrailingZeros().toPlainString() + "%";
    }

    private static BigDecimal rounded(double value, int digits) {
        return Digits.rounded(BigDecimal.valueOf(value), new MathContext(digits));
    }

    /**
     * Parses a bound, a count or a sum.
     *
     * @throws IllegalArgumentException unless it is a number of at least 0
     */
    static double number(DataFile file, int line, String text) {
        if (text.length() < 60 && text.matches("\\+?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d\\d?)?")) {
            return Double.parseDouble(text);
        }
        throw file.wrong(line, "expected a number of at least 0, found " + Cells.shown(text))
                .because("bounds and counts must be numbers of at least 0");
    }
}
