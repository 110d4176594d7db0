package dev.drydock.record;

import static dev.drydock.record.Json.Spelling.AS_DECLARED;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A comparison of a live run with a simulated run of the same scenario, which shows the error of the model.
 *
 * @param confidence confidence level of all intervals
 * @param variants one for each variant that both runs have, in the order of the live run
 * @param rankings the order of the variants by each measure; empty if there are fewer than two variants
 * @param suggestions explanations from the live record of how the real environment differed from the model; whole
 *     sentences
 * @param notes how the runs were compared; whole sentences
 */
@Json(name = "accuracy", value = "A live run beside its simulation. Times are in nanoseconds.")
public record LiveComparison(
        @Json("Level of all intervals.") double confidence,
        List<OfVariant> variants,
        List<Ranking> rankings,

        @Json("How the real environment differed from the model.")
        List<String> suggestions,

        List<String> notes) {
    public LiveComparison {
        variants = List.copyOf(variants);
        rankings = List.copyOf(rankings);
        suggestions = List.copyOf(suggestions);
        notes = List.copyOf(notes);
    }

    /**
     * Returns true if nothing contradicts the model: no measure is outside its tolerance, no ranking is contradicted,
     * and the live trials can be trusted.
     */
    public boolean holds() {
        boolean outside = variants.stream()
                .flatMap(variant -> Stream.concat(variant.measures().stream(), variant.faults().stream()))
                .anyMatch(each -> each.status() == Status.OUTSIDE);
        boolean untrusted =
                variants.stream().anyMatch(each -> each.againstItself().status() == Verdict.Status.BROKEN);
        boolean contradicted = rankings.stream().anyMatch(each -> each.status() == Verdict.Status.BROKEN);
        return !outside && !untrusted && !contradicted;
    }

    /** The verdict of one measure on the model. */
    public enum Status {
        /** The whole interval is within the tolerance. */
        INSIDE,
        /** The whole interval is outside the tolerance. */
        OUTSIDE,
        /** The interval is partly within the tolerance; more trials may decide. */
        UNDECIDED
    }

    /**
     * A variant in both runs.
     *
     * @param settings the values that distinguish it; empty in a run with one variant
     * @param kinds latency distributions by kind of operation or request
     * @param measures the measures that both runs have and for which a tolerance is defined, in the order of the
     *     catalogue
     * @param faults the time without a leader after each fault, in order
     * @param againstItself the comparison of one half of the live trials with the other
     */
    @Json("A variant in both runs.")
    public record OfVariant(
            String settings,
            int simulatedTrials,
            int measuredTrials,
            List<Distribution> kinds,
            List<Compared> measures,
            @Json("Time without a leader after each fault.") List<Compared> faults,
            AgainstItself againstItself) {
        public OfVariant {
            kinds = List.copyOf(kinds);
            measures = List.copyOf(measures);
            faults = List.copyOf(faults);
        }

        /** Returns the comparison of a measure by name. */
        public Optional<Compared> named(String measure) {
            return measures.stream().filter(each -> each.name().equals(measure)).findFirst();
        }
    }

    /**
     * The latency distributions of one kind of operation in both runs.
     *
     * @param distance the Kolmogorov-Smirnov distance, which is the largest difference between the two distribution
     *     functions: 0 if they are equal, 1 if they do not overlap
     * @param simulatedCount number of simulated operations in all trials
     * @param simulated points of the distribution function
     */
    @Json(name = "distribution", value = "Latencies of one kind of operation.")
    public record Distribution(
            String kind,
            @Json("Kolmogorov-Smirnov distance.") double distance,
            long simulatedCount,
            long measuredCount,
            List<Point> simulated,
            List<Point> measured) {
        public Distribution {
            simulated = List.copyOf(simulated);
            measured = List.copyOf(measured);
        }
    }

    /** A point of a distribution function: the fraction of operations that took at most this time. */
    @Json(name = "point", value = "The share of operations that took at most this time.")
    public record Point(long nanos, double share) {}

    /** How two values are compared. */
    public enum Basis {
        /** Measured value divided by simulated value. */
        RATIO,
        /** Measured value minus simulated value; used for shares, which may be close to 0. */
        DIFFERENCE
    }

    /**
     * A value in both runs.
     *
     * @param name name of the measure or, after a fault, of the fault
     * @param apart the difference or ratio with its interval; null for a ratio to a simulated 0
     * @param tolerance the largest accepted deviation, from 1 for a ratio, from 0 for a difference
     * @param suggestions possible reasons for the deviation, from the live record; empty if within the tolerance
     */
    @Json(name = "compared", value = "A measure in both runs.")
    public record Compared(
            String name,
            @Json(spelling = AS_DECLARED) Measure.Unit unit,
            Estimate simulated,
            Estimate measured,

            @Json(value = "Measured divided by simulated, or minus.", spelling = AS_DECLARED)
            Basis basis,

            @Json(value = "null for a ratio to 0.", nullable = true)
            Estimate apart,

            double tolerance,

            @Json(value = "Whether the model was close enough.", spelling = AS_DECLARED)
            Status status,

            List<String> suggestions) {
        public Compared {
            suggestions = List.copyOf(suggestions);
        }

        /** Returns this comparison with possible reasons for the deviation. */
        public Compared because(List<String> why) {
            return new Compared(name, unit, simulated, measured, basis, apart, tolerance, status, why);
        }
    }

    /**
     * A comparison of the live run with itself: every other trial against the trials between them. If they differ,
     * something outside the scenario changed from trial to trial, and the comparison with the model cannot be trusted.
     *
     * @param status {@link Verdict.Status#HELD} if no difference is visible, broken if there is one, undecided if there
     *     are too few trials; also broken if the live trials were another experiment than the simulated ones
     * @param pairs number of pairs of trials; 0 in the latter case
     * @param sentence the result in words
     */
    @Json("One half of the live trials beside the other.")
    public record AgainstItself(
            @Json(value = "Whether the runs agree.", spelling = AS_DECLARED)
            Verdict.Status status,

            int pairs,
            String sentence) {}

    /**
     * A ranking of the variants in both runs.
     *
     * @param measure the measure by which they are ranked
     * @param status held if the live run confirms every pair that is significant in the simulation, broken if it
     *     significantly contradicts one; undecided if a result is not significant, or if the simulation has no
     *     significant pair
     * @param pairs the pairs that are significant in the simulation, the better variant on the left
     */
    @Json("The order of the variants by a measure.")
    public record Ranking(
            String measure,

            @Json(value = "Whether the runs agree.", spelling = AS_DECLARED)
            Verdict.Status status,

            List<Pair> pairs) {
        public Ranking {
            pairs = List.copyOf(pairs);
        }
    }

    /** The live run's result for a pair that is significant in the simulation. */
    public enum Agreement {
        /** The same order, significantly. */
        AGREES,
        /** The same order, but not significantly. */
        LEANS,
        /** No value, a tie, or the opposite order but not significantly. */
        LEANS_AWAY,
        /** The opposite order, significantly. */
        CONTRADICTS
    }

    /**
     * Two variants and their differences.
     *
     * @param simulated left minus right
     * @param measured left minus right
     */
    @Json("A pair that differs in the simulation.")
    public record Pair(
            String left,
            String right,
            @Json("Left minus right.") Estimate simulated,

            @Json("Left minus right; 0 samples if a live trial has no value.")
            Estimate measured,

            @Json(value = "Whether the live run has the same order.", spelling = AS_DECLARED)
            Agreement agreement) {}
}
