package dev.drydock.report.figure;

import dev.drydock.record.Estimate;
import dev.drydock.record.FigureOptions.Axis;
import dev.drydock.record.FigureOptions.End;
import dev.drydock.record.Measure;
import dev.drydock.report.wording.Quantities;
import java.util.List;
import org.apache.commons.math3.util.FastMath;

/**
 * An axis of a chart. Its ends are in the unit that it shows. The factories choose what their {@link Axis} does not set.
 *
 * @param title with the unit
 * @param divisor size of that unit
 * @param swept the values that get a tick each if there is room; empty for round numbers
 * @param rows the names of the values 0, 1 and so on; empty for an axis of numbers
 */
public record Scale(
        String title, double divisor, double low, double high, Kind kind, List<Double> swept, List<String> rows) {
    /** Share of an axis that lies between a 0 that is set apart and the lower end. */
    static final double APART = 0.12;

    static final double ROUNDING = 1e-9;

    /** Means get a logarithmic axis if the highest is this many times the lowest. */
    private static final double WIDE = 30;

    /** The same for the values of a distribution, and for swept values in uneven steps; ten times as much after a 0. */
    private static final double SPREAD = 8;

    /** A linear axis starts at 0 unless that leaves more than this share of it empty. */
    private static final double EMPTY = 0.4;

    /** Values that differ by less than this share count as equal, and are not magnified. */
    private static final double EQUAL = 1e-4;

    /** The place of what an axis cannot show, such as 0 on a logarithmic one. */
    private static final double FAR = 1_000;

    /** How values are spaced. */
    public enum Kind {
        LINEAR,
        LOG,
        /** Logarithmic, with a place for 0 before the lower end. */
        LOG_AFTER_ZERO,
        /** 90 %, 99 % and 99.9 % are equally far apart. */
        PERCENTILE
    }

    /** Returns an axis for means. It includes their intervals, as far as these do not dwarf the values. */
    public static Scale measured(Axis axis, Measure.Unit unit, List<Estimate> values) {
        return measured(axis, unit, values, WIDE);
    }

    /** Returns an axis for the values of a distribution, which is logarithmic sooner than one for means. */
    public static Scale distributed(Axis axis, Measure.Unit unit, List<Estimate> values) {
        // A wait is often 0, which must not keep its tail from a logarithmic axis.
        return measured(
                axis, unit, values.stream().filter(each -> each.value() > 0).toList(), SPREAD);
    }

    private static Scale measured(Axis axis, Measure.Unit unit, List<Estimate> values, double wide) {
        double from = axis.from().map(End::value).orElse(0.0);
        double to = axis.to().map(End::value).orElse(Double.MAX_VALUE);
        List<Estimate> shown = values.stream()
                .filter(each -> each.value() >= from && each.value() <= to)
                .filter(each -> each.value() > 0 || !axis.log().orElse(false))
                .toList();
        double most = shown.stream().map(Estimate::value).reduce(0.0, Math::max);
        double least = shown.stream().map(Estimate::value).reduce(most, Math::min);
        double highest = Math.min(2 * most, shown.stream().map(Estimate::high).reduce(most, Math::max));
        double lowest = Math.max(least / 2, shown.stream().map(Estimate::low).reduce(least, Math::min));
        boolean fromZero = axis.from().isPresent() && from == 0;
        boolean log = axis.log().orElse(!fromZero && least > 0 && most >= wide * least);
        double top = axis.to().isPresent()
                ? to
                : Math.min(highest > from ? highest : from > 0 ? 2 * from : one(unit), Math.max(2 * from, unit.most()));
        double bottom = axis.from().isPresent() ? from : lowest;
        if (log && (bottom == 0 || bottom >= top)) {
            bottom = top / 10;
        } else if (!log && axis.from().isEmpty() && (bottom < EMPTY * top || top - bottom < EQUAL * top)) {
            bottom = 0;
        }
        Quantities.Scale in = Quantities.scale(log ? Math.sqrt(bottom * top) : top, unit);
        double low = bottom / in.divisor();
        double high = top / in.divisor();
        double step = Ticks.step(high - low);
        // A short logarithmic axis ends on ticks, so that it has enough of them.
        int[] digits = high < 12 * low ? new int[] {1, 2, 5} : new int[] {1, 2, 3, 4, 5, 6, 7, 8, 9};
        if (axis.from().isEmpty()) {
            low = log ? Ticks.round(low / 3, low, digits).getLast() : Math.floor(low / step + ROUNDING) * step;
        }
        if (axis.to().isEmpty()) {
            high = log ? Ticks.round(high, 3 * high, digits).getFirst() : Math.ceil(high / step - ROUNDING) * step;
        }
        return new Scale(
                titled(axis, in, log), in.divisor(), low, high, log ? Kind.LOG : Kind.LINEAR, List.of(), List.of());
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
    public static Scale swept(Axis axis, Quantities.Scale unit, List<Double> values) {
        boolean zero = values.getFirst() == 0;
        double from = axis.from().map(End::value).orElse(Double.MAX_VALUE);
        boolean log = axis.log().orElse(from > 0 && growsByFactors(values.subList(zero ? 1 : 0, values.size()), zero));
        double low =
                values.stream().filter(each -> each > 0 || !log).findFirst().orElse(unit.divisor());
        Kind kind = !log ? Kind.LINEAR : zero && axis.from().isEmpty() ? Kind.LOG_AFTER_ZERO : Kind.LOG;
        return between(axis, unit, low, values.getLast(), kind, values);
    }

    /** Returns an axis from 0 to a value, such as the end of a trial. */
    public static Scale upTo(Axis axis, Measure.Unit unit, double most) {
        boolean log = axis.log().orElse(false);
        Quantities.Scale in = Quantities.scale(axis.to().map(End::value).orElse(most), unit);
        return between(axis, in, log ? most / 1_000 : 0, most, log ? Kind.LOG : Kind.LINEAR, List.of());
    }

    /** Returns an axis of percentiles, as shares from 0 to one below 1, on which the tail has room. */
    public static Scale percentiles(Axis axis, double most) {
        Kind kind = axis.log().orElse(true) ? Kind.PERCENTILE : Kind.LINEAR;
        return between(
                axis, Quantities.scale(1, Measure.Unit.SHARE), 0, kind == Kind.LINEAR ? 1 : most, kind, List.of());
    }

    /** Returns a vertical axis with a row for each name, the first at the top. */
    public static Scale rows(List<String> names) {
        return new Scale("", 1, Math.max(1, names.size()) - 0.4, -0.6, Kind.LINEAR, List.of(), names);
    }

    /** Returns an axis that also holds the values of another one of the same quantity. Rows stay as they are. */
    public Scale including(Scale other) {
        if (!rows.isEmpty()) {
            return this;
        }
        // Only a linear axis can hold any value, and the longer one has the better unit.
        Scale base = (kind == other.kind ? other.high * other.divisor > high * divisor : other.kind == Kind.LINEAR)
                ? other
                : this;
        return new Scale(
                base.title,
                base.divisor,
                Math.min(low * divisor, other.low * other.divisor) / base.divisor,
                Math.max(high * divisor, other.high * other.divisor) / base.divisor,
                base.kind,
                base.swept,
                rows);
    }

    /** Where the ends that are set leave no range, the other end gives way. */
    private static Scale between(
            Axis axis, Quantities.Scale unit, double first, double last, Kind kind, List<Double> swept) {
        double low = axis.from().map(End::value).orElse(first);
        double high = axis.to().map(End::value).orElse(last);
        if (low >= high && axis.to().isPresent()) {
            low = high > 0 ? high / 10 : high - (last - first);
        } else if (low >= high) {
            high = kind == Kind.PERCENTILE ? 1 - (1 - low) / 10 : low > 0 ? 10 * low : low + (last - first);
        }
        return new Scale(
                titled(axis, unit, kind == Kind.LOG || kind == Kind.LOG_AFTER_ZERO),
                unit.divisor(),
                low / unit.divisor(),
                high / unit.divisor(),
                kind,
                swept.stream().map(value -> value / unit.divisor()).toList(),
                List.of());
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
        return evener && (afterZero ? ratio >= 10 * SPREAD : oneFactor || ratio >= SPREAD);
    }

    /** Returns the label of an axis with its unit in brackets, unless it ends with that already. */
    static String titled(Axis axis, Quantities.Scale unit, boolean log) {
        String name = axis.label().orElseThrow();
        String suffix =
                unit.suffix().equals("/s") ? "per second" : unit.suffix().strip();
        if (unit.suffix().equals("/s") && name.matches(".*([a-z]s|per second|/s[)\\]]?)")) {
            // Things are counted per second, unless the label says so already.
            name += name.matches(".*[a-z]s") ? " per second" : "";
            suffix = "";
        }
        String notes = suffix + (log ? (suffix.isEmpty() ? "" : ", ") + "log scale" : "");
        boolean there = name.endsWith("(" + suffix + ")") || name.endsWith("[" + suffix + "]");
        return notes.isEmpty() || there ? name : name + " (" + notes + ")";
    }

    /** Returns the place of a value in its stored unit: from 0 to 1 between the ends. */
    double of(double value) {
        return ofTick(value / divisor);
    }

    /** Returns true if a value in its stored unit lies between the ends. */
    boolean has(double value) {
        return Math.abs(of(value) - 0.5) <= 0.5 + 1e-6;
    }

    /** Returns true if an interval does not fit. No measure is below 0, so an axis from there cuts nothing off. */
    boolean cuts(Estimate estimate) {
        return !has(estimate.high()) || !has(Math.max(estimate.low(), Math.min(0, estimate.value())));
    }

    double ofTick(double shown) {
        if (kind == Kind.LOG_AFTER_ZERO && shown == 0) {
            return 0;
        }
        double place = Math.clamp((stretched(shown) - stretched(low)) / (stretched(high) - stretched(low)), -FAR, FAR);
        return kind == Kind.LOG_AFTER_ZERO ? APART + (1 - APART) * place : place;
    }

    private double stretched(double shown) {
        return switch (kind) {
            case LINEAR -> shown;
            case LOG, LOG_AFTER_ZERO -> FastMath.log(Math.max(Double.MIN_VALUE, shown));
            case PERCENTILE -> -FastMath.log(Math.max(1e-12, 100 - shown));
        };
    }
}
