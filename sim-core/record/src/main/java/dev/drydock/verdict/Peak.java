package dev.drydock.verdict;

import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * The highest throughput of a group along a rising load, and whether more load would raise it.
 *
 * @param curve the variants, by rising load
 * @param variant that with the lightest load whose throughput is {@link #NEAR} the highest
 */
public record Peak(List<VariantRecord> curve, VariantRecord variant, Shape shape) {
    /** On a plateau, chance decides which point is highest, and more load only adds latency. So this share less counts too. */
    public static final double NEAR = 0.02;

    /** Loads that differ by a smaller factor do not show whether the throughput follows them. */
    private static final double CLEAR_STEP = 1.2;

    /** What the throughput did at the heaviest loads. */
    public enum Shape {
        /** It no longer followed the load. Only then is the peak a capacity. */
        LEVEL,
        /** It was clearly lower after the peak. The capacity may lie between two loads. */
        FELL,
        /** An open loop was overloaded, where retries can waste a part of the capacity. */
        OVERLOADED,
        /** It has not been shown to level off. */
        OPEN
    }

    /** Returns the peak of variants that have a throughput, and are ordered by their load. */
    public static Peak of(List<VariantRecord> curve, ToDoubleFunction<VariantRecord> load) {
        MeasureSummary highest = curve.stream()
                .map(Peak::throughput)
                .max(Comparator.comparingDouble(each -> each.mean().value()))
                .orElseThrow();
        VariantRecord peak = curve.stream()
                .filter(each -> rate(each) >= (1 - NEAR) * highest.mean().value())
                .findFirst()
                .orElseThrow();
        VariantRecord last = curve.getLast();
        if (rate(last) < (1 - Margin.SHARE) * rate(peak)
                && throughput(last).max() < throughput(peak).min()) {
            return new Peak(curve, peak, Shape.FELL);
        }
        boolean level = curve.reversed().stream()
                .filter(each -> CLEAR_STEP * load.applyAsDouble(each) <= load.applyAsDouble(last))
                .limit(1)
                .filter(before -> Overload.of(before) == Overload.of(last))
                .anyMatch(before -> isLevel(before, last, load.applyAsDouble(last) / load.applyAsDouble(before)));
        return new Peak(curve, peak, level ? Shape.LEVEL : Overload.of(last) ? Shape.OVERLOADED : Shape.OPEN);
    }

    /** The means must be within the margin, and no two trials may show even half of the growth of the load. */
    private static boolean isLevel(VariantRecord before, VariantRecord after, double factor) {
        return rate(after) <= (1 + Margin.SHARE) * rate(before)
                && throughput(after).max()
                        <= (1 + factor) / 2 * throughput(before).min();
    }

    /** Returns the highest of some peaks, followed by those that the trials do not tell from it. */
    public static List<Peak> highest(List<Peak> peaks) {
        List<Peak> sorted = peaks.stream()
                .sorted(Comparator.comparingDouble(each -> -rate(each.variant)))
                .toList();
        return sorted.stream()
                .filter(each -> !sorted.getFirst().differs(each, peaks.size() - 1))
                .toList();
    }

    /** Returns true if a lower peak differs by no more than the choice of its point can explain. */
    public boolean isNear(Peak lower) {
        return rate(lower.variant) >= (1 - NEAR) * rate(variant);
    }

    private boolean differs(Peak other, int tests) {
        boolean testable = throughput().samples().size() > 1
                && other.throughput().samples().size() > 1;
        return !isNear(other)
                && (!testable || new Contrast(throughput().measure(), variant, other.variant).differs(tests));
    }

    /** Returns the variant that shows what limits the curve. */
    public VariantRecord limited() {
        return Bottleneck.top(curve);
    }

    public MeasureSummary throughput() {
        return throughput(variant);
    }

    private static MeasureSummary throughput(VariantRecord variant) {
        return Variants.summary(variant, Measures.THROUGHPUT).orElseThrow();
    }

    private static double rate(VariantRecord variant) {
        return throughput(variant).mean().value();
    }
}
