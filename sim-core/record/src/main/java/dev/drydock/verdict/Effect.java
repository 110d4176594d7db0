package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.PairedDifference;
import java.util.Comparator;
import java.util.List;

/** What the trials show about the effect of a swept key on a measure. */
public enum Effect {
    NONE,
    SMALL_AND_NOT_SIGNIFICANT,
    LARGE_BUT_NOT_SIGNIFICANT,
    /** Significant, or there is no way to test it. */
    CHANGES;

    /** Differences above this fraction may matter, if more trials confirm them. */
    private static final double LARGE = 0.1;

    /** Tests the lowest against each of the others, with Bonferroni's correction for all the pairs that they were picked from. */
    public static Effect of(List<VariantRecord> group, Measure measure, int groups) {
        List<VariantRecord> all = group.stream()
                .filter(variant -> Variants.summary(variant, measure.name()).isPresent())
                .sorted(Comparator.comparingDouble(
                        variant -> summary(variant, measure).mean().value()))
                .toList();
        if (all.size() < group.size()) {
            return all.isEmpty() ? NONE : CHANGES;
        }
        VariantRecord least = all.getFirst();
        MeasureSummary lowest = summary(least, measure);
        if (all.stream().allMatch(variant -> summary(variant, measure).samples().equals(lowest.samples()))) {
            return NONE;
        }
        double pairs = groups * (all.size() * (all.size() - 1.0) / 2);
        if (all.stream().anyMatch(variant -> !isPaired(least, variant, measure))
                || group.stream()
                                .map(variant -> Overload.affects(measure, variant))
                                .distinct()
                                .count()
                        > 1
                || all.stream().skip(1).anyMatch(higher -> differ(least, higher, measure, pairs))) {
            return CHANGES;
        }
        return summary(all.getLast(), measure).mean().value()
                        > (1 + LARGE) * lowest.mean().value()
                ? LARGE_BUT_NOT_SIGNIFICANT
                : SMALL_AND_NOT_SIGNIFICANT;
    }

    private static MeasureSummary summary(VariantRecord variant, Measure measure) {
        return Variants.summary(variant, measure.name()).orElseThrow();
    }

    private static boolean isPaired(VariantRecord one, VariantRecord other, Measure measure) {
        return Pairs.exist(one, summary(one, measure), other, summary(other, measure));
    }

    /**
     * Returns true if one variant is significantly lower than another; both must have several values.
     *
     * @param pairs number of comparisons from which this one was picked
     */
    public static boolean differ(VariantRecord low, VariantRecord high, Measure measure, double pairs) {
        MeasureSummary lower = summary(low, measure);
        MeasureSummary higher = summary(high, measure);
        // Two or three trials leave the test little power, but ranges that are far apart need none.
        if (higher.min() - lower.max() > Math.max(higher.max() - higher.min(), lower.max() - lower.min())) {
            return true;
        } else if (!isPaired(low, high, measure)) {
            return higher.mean().low() > lower.mean().high();
        }
        PairedDifference more = Pairs.difference(higher, lower);
        return more.mean().value() > 0
                && more.tTest() * pairs < 1 - lower.mean().confidence();
    }
}
