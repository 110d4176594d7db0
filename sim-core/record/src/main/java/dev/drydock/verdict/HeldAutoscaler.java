package dev.drydock.verdict;

import dev.drydock.record.Cause;
import dev.drydock.record.CauseSummary;
import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.cause.CauseTrait;
import dev.drydock.record.course.QueueMeasures;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds what kept an autoscaler from adding replicas, where that completes another cause. */
public final class HeldAutoscaler {

    private static final double OFTEN = 0.2;
    private static final double MOSTLY = 0.5;

    /** Servers or consumers that are busy for this share of their time are a bottleneck. */
    private static final double FULL = 0.85;

    private HeldAutoscaler() {}

    /** Returns the obstacle that completes a cause of losses or repetitions, or of a change in the number of replicas. */
    public static Optional<CauseSummary> beside(CauseSummary cause, VariantRecord variant) {
        if (cause.fate() == Fate.HAPPENED) {
            return largest(
                    variant,
                    held -> !cause.cause().shortage()
                            && held.measure().equals(cause.measure())
                            && held.share() > MOSTLY);
        }
        // Losses during a part of the trial need a shorter obstacle: they also go on while metrics and pods are
        // awaited.
        return beside(
                cause.cause(), variant, cause.share() > LeftOut.MANY ? Math.min(OFTEN, cause.share() / 4) : OFTEN);
    }

    /** Returns the obstacle that completes a part of the requests' time. */
    public static Optional<CauseSummary> beside(Cause cause, VariantRecord variant) {
        return beside(cause, variant, OFTEN);
    }

    private static Optional<CauseSummary> beside(Cause cause, VariantRecord variant, double often) {
        return cause.is(CauseTrait.NEEDS_REPLICAS)
                ? largest(variant, held -> held.share() > often)
                : largest(variant, held -> held.share() > MOSTLY && hasBottleneck(variant));
    }

    private static boolean hasBottleneck(VariantRecord variant) {
        return variant.summary().stream()
                .filter(summary -> List.of(Measures.UTILISATION, QueueMeasures.BUSY)
                        .contains(summary.measure().plainName()))
                .anyMatch(summary -> summary.mean().value() >= FULL);
    }

    private static Optional<CauseSummary> largest(VariantRecord variant, Predicate<CauseSummary> which) {
        return variant.causes().stream()
                .filter(each -> each.cause().shortage())
                .filter(which)
                .max(Comparator.comparingDouble(CauseSummary::share));
    }
}
