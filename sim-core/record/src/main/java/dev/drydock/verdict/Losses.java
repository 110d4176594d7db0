package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.stats.Resolution;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares variants by the share of requests that they lose, before any other measure: a variant can look good because it
 * does not do the work.
 *
 * @param measure by which they are ranked after that
 */
public record Losses(Measure measure) {
    /** A difference from which on a variant loses more, even if the trials are too few to call it significant. */
    private static final double PLAIN = 0.01;

    /** Returns the share that a variant loses; empty if it has no requests, or if the measure counts them itself. */
    public Optional<MeasureSummary> of(VariantRecord variant) {
        if (isRate(measure)) {
            return Optional.empty();
        }
        // Records up to version 0.3.0 have only errors.
        Stream<String> names = measure.traits().ownable()
                ? Stream.of(measure.sibling(Measures.LOST), Measures.LOST, Measures.ERRORS)
                : Stream.of(Measures.LOST_OPERATIONS, Measures.LOST, Measures.ERRORS);
        Stream<String> ofPlace = PlaceMeasures.placeOf(measure.name()).stream()
                .map(place -> measure.is(Traits.Kind.LOSS)
                        ? measure.name()
                        : measure.traits().leavesOut());
        return Stream.concat(ofPlace, names)
                .flatMap(name -> Variants.summary(variant, name).stream())
                .findFirst();
    }

    private static boolean isRate(Measure measure) {
        return measure.unit() == Measure.Unit.PER_SECOND && measure.better() == Measure.Better.HIGHER;
    }

    /** Returns true if losses lower a measure, as they do the goodput, so that it cannot hide them. */
    static boolean lower(Measure measure) {
        return isRate(measure) || measure.name().equals(Measures.RECOVERED);
    }

    /** Returns true for a share of all lost or failed requests of a service; the first has no name. */
    public static boolean areCountedBy(Measure measure, String owner) {
        return measure.owner().equals(owner)
                && PlaceMeasures.placeOf(measure.name()).isEmpty()
                && (measure.is(Traits.Kind.LOSS) || measure.plainName().equals(Measures.ERRORS));
    }

    /** Returns the mean share that a variant loses. */
    public double share(VariantRecord variant) {
        return of(variant).map(summary -> summary.mean().value()).orElse(0.0);
    }

    /** Returns the variant that loses the least. */
    public VariantRecord least(List<VariantRecord> variants) {
        return variants.stream().min(Comparator.comparingDouble(this::share)).orElseThrow();
    }

    /** Returns true if one variant loses more than another, by enough to matter and not by chance. */
    public boolean isMore(VariantRecord one, VariantRecord other) {
        double more = share(one) - share(other);
        if (more <= Math.min(LeftOut.notable(measure), PLAIN / 10)) {
            return false;
        }
        return more > PLAIN
                || of(other)
                        .map(theirs -> isHigher(one, of(one).orElseThrow(), other, theirs))
                        .orElse(true);
    }

    /** Returns true if one variant has fewer errors or dead letters than another, but never finished most of that work. */
    boolean onlyLeavesUnfinished(VariantRecord one, VariantRecord other) {
        if (!List.of(Measures.ERRORS, QueueMeasures.DEAD_LETTERS).contains(measure.plainName())) {
            return false;
        }
        double moreUnfinished = mean(one, Measures.UNFINISHED) - mean(other, Measures.UNFINISHED);
        return moreUnfinished > 0
                && 2 * moreUnfinished > mean(other, Measures.ERRORS) - mean(one, Measures.ERRORS)
                && mean(other, measure.plainName()) > mean(one, measure.plainName())
                && Variants.summary(one, measure.name())
                        .filter(ours -> isHigher(
                                other, Variants.summary(other, measure.name()).orElseThrow(), one, ours))
                        .isPresent();
    }

    private double mean(VariantRecord variant, String plainName) {
        return Variants.summary(variant, measure.sibling(plainName))
                .map(summary -> summary.mean().value())
                .orElse(0.0);
    }

    /** Returns false if the trials show that the higher mean of the first variant may be chance. */
    private static boolean isHigher(
            VariantRecord first, MeasureSummary higher, VariantRecord second, MeasureSummary lower) {
        return !Pairs.exist(first, higher, second, lower)
                || Pairs.paired(lower, higher, Resolution.of(lower.measure(), first, second))
                                .at(1 - higher.mean().confidence())
                                .low()
                        > 0;
    }
}
