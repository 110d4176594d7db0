package dev.drydock.report.svg;

import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.report.wording.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.commons.math3.util.FastMath;

/**
 * An axis of a chart. Its ends and ticks are in the unit that it shows.
 *
 * @param title with the unit
 * @param divisor size of that unit
 * @param zeroApart true if a logarithmic axis has a place for 0 before its lower end
 */
public record Scale(
        String title, double divisor, double low, double high, boolean log, boolean zeroApart, List<Double> ticks) {
    /** Share of an axis that lies between a 0 that is set apart and the lower end. */
    static final double APART = 0.12;

    /** Measured values get a logarithmic axis if the highest is this many times the lowest. */
    private static final double WIDE = 30;

    /** Swept values in uneven steps need this ratio for it; ten times as much if there is a 0. */
    private static final double WIDE_SWEEP = 8;

    private static final int STEPS = 6;
    private static final double SHORTEST_AXIS = 500;
    private static final double ROUNDING = 1e-9;

    /**
     * Returns an axis for measured values, which starts at 0 unless it is logarithmic. It includes their intervals, as far
     * as these do not dwarf the values.
     */
    public static Scale measured(String name, Measure.Unit unit, List<Estimate> values) {
        double least = values.stream().map(Estimate::value).reduce(Double.MAX_VALUE, Math::min);
        double most = values.stream().map(Estimate::value).reduce(0.0, Math::max);
        double top = Math.min(2 * most, values.stream().map(Estimate::high).reduce(most, Math::max));
        boolean log = least > 0 && most >= WIDE * least;
        Quantities.Scale shown = Quantities.scale(log ? Math.sqrt(least * most) : most == 0 ? one(unit) : most, unit);
        double divisor = shown.divisor();
        String title = titled(name, shown, log);
        if (log) {
            double bottom =
                    Math.max(least / 2, values.stream().map(Estimate::low).reduce(least, Math::min));
            List<Double> round = round(bottom / divisor / 2.5, 2.5 * top / divisor, 1, 2, 5);
            double low = round.stream().filter(each -> each <= bottom / divisor).reduce(round.getFirst(), Math::max);
            double high = round.stream().filter(each -> each >= top / divisor).reduce(round.getLast(), Math::min);
            return new Scale(title, divisor, low, high, true, false, logTicks(low, high));
        }
        double end = (most == 0 ? one(unit) : Math.min(top, unit.most())) / divisor;
        double high = Math.ceil(end / step(end) - ROUNDING) * step(end);
        return new Scale(title, divisor, 0, high, false, false, evenTicks(0, high, step(end)));
    }

    /** Returns the end of an axis on which all values are 0. */
    private static double one(Measure.Unit unit) {
        return unit == Measure.Unit.NANOSECONDS ? 1e9 : 1;
    }

    /**
     * Returns an axis from the first to the last of some swept values; logarithmic if they are spread more evenly on that.
     *
     * @param values at least two, ascending
     */
    public static Scale swept(String name, Quantities.Scale unit, List<Double> values) {
        List<Double> shown =
                values.stream().map(value -> value / unit.divisor()).toList();
        boolean zero = shown.getFirst() == 0;
        boolean log = growsByFactors(zero ? shown.subList(1, shown.size()) : shown, zero);
        double low = shown.get(log && zero ? 1 : 0);
        double high = shown.getLast();
        Scale exact = new Scale(titled(name, unit, log), unit.divisor(), low, high, log, log && zero, shown);
        if (exact.hasRoomForTicks()) {
            return exact;
        }
        List<Double> ticks = new ArrayList<>(exact.zeroApart ? List.of(0.0) : List.of());
        ticks.addAll(log && high >= 10 * low ? logTicks(low, high) : evenTicks(low, high, step(high - low)));
        return new Scale(exact.title, exact.divisor, low, high, log, exact.zeroApart, ticks);
    }

    private static boolean growsByFactors(List<Double> values, boolean afterZero) {
        if (values.size() < 3 || values.getFirst() <= 0) {
            return false;
        }
        double ratio = values.getLast() / values.getFirst();
        double widestGap = 0;
        double largestFactor = 1;
        double smallestFactor = ratio;
        for (int i = 1; i < values.size(); i++) {
            widestGap = Math.max(widestGap, values.get(i) - values.get(i - 1));
            largestFactor = Math.max(largestFactor, values.get(i) / values.get(i - 1));
            smallestFactor = Math.min(smallestFactor, values.get(i) / values.get(i - 1));
        }
        boolean evener =
                FastMath.log(largestFactor) / FastMath.log(ratio) < widestGap / (values.getLast() - values.getFirst());
        boolean oneFactor = largestFactor < 1.000_001 * smallestFactor;
        return evener && (afterZero ? ratio >= 10 * WIDE_SWEEP : oneFactor || ratio >= WIDE_SWEEP);
    }

    private boolean hasRoomForTicks() {
        for (int i = 1; i < ticks.size(); i++) {
            double needed = Svg.width(label(ticks.get(i - 1)) + label(ticks.get(i)), Svg.NORMAL) / 2 + 12;
            if (SHORTEST_AXIS * (ofTick(ticks.get(i)) - ofTick(ticks.get(i - 1))) < needed) {
                return false;
            }
        }
        return true;
    }

    /** Returns a name with its unit in brackets. */
    static String titled(String name, Quantities.Scale unit, boolean log) {
        String suffix = unit.suffix().equals("/s") ? "1/s" : unit.suffix().strip();
        String notes = suffix + (log ? (suffix.isEmpty() ? "" : ", ") + "log scale" : "");
        return notes.isEmpty() ? name : name + " (" + notes + ")";
    }

    private static double step(double span) {
        return round(span / STEPS, span, 1, 2, 5).getFirst();
    }

    private static List<Double> evenTicks(double low, double high, double step) {
        List<Double> ticks = new ArrayList<>();
        for (long i = (long) Math.ceil(low / step - ROUNDING); i <= high / step + ROUNDING; i++) {
            ticks.add(i * step);
        }
        return ticks;
    }

    private static List<Double> logTicks(double low, double high) {
        return high > 1_000 * low ? round(low, high, 1) : round(low, high, 1, 2, 5);
    }

    /** Returns the numbers in a range that are one of these digits times a power of ten. */
    private static List<Double> round(double low, double high, int... digits) {
        List<Double> round = new ArrayList<>();
        for (int power = (int) Math.floor(FastMath.log10(low)); power <= FastMath.log10(high) + 1; power++) {
            for (int digit : digits) {
                double value = digit * FastMath.pow(10, power);
                if (value >= low * (1 - ROUNDING) && value <= high * (1 + ROUNDING)) {
                    round.add(value);
                }
            }
        }
        return round;
    }

    /** Returns the place of a value in its stored unit, from 0 to 1; a value beyond an end is placed there. */
    double of(double value) {
        return ofTick(value / divisor);
    }

    /** Returns true if an interval does not fit. A linear axis of a measure starts at 0, below which there is nothing. */
    boolean cuts(Estimate estimate) {
        return estimate.low() < estimate.high()
                && (estimate.high() / divisor > high * (1 + ROUNDING)
                        || (log && estimate.low() / divisor < low * (1 - ROUNDING)));
    }

    double ofTick(double shown) {
        if (!log) {
            return Math.max(0, Math.min(1, (shown - low) / (high - low)));
        }
        double place = shown <= low ? 0 : Math.min(1, FastMath.log(shown / low) / FastMath.log(high / low));
        return zeroApart && shown > 0 ? APART + (1 - APART) * place : place;
    }

    /** Formats a tick with six digits at most. */
    static String label(double tick) {
        int decimals = tick == 0 ? 0 : Math.clamp(5 - (long) Math.floor(FastMath.log10(Math.abs(tick))), 0, 15);
        String text = String.format(Locale.ROOT, "%,." + decimals + "f", tick).replace('-', '−');
        return decimals == 0 ? text : text.replaceAll("\\.?0+$", "");
    }
}
