package dev.drydock.report.print;

import dev.drydock.report.figure.Scale;
import dev.drydock.report.figure.Ticks;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.apache.commons.math3.util.FastMath;

/**
 * A scale as XChart gets it. XChart spaces ticks evenly, so values are transformed such that the ticks are the whole
 * numbers. Labels come from the inverse, and so stay true where XChart leaves ticks out.
 */
final class Ruler {
    /** Ratios between the ticks of a logarithmic axis that has too few powers of ten. */
    private static final double[] FACTORS = {FastMath.pow(2, 0.25), Math.sqrt(2), 2, 4};

    private static final int MOST_STEPS = 6;

    /** Spacing 1, 2, 5 and 10 evenly moves no point by more than a thirtieth of a decade, and its tick moves with it. */
    private static final double[] ROUND = {0, FastMath.log10(2), FastMath.log10(5), 1};

    private static final double[] THIRDS = {0, 1, 2, 3};

    /** The place of what cannot be shown, such as 0 on a logarithmic axis. */
    private static final double FAR = 1_000;

    private final Scale scale;
    private final DoubleUnaryOperator toTicks;
    private final DoubleUnaryOperator fromTicks;

    /** The tick of a 0 that is set apart from a logarithmic axis; otherwise not a number. */
    private final double zero;

    Ruler(Scale scale, double length, boolean across) {
        this.scale = scale;
        double low = scale.low();
        double high = scale.high();
        if (!scale.rows().isEmpty()) {
            // No row is at 0. XChart never leaves out that tick, and would loop forever if it rejected its label.
            toTicks = row -> -1 - row;
            fromTicks = toTicks;
        } else if (scale.kind() == Scale.Kind.LINEAR || (scale.kind() == Scale.Kind.PERCENTILE && high >= 100)) {
            List<Double> ticks = Ticks.of(scale, length, across);
            boolean even = scale.swept().isEmpty() || isEven(ticks);
            double first = even ? ticks.getFirst() : 0;
            double step = even ? ticks.get(1) - first : Ticks.step(high - low);
            toTicks = value -> (value - first) / step;
            fromTicks = tick -> Math.abs(first / step + tick) < 1e-6 ? 0 : first + tick * step;
        } else if (scale.kind() == Scale.Kind.PERCENTILE) {
            double ratio = (100 - low) / (100 - high);
            double factor = ratio >= 30 ? 10 : factor(ratio);
            double first = factor == 10
                    ? 100
                    : Ticks.round((100 - low) / 3, 100 - low, 1, 2, 5).getLast();
            toTicks = value -> -FastMath.log(factor, Math.max(1e-12, 100 - value) / first);
            fromTicks = tick -> 100 - rounded(first * FastMath.pow(factor, -tick));
        } else if (scale.swept().isEmpty()
                && high >= 5 * low
                && Ticks.round(low, high, 1).size() < 3) {
            toTicks = value -> perDecade(FastMath.log10(Math.max(Double.MIN_VALUE, value)), ROUND, THIRDS);
            fromTicks = tick -> tick % 1 == 0 ? rounded(FastMath.pow(10, perDecade(tick, THIRDS, ROUND))) : Double.NaN;
        } else {
            double factor = Ticks.round(low, high, 1).size() >= 3 ? 10 : factor(high / low);
            double first = factor == 10
                    ? 1
                    : factor < 2 ? low : Ticks.round(low, 3 * low, 1, 2, 5).getFirst();
            toTicks = value -> FastMath.log(factor, Math.max(Double.MIN_VALUE, value) / first);
            fromTicks = tick ->
                    factor < 2 ? rounded(first * FastMath.pow(factor, tick)) : first * FastMath.pow(factor, tick);
        }
        // An even number, so that it keeps its label if XChart leaves out every other one.
        zero = scale.kind() == Scale.Kind.LOG_AFTER_ZERO
                ? 2 * Math.floor((toTicks.applyAsDouble(low) - 0.5) / 2)
                : Double.NaN;
    }

    /** Interpolates between two ways to divide each decade. */
    private static double perDecade(double place, double[] from, double[] to) {
        double decades = Math.floor(place / from[3]);
        double rest = place - decades * from[3];
        int i = rest < from[1] ? 0 : rest < from[2] ? 1 : 2;
        return decades * to[3] + to[i] + (rest - from[i]) / (from[i + 1] - from[i]) * (to[i + 1] - to[i]);
    }

    private static boolean isEven(List<Double> ticks) {
        double step = ticks.get(1) - ticks.get(0);
        return IntStream.range(0, ticks.size())
                .allMatch(i -> Math.abs(ticks.get(i) - ticks.get(0) - i * step) < 1e-6 * step);
    }

    private static double factor(double ratio) {
        return ratio < 2
                ? FastMath.pow(ratio, 0.25)
                : DoubleStream.of(FACTORS)
                        .filter(factor -> FastMath.log(factor, ratio) <= MOST_STEPS)
                        .findFirst()
                        .orElse(10);
    }

    private static double rounded(double value) {
        return Double.isFinite(value)
                ? new BigDecimal(value).round(new MathContext(3)).doubleValue()
                : value;
    }

    double low() {
        return Double.isNaN(zero) ? toTicks.applyAsDouble(scale.low()) : zero;
    }

    double high() {
        return toTicks.applyAsDouble(scale.high());
    }

    /** Returns the place of a value in its stored unit. */
    double of(double value) {
        return value == 0 && !Double.isNaN(zero)
                ? zero
                : Math.clamp(toTicks.applyAsDouble(value / scale.divisor()), low() - FAR, high() + FAR);
    }

    /** Returns true if a value in its stored unit lies between the ends. */
    boolean has(double value) {
        return of(value) >= low() - 1e-6 && of(value) <= high() + 1e-6;
    }

    /** Returns the label of a tick; blank for one between the rows, or between a 0 that is set apart and the rest. */
    String label(double tick) {
        double value = fromTicks.applyAsDouble(tick);
        if (!scale.rows().isEmpty()) {
            return value == Math.rint(value) && has(value) ? scale.rows().get((int) value) : "";
        }
        if (!Double.isNaN(zero) && value < scale.low() * (1 - 1e-6)) {
            return tick == zero ? "0" : "";
        }
        return Double.isNaN(value) ? "" : Ticks.label(value);
    }
}
