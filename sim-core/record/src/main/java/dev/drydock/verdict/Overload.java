package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import java.util.Optional;

/** Services and groups whose backlog kept growing. They have no steady state: their latencies measure the length of the run. */
public final class Overload {
    private Overload() {}

    /** Returns true if a measure is a latency of a service or group that had no steady state in most trials. */
    public static boolean affects(Measure measure, VariantRecord variant) {
        return measure.is(Traits.Kind.LATENCY) && isMost(share(measure, variant));
    }

    /**
     * Returns the share of trials in which the service or group of a latency had no steady state; empty if it is not
     * measured, as for a group beside services.
     */
    public static Optional<MeasureSummary> share(Measure latency, VariantRecord variant) {
        return latency.traits().ownable() || isOfGroup(variant)
                ? Variants.summary(variant, latency.sibling(Measures.OVERLOADED))
                : Optional.empty();
    }

    /** Returns true if {@code overloaded} is about a group, because there are no services. */
    public static boolean isOfGroup(VariantRecord variant) {
        return Variants.summary(variant, Measures.ARRIVALS).isEmpty();
    }

    /** Returns true if the service that gets the traffic, or else the group, had no steady state in most trials. */
    public static boolean of(VariantRecord variant) {
        return isMost(Variants.summary(variant, Measures.OVERLOADED));
    }

    private static boolean isMost(Optional<MeasureSummary> share) {
        return share.filter(summary -> summary.mean().value() >= 0.5).isPresent();
    }
}
