package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.QueueMeasures;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Services and groups whose backlog kept growing. They have no steady state: their latencies measure the length of the run. */
public final class Overload {
    /** From this share of trials on, there is no steady state. */
    static final double MOST = 0.5;

    /** Beside latencies and losses, these rise with the backlog, or once it reaches a limit or a timeout. */
    private static final List<String> RISING = List.of(
            Measures.ERRORS,
            Measures.IN_SYSTEM,
            QueueMeasures.LENGTH_MEAN,
            QueueMeasures.LENGTH_MAX,
            QueueMeasures.AGE,
            QueueMeasures.LAG_MEAN,
            QueueMeasures.LAG_MAX,
            QueueMeasures.CATCH_UP);

    private Overload() {}

    /** Returns true for the measure that says whether there was a steady state. */
    static boolean isMeasure(Measure measure) {
        return measure.plainName().equals(Measures.OVERLOADED) || measure.name().equals(Measures.OVERLOADED_OPERATIONS);
    }

    /** Returns true if a backlog that grows without end raises a measure sooner or later. */
    static boolean raises(Measure measure) {
        return measure.is(Traits.Kind.LATENCY) || measure.is(Traits.Kind.LOSS) || RISING.contains(measure.plainName());
    }

    /** Returns true if a measure is a latency of a service or group that had no steady state in most trials. */
    public static boolean affects(Measure measure, VariantRecord variant) {
        return measure.is(Traits.Kind.LATENCY)
                && share(measure, name -> Variants.summary(variant, name))
                        .filter(Overload::isMost)
                        .isPresent();
    }

    /**
     * Returns the share of trials in which the service or group of a measure had no steady state; empty if it is not
     * measured, as for a closed loop.
     */
    static Optional<MeasureSummary> share(Measure measure, Function<String, Optional<MeasureSummary>> summaries) {
        return measure.traits().ownable() || summaries.apply(Measures.ARRIVALS).isEmpty()
                ? summaries.apply(measure.sibling(Measures.OVERLOADED))
                : summaries.apply(Measures.OVERLOADED_OPERATIONS);
    }

    /** Returns true if {@code overloaded} is about a group, because there are no services. */
    public static boolean isOfGroup(VariantRecord variant) {
        return Variants.summary(variant, Measures.ARRIVALS).isEmpty();
    }

    /** Returns true if the service that gets the traffic, or else the group, had no steady state in most trials. */
    public static boolean of(VariantRecord variant) {
        return isMost(variant, Measures.OVERLOADED);
    }

    /** Returns true if any service, queue or group had no steady state in most trials. */
    public static boolean isAnywhere(VariantRecord variant) {
        return variant.summary().stream().anyMatch(each -> isMeasure(each.measure()) && isMost(each));
    }

    /** Returns true if an indicator, given by its name, was 1 in most trials. */
    static boolean isMost(VariantRecord variant, String indicator) {
        return Variants.summary(variant, indicator).filter(Overload::isMost).isPresent();
    }

    static boolean isMost(MeasureSummary share) {
        return share.mean().value() >= MOST;
    }
}
