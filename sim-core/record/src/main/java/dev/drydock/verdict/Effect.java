package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import java.util.Comparator;
import java.util.List;

/**
 * What the trials show about the effect of a swept key on a measure.
 *
 * @param trials the total number that should decide; 0 unless it is undecided
 */
public record Effect(Kind kind, long trials) {
    /** The possible results. Where the other keys lead to several, the last one counts. */
    public enum Kind {
        /** The values are identical. */
        NONE,
        /** No difference is significant, and all are within the {@link Margin}. */
        WITHIN_MARGIN,
        UNDECIDED,
        /** Significant, or there is no way to test it. */
        CHANGES
    }

    /**
     * Returns the effect of a key.
     *
     * @param groups the sets of variants that differ in this key alone; at least one
     */
    public static Effect of(List<List<VariantRecord>> groups, Measure measure) {
        return groups.stream()
                .map(group -> inGroup(group, measure, groups.size()))
                .max(Comparator.comparing(Effect::kind).thenComparingLong(Effect::trials))
                .orElseThrow();
    }

    /** Tests the lowest against each of the others, corrected for all the pairs that they were picked from. */
    private static Effect inGroup(List<VariantRecord> group, Measure measure, int groups) {
        List<VariantRecord> all = group.stream()
                .filter(variant -> Variants.summary(variant, measure.name()).isPresent())
                .sorted(Comparator.comparingDouble(
                        variant -> summary(variant, measure).mean().value()))
                .toList();
        if (all.size() < group.size()) {
            return new Effect(all.isEmpty() ? Kind.NONE : Kind.CHANGES, 0);
        }
        VariantRecord least = all.getFirst();
        MeasureSummary lowest = summary(least, measure);
        if (all.stream().allMatch(variant -> summary(variant, measure).samples().equals(lowest.samples()))) {
            return new Effect(Kind.NONE, 0);
        }
        boolean testable = all.stream()
                .allMatch(variant -> Pairs.exist(least, lowest, variant, summary(variant, measure))
                        && Overload.affects(measure, variant) == Overload.affects(measure, least));
        if (!testable) {
            return new Effect(Kind.CHANGES, 0);
        }
        double pairs = groups * (all.size() * (all.size() - 1.0) / 2);
        List<Contrast> contrasts = all.stream()
                .skip(1)
                .map(higher -> new Contrast(measure, least, higher))
                .toList();
        if (contrasts.stream().anyMatch(contrast -> contrast.differs(pairs))) {
            return new Effect(Kind.CHANGES, 0);
        }
        if (all.stream().map(variant -> summary(variant, measure)).allMatch(each -> each.min() == each.max())
                && contrasts.stream().anyMatch(contrast -> !contrast.isWithinMargin())
                && all.stream()
                        .filter(higher -> summary(higher, measure).min() > lowest.max())
                        .anyMatch(higher -> differOtherwise(least, higher, pairs))) {
            return new Effect(Kind.CHANGES, 0);
        }
        long trials = contrasts.stream()
                .filter(contrast -> !contrast.isWithinMargin())
                .mapToLong(contrast -> contrast.trialsToDecide(pairs))
                .max()
                .orElse(0);
        return new Effect(trials > 0 ? Kind.UNDECIDED : Kind.WITHIN_MARGIN, trials);
    }

    /** A few trials that all go from 0 to 1 prove little by themselves, but they are no accident if another measure differs too. */
    private static boolean differOtherwise(VariantRecord one, VariantRecord other, double pairs) {
        return one.summary().stream()
                .filter(ours -> Variants.summary(other, ours.measure().name())
                        .filter(theirs -> Pairs.exist(one, ours, other, theirs))
                        .isPresent())
                .anyMatch(ours -> new Contrast(ours.measure(), one, other)
                        .differs(pairs * one.summary().size()));
    }

    private static MeasureSummary summary(VariantRecord variant, Measure measure) {
        return Variants.summary(variant, measure.name()).orElseThrow();
    }
}
