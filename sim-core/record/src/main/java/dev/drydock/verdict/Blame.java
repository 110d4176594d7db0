package dev.drydock.verdict;

import dev.drydock.record.CauseSummary;
import dev.drydock.record.Fate;
import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.stats.Intervals;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/**
 * The largest of some causes in one of several variants.
 *
 * @param part its share of all those causes of the same population in this variant, from 0 to 1
 * @param relief the variant in which it is rarest, if it is clearly rarer there
 */
public record Blame(VariantRecord variant, CauseSummary cause, double part, Optional<Relief> relief)
        implements Finding.Explanation {
    /** Losses explain an answer from this share on, even if it is about something else: they move a p99. */
    private static final double NOTABLE_LOSS = 0.001;

    private static final double NOTABLE_REPETITION = 0.1;

    private static final double ROUNDING = 1e-9;

    /** A cause is clearly rarer if it falls by this share, and by {@link #STANDARD_ERRORS}. */
    private static final double CLEAR_FALL = 0.5;

    /** More than the usual two, because the largest and the smallest of several are compared. */
    private static final double STANDARD_ERRORS = 3;

    /**
     * A variant in which a cause is rarer.
     *
     * @param amount see {@link CauseSummary#amount}
     */
    public record Relief(VariantRecord variant, double amount) {}

    /** Returns the largest cause that explains a measure; for {@code lost}, of errors and unanswered requests alike. */
    public static Optional<Blame> of(Measure measure, List<VariantRecord> variants) {
        return largest(variants, cause -> counted(measure).contains(cause.measure()));
    }

    @Override
    public boolean explains(Measure measure) {
        return counted(measure).contains(cause.measure());
    }

    private static List<String> counted(Measure measure) {
        return measure.plainName().equals(Measures.LOST)
                ? List.of(measure.name(), measure.sibling(Measures.ERRORS), measure.sibling(Measures.UNFINISHED))
                : List.of(measure.name());
    }

    /** Returns the largest cause of what clients lost, or else of other losses, if they are notable. */
    public static Optional<Blame> ofLosses(List<VariantRecord> variants) {
        List<String> ofClients = List.of(Measures.ERRORS, Measures.UNFINISHED, Measures.LOST);
        Predicate<CauseSummary> lost = cause -> cause.fate().isLoss() && cause.share() > 0;
        return largest(variants, lost.and(cause -> ofClients.contains(cause.measure())))
                .filter(blame -> blame.whole() > NOTABLE_LOSS)
                .or(() -> largest(variants, lost).filter(blame -> blame.whole() > NOTABLE_LOSS));
    }

    /** Returns the largest cause of repetitions, if they are notable. */
    public static Optional<Blame> ofRepetitions(List<VariantRecord> variants) {
        return largest(variants, cause -> cause.fate() == Fate.REPEATED)
                .filter(blame -> blame.cause.perTrial() / blame.part > NOTABLE_REPETITION * requests(blame.variant));
    }

    /** Returns the successes of a trial, at the service or of the kind of operation that has the most. */
    private static double requests(VariantRecord variant) {
        return (double) variant.latencies().values().stream()
                        .mapToLong(Histogram::getTotalCount)
                        .max()
                        .orElse(0)
                / variant.trialsDone();
    }

    /** Returns the amount of all the causes of which this is the largest. */
    public double whole() {
        return cause.amount() / part;
    }

    /** Like {@link #part}, but with all that was lost for this cause, whether it failed or was never answered. */
    public double partOfLosses() {
        Predicate<CauseSummary> ofMeasure = each -> each.measure().equals(cause.measure());
        boolean oneMeasure = whole() < sum(variant, cause, ofMeasure) + ROUNDING;
        return Math.min(1, together(variant, cause, oneMeasure ? ofMeasure : each -> true) / whole());
    }

    /** Returns the measure of the losses of which this is the largest cause; empty if no measure counts just those. */
    public Optional<LeftOut> losses() {
        return Variants.summary(variant, cause.measure())
                .filter(summary -> cause.fate().isLoss())
                .stream()
                .flatMap(own -> Stream.concat(
                        Stream.of(own), Variants.summary(variant, own.measure().sibling(Measures.LOST)).stream()))
                .filter(summary -> summary.measure().is(Traits.Kind.LOSS)
                        || summary.measure().plainName().equals(Measures.ERRORS))
                .filter(summary -> Math.abs(summary.mean().value() - whole()) < ROUNDING)
                .map(LeftOut::new)
                .findFirst();
    }

    /** Returns what a variant has of the same cause. */
    public static Optional<CauseSummary> in(VariantRecord variant, CauseSummary same) {
        return variant.causes().stream()
                .filter(each -> each.identity().equals(same.identity()))
                .findFirst();
    }

    private static Optional<Blame> largest(List<VariantRecord> variants, Predicate<CauseSummary> which) {
        return variants.stream()
                .flatMap(variant -> largestIn(variant, which).stream())
                .reduce((one, other) -> other.cause.amount() > one.cause.amount() ? other : one)
                .map(blame -> blame.among(variants, which));
    }

    private static Optional<Blame> largestIn(VariantRecord variant, Predicate<CauseSummary> which) {
        return variant.causes().stream()
                .filter(which)
                .reduce((one, other) -> {
                    double more = one.sharesCauseWith(other)
                            ? other.amount() - one.amount()
                            : together(variant, other, which) - together(variant, one, which);
                    // Of two equal causes, one that a key can change says more.
                    boolean saysMore =
                            one.cause().key().isEmpty() && !other.cause().key().isEmpty();
                    return more > 0 || (more == 0 && saysMore) ? other : one;
                })
                .map(most -> new Blame(variant, most, most.amount() / sum(variant, most, which), Optional.empty()));
    }

    private static double together(VariantRecord variant, CauseSummary like, Predicate<CauseSummary> which) {
        return sum(variant, like, which.and(like::sharesCauseWith));
    }

    private static double sum(VariantRecord variant, CauseSummary like, Predicate<CauseSummary> which) {
        return variant.causes().stream()
                .filter(which.and(each -> each.of().equals(like.of())
                        && (like.fate().isLoss() || each.measure().equals(like.measure()))))
                .map(CauseSummary::amount)
                .reduce(0.0, Double::sum);
    }

    /** The relief is the variant with the least of all such causes: one that only trades this cause for another is none. */
    private Blame among(List<VariantRecord> variants, Predicate<CauseSummary> which) {
        Optional<Relief> least = variants.stream()
                .filter(other -> isClearlyRarer(other) && hasLess(other, which) && !onlyRenames(other))
                .min(Variants.byCure(variant, cause.cause()).thenComparingDouble(other -> sum(other, cause, which)))
                .map(other -> new Relief(
                        other, in(other, cause).map(CauseSummary::amount).orElse(0.0)));
        return new Blame(variant, cause, part, least);
    }

    private boolean hasLess(VariantRecord other, Predicate<CauseSummary> which) {
        return sum(other, cause, which) < sum(variant, cause, which) - cause.amount() * CLEAR_FALL / 2;
    }

    /** Returns true if the losses only have another outcome there, or if another fault loses requests in its own way. */
    private boolean onlyRenames(VariantRecord other) {
        Predicate<CauseSummary> lost = each -> each.fate().isLoss() && each.share() > 0;
        if (!lost.test(cause)) {
            return false;
        }
        Predicate<CauseSummary> otherwise = lost.and(each -> !each.sharesCauseWith(cause));
        return !hasLess(other, lost)
                || (!Variants.faults(variant).containsAll(Variants.faults(other))
                        && sum(other, cause, otherwise) > sum(variant, cause, otherwise) + NOTABLE_LOSS);
    }

    private boolean isClearlyRarer(VariantRecord other) {
        Optional<CauseSummary> there = in(other, cause);
        double fall = cause.amount() - there.map(CauseSummary::amount).orElse(0.0);
        double variance = variance(cause, variant)
                + there.map(found -> variance(found, other)).orElse(0.0);
        return fall >= CLEAR_FALL * cause.amount() && fall > standardErrors() * Math.sqrt(variance);
    }

    /** With few trials, the standard error is itself uncertain. */
    private double standardErrors() {
        int trials = variant.trialsDone();
        double confidence = Variants.confidence(List.of(variant));
        return trials == 1 ? STANDARD_ERRORS : Math.max(STANDARD_ERRORS, Intervals.standardErrors(trials, confidence));
    }

    /** One trial shows no spread, so its count is taken to vary as a count of independent events does. */
    private static double variance(CauseSummary cause, VariantRecord variant) {
        return variant.trialsDone() > 1
                ? cause.standardError() * cause.standardError()
                : cause.amount() * cause.amount() / cause.perTrial();
    }
}
