package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.PlaceMeasures;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.QueueMeasures;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The part of the requests' time that explains a latency, in the variant in which that is highest.
 *
 * @param measure what it explains
 * @param relief a variant with a clearly lower latency, of which this part explains most of the difference
 */
public record Delay(
        Measure measure, VariantRecord variant, TimeSpent time, TimeSpent.Part part, Optional<Relief> relief)
        implements Finding.Explanation {
    /** A part explains a pause, or a difference of two times, if it is at least this share of it. */
    private static final double MOST = 0.4;

    /** From this share of the time on, a wait says more than the work itself, which the user has set. */
    private static final double LONG_WAIT = 0.25;

    /** A part of an outage explains it from this share on. Otherwise the time of the slowest requests says more. */
    private static final double OF_OUTAGE = 0.25;

    /** A variant's latency is clearly lower if it is at most this share of the other's. */
    private static final double CLEARLY_LOWER = 0.8;

    private static final List<String> OF_OUTAGES = List.of(Measures.OUTAGE, Measures.UNAVAILABILITY, Measures.RECOVERY);

    /** Measures of a queue that grow with the wait of its slowest messages. */
    private static final List<String> OF_BACKLOGS = List.of(
            QueueMeasures.LAG_MEAN,
            QueueMeasures.LAG_MAX,
            QueueMeasures.LENGTH_MEAN,
            QueueMeasures.LENGTH_MAX,
            QueueMeasures.AGE,
            QueueMeasures.CATCH_UP);

    /** A variant with a lower latency, and what its requests spend on the part. */
    public record Relief(VariantRecord variant, double nanos) {}

    /** Returns what explains a latency, an outage, a backlog or the longest pause; empty for other measures. */
    public static Optional<Delay> of(Measure measure, List<VariantRecord> variants) {
        return largest(measure, variants, variant -> partsOfOutage(measure, variant))
                .filter(delay -> delay.share() >= OF_OUTAGE
                        && !delay.part.cause().name().equals(OperationCause.FIRST_ANSWER.id()))
                .filter(delay -> variants.stream()
                        .filter(other -> partsOfOutage(measure, other).isEmpty())
                        .flatMap(other -> Variants.summary(other, measure.name()).stream())
                        .noneMatch(other -> other.mean().value() > delay.mean()))
                .or(() -> largest(measure, variants, variant -> time(measure, variant)))
                .filter(delay -> !isOwn(delay.part))
                // This part is all the time that could not be split, which explains nothing.
                .filter(delay -> !delay.part.cause().name().equals(OperationCause.ANSWER.id()))
                .filter(delay -> !isPause(measure)
                        || (delay.part.cause().is(CauseTrait.PAUSE) && delay.nanos() >= MOST * delay.mean()));
    }

    /** Returns true if the latencies of a variant include Drydock's own delay, as those of programs in real time do. */
    public static boolean includesOwn(VariantRecord variant) {
        return variant.times().stream().flatMap(time -> time.parts().stream()).anyMatch(Delay::isOwn);
    }

    private static boolean isOwn(TimeSpent.Part part) {
        return part.cause().is(CauseTrait.OWN_DELAY);
    }

    private static boolean isPause(Measure measure) {
        return measure.plainName().equals(QueueMeasures.PAUSE_MAX);
    }

    static boolean isOutage(Measure measure) {
        return OF_OUTAGES.contains(measure.name()) || measure.plainName().equals(Measures.OUTAGE_REQUESTS);
    }

    /** Returns the requests that decide the measure. */
    public TimeSpent.Band band() {
        return time.band(measure);
    }

    /** Returns what those requests spent on the part. */
    public double nanos() {
        return part.nanos(band());
    }

    /** Returns the share of their time that this is. */
    public double share() {
        return nanos() / (time.ofOutage() ? outage().mean().value() : time.nanos(band()));
    }

    /** Returns the clients' wait after this part of an outage, if it is long. Then a shorter trouble alone may change nothing. */
    public Optional<Delay> aftermath() {
        return time.parts().stream()
                .filter(other -> !other.equals(part) && other.cause().name().equals(OperationCause.FINDING.id()))
                .map(other -> new Delay(measure, variant, time, other, Optional.empty()))
                .filter(other -> other.share() >= OF_OUTAGE)
                .findFirst();
    }

    /** Returns the outage that its time is a part of. */
    public MeasureSummary outage() {
        return Variants.summary(variant, time.measure()).orElseThrow();
    }

    /** The time of a request is not that of a backlog or of a wait, although it says where those come from. */
    @Override
    public boolean explains(Measure other) {
        return other.equals(measure)
                && (isOutage(measure)
                        ? time.measure().equals(measure.name())
                        : measure.is(Traits.Kind.LATENCY)
                                && band() == TimeSpent.Band.of(measure)
                                && (measure.name().startsWith(time.measure() + ".")
                                        || Margin.between(measure, mean(), mean())
                                                        .size()
                                                >= Math.abs(mean() - time.nanos(band()))));
    }

    private double mean() {
        return summary(variant, measure).mean().value();
    }

    private static Optional<Delay> largest(
            Measure measure, List<VariantRecord> variants, Function<VariantRecord, Optional<TimeSpent>> times) {
        List<VariantRecord> timed = variants.stream()
                .filter(variant -> times.apply(variant).isPresent()
                        && Variants.summary(variant, measure.name())
                                .filter(found -> found.max() > 0 || variants.size() > 1)
                                .isPresent())
                .toList();
        if (timed.isEmpty()) {
            return Optional.empty();
        }
        // A sweep states no latency without a steady state, as long as it has others.
        Comparator<VariantRecord> byLatency = Comparator.comparingDouble(
                variant -> summary(variant, measure).mean().value());
        boolean severalSteady = timed.stream()
                        .filter(variant -> !Overload.affects(measure, variant))
                        .count()
                > 1;
        VariantRecord worst = timed.stream()
                .filter(variant -> !severalSteady || !Overload.affects(measure, variant))
                .max(byLatency)
                .orElseThrow();
        TimeSpent time = times.apply(worst).orElseThrow();
        boolean standsOut = variants.size() == 1
                || Overload.isAnywhere(worst)
                || timed.stream().anyMatch(other -> seemsLower(summary(other, measure), summary(worst, measure)));
        return timed.stream()
                .filter(other -> isClearlyLower(summary(other, measure), summary(worst, measure)))
                .min(Variants.byCure(worst, time.largest().cause()).thenComparing(byLatency))
                .flatMap(best ->
                        against(measure, worst, time, best, times.apply(best).orElseThrow()))
                // These are worth naming even if the sweep makes no difference to them.
                .or(() -> alone(measure, worst, time)
                        .filter(delay -> standsOut
                                || isOutage(measure)
                                || delay.part.cause().is(CauseTrait.LACK_OF_CPU)));
    }

    /** The load and the capacity alone would make a called service look too small, if it is a fault that holds it up. */
    boolean explainsOverload() {
        return Overload.isAnywhere(variant) && part.cause().is(CauseTrait.CALLEE_FAULT);
    }

    private static Optional<TimeSpent> partsOfOutage(Measure measure, VariantRecord variant) {
        String name = OF_OUTAGES.contains(measure.name()) ? Measures.OUTAGE : measure.name();
        return variant.times().stream()
                .filter(time -> time.ofOutage() && time.measure().equals(name))
                .findFirst();
    }

    /** Returns the time of the requests that a measure is about: {@code db.wait.p99} is a part of {@code db.sojourn}. */
    private static Optional<TimeSpent> time(Measure measure, VariantRecord variant) {
        if (!measure.is(Traits.Kind.LATENCY)
                && !isOutage(measure)
                && !isPause(measure)
                && !OF_BACKLOGS.contains(measure.plainName())) {
            return Optional.empty();
        }
        // Live runs and older runs have no times by place.
        String all = PlaceMeasures.placeOf(measure.name())
                .map(place -> PlaceMeasures.name(place, "all"))
                .filter(own ->
                        variant.times().stream().anyMatch(time -> time.measure().equals(own)))
                .orElse("all");
        String name = measure.traits().ownable() ? measure.sibling(Measures.SOJOURN) : all;
        return variant.times().stream()
                .filter(time -> !time.ofOutage()
                        && time.measure().length() > measure.owner().length())
                .filter(time -> time.measure().equals(name) || measure.name().startsWith(time.measure() + "."))
                // The time of one kind of operation says more than that of all.
                .max(Comparator.comparing(time -> !time.measure().equals(name)));
    }

    private static MeasureSummary summary(VariantRecord variant, Measure measure) {
        return Variants.summary(variant, measure.name()).orElseThrow();
    }

    private static boolean seemsLower(MeasureSummary lower, MeasureSummary higher) {
        return lower.samples().size() > 1
                && lower.mean().value() < CLEARLY_LOWER * higher.mean().value();
    }

    private static boolean isClearlyLower(MeasureSummary lower, MeasureSummary higher) {
        return seemsLower(lower, higher) && lower.mean().high() < higher.mean().low();
    }

    private static Optional<Delay> alone(Measure measure, VariantRecord variant, TimeSpent time) {
        return time.parts().stream()
                .map(part -> new Delay(measure, variant, time, part, Optional.empty()))
                .filter(delay -> delay.nanos() > 0 && (time.ofOutage() || isSplit(time, variant)))
                .max(Comparator.comparing((Delay delay) ->
                                delay.part.cause().is(CauseTrait.AFTERMATH) && delay.share() >= LONG_WAIT / 2)
                        .thenComparing(delay -> !delay.part.cause().is(CauseTrait.WORK) && delay.share() >= LONG_WAIT)
                        .thenComparingDouble(Delay::nanos));
    }

    /** A single part says nothing, unless other requests of the same owner spent their time on more. */
    private static boolean isSplit(TimeSpent time, VariantRecord variant) {
        return variant.times().stream()
                .anyMatch(other -> other.of().owner().equals(time.of().owner())
                        && other.parts().size() > 1);
    }

    private static Optional<Delay> against(
            Measure measure, VariantRecord worst, TimeSpent time, VariantRecord best, TimeSpent less) {
        TimeSpent.Band band = time.band(measure);
        double difference = time.nanos(band) - less.nanos(band);
        return time.parts().stream()
                .filter(part -> less.nanos(band) <= CLEARLY_LOWER * time.nanos(band))
                .max(Comparator.comparingDouble(part -> part.nanos(band) - less.nanos(part.cause(), band)))
                .filter(part -> part.nanos(band) - less.nanos(part.cause(), band) >= MOST * difference)
                .map(part -> new Delay(
                        measure, worst, time, part, Optional.of(new Relief(best, less.nanos(part.cause(), band)))));
    }
}
