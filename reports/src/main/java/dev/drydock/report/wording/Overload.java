package dev.drydock.report.wording;

import dev.drydock.record.Measure;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;

/** Services whose backlog kept growing. They have no steady state: their latencies measure the length of the run. */
public final class Overload {
    /** Follows a latency that is still rising, in tables. */
    public static final String SIGN = " ↑";

    /** Explains it. */
    public static final String REASON = "the backlog kept growing, so this measures the length of the run.";

    private Overload() {}

    /** Returns true if a measure is a latency of a service that had no steady state in most trials. */
    public static boolean affects(Measure measure, VariantRecord variant) {
        return measure.is(Traits.Kind.LATENCY)
                && measure.traits().ownable()
                && isSo(variant, measure.sibling(Measures.OVERLOADED));
    }

    /** Returns true if the service that gets the traffic had no steady state in most trials. */
    public static boolean of(VariantRecord variant) {
        return isSo(variant, Measures.OVERLOADED);
    }

    private static boolean isSo(VariantRecord variant, String measure) {
        return Variants.summary(variant, measure)
                .filter(summary -> summary.mean().value() >= 0.5)
                .isPresent();
    }
}
