package dev.drydock.verdict;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The requests that a measure does not count, such as those without a success for a latency. Whatever shows or judges the
 * measure names them too.
 *
 * @param summary of the measure that says best what became of them
 */
public record LeftOut(MeasureSummary summary) {
    /** From this share on, lost requests are named even beside measures that they do not affect. */
    public static final double MANY = 0.01;

    /** A share is named if it is above this fraction of the requests that are slower than the quantile. */
    private static final double NOTABLE = 0.1;

    /** For measures that are no quantile. */
    private static final double USUAL_QUANTILE = 0.99;

    /** Returns what a measure leaves out in a variant, if that is enough to move it. */
    public static Optional<LeftOut> of(Measure measure, VariantRecord variant) {
        return of(measure, name -> Variants.summary(variant, name));
    }

    /** Like the other method, from summaries by name. */
    public static Optional<LeftOut> of(Measure measure, Function<String, Optional<MeasureSummary>> summaries) {
        return all(measure, summaries).filter(out -> out.share() > notable(measure));
    }

    /** Returns the share of lost requests from which on a measure is affected. */
    public static double notable(Measure measure) {
        return NOTABLE
                * (1 - (measure.is(Traits.Kind.LATENCY) ? measure.traits().quantile() : USUAL_QUANTILE));
    }

    /** Returns what a measure leaves out, however little; empty if nothing. */
    public static Optional<LeftOut> all(Measure measure, Function<String, Optional<MeasureSummary>> summaries) {
        String name = measure.traits().leavesOut();
        return name.isEmpty() ? Optional.empty() : named(name, plain -> summaries.apply(measure.sibling(plain)));
    }

    /** Returns all that the clients of a variant lost: requests to its service, or else operations; empty if nothing. */
    public static Optional<LeftOut> lost(VariantRecord variant) {
        return Stream.of(Measures.LOST, Measures.LOST_OPERATIONS)
                .limit(Variants.waitsForGroup(variant) ? 1 : 2)
                .flatMap(name -> named(name, plain -> Variants.summary(variant, plain)).stream())
                .findFirst();
    }

    /** Prefers errors or unanswered requests if that is all that was lost. Records up to version 0.3.0 have only those. */
    static Optional<LeftOut> named(String name, Function<String, Optional<MeasureSummary>> summaries) {
        Optional<MeasureSummary> whole = summaries.apply(name);
        Stream<String> parts =
                name.equals(Measures.LOST) ? Stream.of(Measures.ERRORS, Measures.UNFINISHED) : Stream.empty();
        return parts.flatMap(part -> summaries.apply(part).stream())
                .filter(part ->
                        whole.map(all -> all.samples().equals(part.samples())).orElse(part.max() > 0))
                .findFirst()
                .or(() -> whole)
                .filter(found -> found.max() > 0)
                .map(LeftOut::new);
    }

    /** Returns the mean share over the trials. */
    public double share() {
        return summary.mean().value();
    }
}
