package dev.drydock.stats;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.VariantRecord;
import java.util.function.ToDoubleFunction;

/**
 * By how much one request changes a share or a rate. Such values move in steps, so a few trials can agree by chance, and their variance then
 * promises too much.
 */
public final class Resolution {

    private Resolution() {}

    /** Returns the step of a measure in the coarser of two variants. */
    public static double of(Measure measure, VariantRecord one, VariantRecord other) {
        return Math.max(of(measure, one.durationNanos(), one), of(measure, other.durationNanos(), other));
    }

    /** Returns the step of a measure that was taken for this long. */
    public static double of(Measure measure, long durationNanos, VariantRecord variant) {
        return of(
                measure,
                durationNanos,
                name -> variant.summary().stream()
                        .filter(each -> each.measure().name().equals(name))
                        .mapToDouble(each -> each.mean().value())
                        .sum());
    }

    /**
     * Returns the step of a measure; 0 for times and sizes, and without requests.
     *
     * @param means gives the mean of another measure, or 0
     */
    public static double of(Measure measure, long durationNanos, ToDoubleFunction<String> means) {
        double seconds = durationNanos / 1e9;
        double among = switch (measure.unit()) {
            case NANOSECONDS, BYTES -> 0;
            case PER_SECOND -> seconds;
            case SHARE, COUNT ->
                measure.traits().ownable()
                        ? means.applyAsDouble(measure.sibling(Measures.ARRIVALS)) * seconds
                        : means.applyAsDouble(Measures.OPERATIONS_OK)
                                + means.applyAsDouble(Measures.OPERATIONS_FAILED)
                                + means.applyAsDouble(Measures.OPERATIONS_UNKNOWN);
        };
        return among > 0 ? 1 / among : 0;
    }
}
