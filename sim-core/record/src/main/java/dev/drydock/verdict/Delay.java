package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.TimeSpent;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.course.MessageMeasures;
import dev.drydock.record.course.QueueMeasures;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The part of the requests' time that explains a latency, in the variant in which that is highest.
 *
 * @param slowest true if it is about the slowest percent, and false for the requests around the median
 * @param relief a variant with a clearly lower latency, of which this part explains most of the difference
 */
public record Delay(
        VariantRecord variant, TimeSpent time, TimeSpent.Part part, boolean slowest, Optional<Relief> relief) {
    /** A part explains a time, or a difference of two, if it is at least this share of it. */
    private static final double MOST = 0.4;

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

    /** Returns what explains a latency, an outage, a backlog or the longest pause; empty for other measures, and if no part stands out. */
    public static Optional<Delay> of(Measure measure, List<VariantRecord> variants) {
        return largest(measure, variants)
                .filter(delay -> !isOwn(delay.part))
                .filter(delay -> !isPause(measure)
                        || (delay.part.cause().is(CauseTrait.PAUSE)
                                && delay.part.nanos(true)
                                        >= MOST
                                                * summary(delay.variant, measure)
                                                        .mean()
                                                        .value()));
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

    private static Optional<Delay> largest(Measure measure, List<VariantRecord> variants) {
        List<VariantRecord> timed = variants.stream()
                .filter(variant -> time(measure, variant)
                        .filter(time -> tells(time, measure, variant))
                        .isPresent())
                .filter(variant -> Variants.summary(variant, measure.name()).isPresent())
                .toList();
        if (timed.isEmpty()) {
            return Optional.empty();
        }
        Comparator<VariantRecord> byLatency = Comparator.comparingDouble(
                variant -> summary(variant, measure).mean().value());
        VariantRecord worst = timed.stream().max(byLatency).orElseThrow();
        TimeSpent time = time(measure, worst).orElseThrow();
        List<Boolean> bands = bands(measure);
        if (variants.size() == 1) {
            return alone(worst, time, bands.getLast());
        }
        boolean seemsLower =
                timed.stream().anyMatch(other -> seemsLower(summary(other, measure), summary(worst, measure)));
        return timed.stream()
                .filter(other -> isClearlyLower(summary(other, measure), summary(worst, measure)))
                .min(Variants.byCure(worst, time.largest().cause()).thenComparing(byLatency))
                .flatMap(best -> bands.stream()
                        .flatMap(slowest ->
                                against(worst, time, best, time(measure, best).orElseThrow(), slowest).stream())
                        .findFirst())
                .or(() -> seemsLower || timed.stream().allMatch(variant -> lacksProcessor(measure, variant))
                        ? alone(worst, time, bands.getLast())
                        : alone(worst, time, bands.getLast()).filter(Delay::explainsOverload));
    }

    /** The load and the capacity alone would make a called service look too small, if it is a fault that holds it up. */
    private boolean explainsOverload() {
        return Overload.isAnywhere(variant) && part.cause().is(CauseTrait.CALLEE_FAULT);
    }

    /** A limit or a neighbour is worth naming even if the sweep makes no difference to it. */
    private static boolean lacksProcessor(Measure measure, VariantRecord variant) {
        return time(measure, variant)
                .flatMap(time -> alone(variant, time, bands(measure).getLast()))
                .filter(delay -> delay.part.cause().is(CauseTrait.LACK_OF_CPU))
                .isPresent();
    }

    /** Without a steady state, only a queue's time says more than that: it tells too few consumers from idle ones. */
    private static boolean tells(TimeSpent time, Measure measure, VariantRecord variant) {
        return !Overload.affects(measure, variant) || time.of().noun().equals(MessageMeasures.NOUN);
    }

    /** Returns true if only the slowest percent can explain a measure. */
    public static boolean isOfSlowest(Measure measure) {
        return !bands(measure).contains(false);
    }

    /** Returns the requests that show a measure, as values of {@link #slowest}: either may explain a mean. */
    private static List<Boolean> bands(Measure measure) {
        if (measure.is(Traits.Kind.LATENCY) && !LateShare.isOfTail(measure)) {
            return List.of(false, true);
        }
        return List.of(!measure.is(Traits.Kind.LATENCY) || measure.traits().quantile() > 0.5);
    }

    /** Returns the time of the requests that a measure is about: {@code db.wait.p99} is a part of {@code db.sojourn}. */
    private static Optional<TimeSpent> time(Measure measure, VariantRecord variant) {
        if (!measure.is(Traits.Kind.LATENCY)
                && !OF_OUTAGES.contains(measure.name())
                && !isPause(measure)
                && !OF_BACKLOGS.contains(measure.plainName())) {
            return Optional.empty();
        }
        String name = measure.traits().ownable() ? measure.sibling(Measures.SOJOURN) : "all";
        return variant.times().stream()
                .filter(time -> time.measure().length() > measure.owner().length())
                .filter(time -> time.measure().equals(name) || measure.name().startsWith(time.measure() + "."))
                .findFirst();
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

    private static Optional<Delay> alone(VariantRecord variant, TimeSpent time, boolean slowest) {
        return time.parts().stream()
                .max(Comparator.comparingDouble(part -> part.nanos(slowest)))
                .filter(part -> time.parts().size() > 1 && part.nanos(slowest) >= MOST * time.nanos(slowest))
                .map(part -> new Delay(variant, time, part, slowest, Optional.empty()));
    }

    private static Optional<Delay> against(
            VariantRecord worst, TimeSpent time, VariantRecord best, TimeSpent less, boolean slowest) {
        double difference = time.nanos(slowest) - less.nanos(slowest);
        if (less.nanos(slowest) > CLEARLY_LOWER * time.nanos(slowest)) {
            return Optional.empty();
        }
        return time.parts().stream()
                .max(Comparator.comparingDouble(part -> part.nanos(slowest) - less.nanos(part.cause(), slowest)))
                .filter(part -> part.nanos(slowest) - less.nanos(part.cause(), slowest) >= MOST * difference)
                .map(part -> new Delay(
                        worst, time, part, slowest, Optional.of(new Relief(best, less.nanos(part.cause(), slowest)))));
    }
}
