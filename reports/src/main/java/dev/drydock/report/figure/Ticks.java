package dev.drydock.report.figure;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/** Chooses the labelled ticks of an axis: the finest set whose labels have room. */
public final class Ticks {
    private static final int STEPS = 7;

    private Ticks() {}

    /**
     * Returns the ticks, in the unit that the axis shows.
     *
     * @param across true if the labels are side by side
     */
    public static List<Double> of(Scale scale, double length, boolean across) {
        if (!scale.rows().isEmpty()) {
            int count = scale.rows().size();
            int step = (int) Math.ceil(Picture.NORMAL * count / length);
            return IntStream.range(0, count)
                    .filter(row -> row % step == 0)
                    .mapToObj(row -> (double) row)
                    .toList();
        }
        for (List<Double> candidate : candidates(scale)) {
            List<Double> ticks = new ArrayList<>(scale.kind() == Scale.Kind.LOG_AFTER_ZERO ? List.of(0.0) : List.of());
            candidate.stream()
                    .filter(tick -> !ticks.contains(tick) && scale.has(tick * scale.divisor()))
                    .forEach(ticks::add);
            if (ticks.size() > 1 && haveRoom(scale, ticks, length, across)) {
                return ticks;
            }
        }
        return List.of(scale.low(), scale.high());
    }

    private static List<List<Double>> candidates(Scale scale) {
        double low = scale.low();
        double high = scale.high();
        List<List<Double>> all = new ArrayList<>();
        all.add(scale.swept());
        if (scale.kind() == Scale.Kind.PERCENTILE) {
            List<Double> nines = IntStream.range(0, 10)
                    .mapToObj(power -> 100 - FastMath.pow(10, 2 - power))
                    .toList();
            List<Double> withMedian = new ArrayList<>(nines);
            withMedian.add(1, 50.0);
            all.addAll(List.of(withMedian, withMedian.subList(1, withMedian.size()), nines, every(2, nines)));
        } else if (scale.kind() != Scale.Kind.LINEAR && high >= 5 * low) {
            all.removeIf(swept -> !swept.stream().allMatch(Ticks::isRound));
            all.addAll(List.of(round(low, high, 1, 2, 5), round(low, high, 1, 3)));
            IntStream.rangeClosed(1, 4).forEach(decades -> all.add(every(decades, round(low, high, 1))));
        }
        boolean whole = !scale.swept().isEmpty() && scale.swept().stream().allMatch(value -> value == Math.rint(value));
        for (double step : round(Math.max(whole ? 1 : 0, (high - low) / (STEPS + 2)), high - low, 1, 2, 5)) {
            List<Double> even = new ArrayList<>();
            for (long i = (long) Math.ceil(low / step - Scale.ROUNDING); i <= high / step + Scale.ROUNDING; i++) {
                even.add(i * step);
            }
            all.add(even);
        }
        return all;
    }

    /** Returns true for one significant digit, or a power of two. */
    private static boolean isRound(double tick) {
        return label(tick).matches("[0.]*\\d[0,]*") || (tick == Math.rint(tick) && Long.bitCount((long) tick) == 1);
    }

    private static List<Double> every(int step, List<Double> ticks) {
        return IntStream.range(0, ticks.size())
                .filter(i -> i % step == 0)
                .mapToObj(ticks::get)
                .toList();
    }

    private static boolean haveRoom(Scale scale, List<Double> ticks, double length, boolean across) {
        List<String> labels = labels(scale, ticks);
        for (int i = 1; i < ticks.size(); i++) {
            double needed = across
                    ? Lettering.width(labels.get(i - 1) + labels.get(i), Picture.NORMAL) / 2 + 8
                    : Lettering.LINE + 3;
            if (length * (scale.ofTick(ticks.get(i)) - scale.ofTick(ticks.get(i - 1))) < needed) {
                return false;
            }
        }
        return true;
    }

    /** Returns the ticks without labels that show a logarithmic axis as such; none if there are too many decades. */
    static List<Double> minor(Scale scale) {
        return scale.kind() == Scale.Kind.LOG && scale.swept().isEmpty() && scale.high() <= 1e5 * scale.low()
                ? round(scale.low(), scale.high(), 1, 2, 3, 4, 5, 6, 7, 8, 9)
                : List.of();
    }

    /** Returns a round number that divides a span into a few steps. */
    public static double step(double span) {
        return round(span / STEPS, span, 1, 2, 5).getFirst();
    }

    /** Returns the numbers in a range that are one of these digits times a power of ten. */
    public static List<Double> round(double low, double high, int... digits) {
        List<Double> round = new ArrayList<>();
        for (int power = (int) Math.floor(FastMath.log10(low)); power <= FastMath.log10(high) + 1; power++) {
            for (int digit : digits) {
                double value = digit * FastMath.pow(10, power);
                if (value >= low * (1 - Scale.ROUNDING) && value <= high * (1 + Scale.ROUNDING)) {
                    round.add(value);
                }
            }
        }
        return round;
    }

    /** Returns the labels of ticks; those of round numbers on a linear axis have equally many decimals. */
    static List<String> labels(Scale scale, List<Double> ticks) {
        List<String> labels = ticks.stream().map(Ticks::label).toList();
        int decimals = labels.stream().map(Ticks::decimals).reduce(0, Math::max);
        return scale.kind() != Scale.Kind.LINEAR || !scale.swept().isEmpty() || decimals == 0
                ? labels
                : labels.stream()
                        .map(label -> label + (label.contains(".") ? "" : ".") + "0".repeat(decimals - decimals(label)))
                        .toList();
    }

    private static int decimals(String label) {
        return label.contains(".") ? label.length() - label.indexOf('.') - 1 : 0;
    }

    /** Formats a tick with eight digits at most. */
    public static String label(double tick) {
        if (tick >= 0 && tick < 1_000 && tick == Math.rint(tick)) {
            return Long.toString((long) tick);
        }
        int decimals = Math.clamp(7 - (long) Math.floor(FastMath.log10(Math.abs(tick))), 0, 15);
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", tick).replace('-', '−');
        return decimals == 0 ? text : text.replaceAll("\\.?0+$", "");
    }
}
