package dev.drydock.verdict;

import dev.drydock.record.Comparing;
import dev.drydock.record.Estimate;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.ModelLimit;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Awards the stars in a table of all variants. The same variants can win as in a {@link Ranking}, but a table shows many
 * measures at once, so it asks for more evidence: a noticeable lead, and an interval that is better than every other, even those
 * of variants with a {@link Drawback}.
 */
public final class Stars {
    private Stars() {}

    /**
     * Returns the position of the variant that has the best value of a measure. Empty if there is no clear winner, if a
     * variant lacks the measure in some trial or has only one trial, or unless the variants {@linkplain
     * Variants#areRivals are rivals}. Beside an example protocol there is none either: the real one might do better or worse.
     */
    public static OptionalInt best(RunRecord run, Measure measure) {
        Comparing terms = run.comparing();
        List<VariantRecord> rivals = run.variants().stream()
                .filter(variant -> terms == null || !Ranking.isReference(terms, variant))
                .toList();
        if (rivals.size() < 2
                || !Variants.areRivals(run)
                || run.limits().stream().anyMatch(ModelLimit::concernsExample)
                || !rivals.stream().allMatch(variant -> hasInterval(variant, measure))) {
            return OptionalInt.empty();
        }
        List<MeasureSummary> values = rivals.stream()
                .map(variant -> Variants.summary(variant, measure.name()).orElseThrow())
                .toList();
        List<Drawback> drawbacks = Drawback.of(measure, rivals, rivals);
        return IntStream.range(0, rivals.size())
                .filter(one -> drawbacks.get(one) == Drawback.NONE
                        && IntStream.range(0, rivals.size())
                                .allMatch(other -> other == one || beats(values.get(one), values.get(other))))
                .mapToObj(rivals::get)
                // Intervals alone would let a count win that happens to be the same in a few trials.

                .filter(best -> rivals.stream()
                        .allMatch(other -> other.equals(best) || new Contrast(measure, best, other).differs(1)))
                .filter(best -> standsApart(run, best, measure))
                // A table must not have a star that the ranking above it withholds.
                .filter(best ->
                        !MeasureOrder.of(run, MeasureOrder.Reason.COMPARED).contains(measure)
                                || Ranking.winners(run).anyMatch(best::equals))
                .mapToInt(run.variants()::indexOf)
                .findFirst();
    }

    private static boolean hasInterval(VariantRecord variant, Measure measure) {
        return Variants.summary(variant, measure.name())
                .filter(summary -> summary.mean().samples() >= Math.max(2, variant.trialsDone()))
                .isPresent();
    }

    private static boolean beats(MeasureSummary one, MeasureSummary other) {
        Estimate ours = one.mean();
        Estimate theirs = other.mean();
        return !one.hasLowerBounds()
                && Margin.isNoticeable(one, other)
                && switch (one.measure().better()) {
                    case LOWER -> ours.high() < theirs.low();
                    case HIGHER -> ours.low() > theirs.high();
                    case NEITHER -> false;
                };
    }

    /** A reference may be better than the best, but a star beside a reference with the same value would mislead. */
    private static boolean standsApart(RunRecord run, VariantRecord best, Measure measure) {
        Estimate ours = Variants.summary(best, measure.name()).orElseThrow().mean();
        return run.variants().stream()
                .filter(variant -> !variant.equals(best))
                .flatMap(variant -> Variants.summary(variant, measure.name()).stream())
                .map(MeasureSummary::mean)
                .allMatch(theirs -> ours.high() < theirs.low() || ours.low() > theirs.high());
    }
}
