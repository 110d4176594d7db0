package dev.drydock.scenario.run;

import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.Precision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides when there are enough trials: sequential stopping by the relative half width of confidence intervals (Law,
 * "Simulation Modeling and Analysis", section 9.4.1). It decides only when all variants have the same number of trials,
 * so that the decision depends on the measurements alone.
 */
final class Stopping {
    /** Safety factor for the extrapolated number of trials, because the last intervals are uncertain themselves. */
    private static final double SLACK = 1.1;

    private final Precision precision;

    Stopping(Precision precision) {
        this.precision = precision;
    }

    /**
     * Returns the number of trials after which to decide again; empty if no more are needed.
     *
     * @param trials that each variant has had
     */
    OptionalInt next(List<VariantTally> tallies, int trials) {
        double worst = 0;
        for (String measure : precision.bounds().keySet()) {
            for (VariantTally tally : tallies) {
                worst = Math.max(worst, excess(tally, measure));
            }
        }
        if (worst <= 1 || trials >= precision.maxTrials()) {
            return OptionalInt.empty();
        }
        // The half width decreases with the square root of the number of trials; at most doubles the number, because an
        // estimate from a few trials is unreliable.
        double promised = Math.min(2.0 * trials, Math.ceil(SLACK * trials * worst * worst));
        return OptionalInt.of((int) Math.min(precision.maxTrials(), Math.max(trials + 1, promised)));
    }

    /** The relative half width divided by its bound: above 1 if the interval is too wide. */
    private double excess(VariantTally tally, String measure) {
        return tally.summary(measure)
                .map(summary -> relative(summary.mean()) / precision.bounds().get(measure))
                .orElse(Double.POSITIVE_INFINITY);
    }

    /** Half the width divided by the mean; infinite with a single value, whose interval is unknown. */
    private static double relative(Estimate mean) {
        if (mean.samples() < 2) {
            return Double.POSITIVE_INFINITY;
        }
        double half = (mean.high() - mean.low()) / 2;
        return half == 0 ? 0 : half / Math.abs(mean.value());
    }

    /** Describes the result in whole sentences; empty if no precision is set. */
    List<String> notes(List<VariantTally> tallies, int trials) {
        List<String> notes = new ArrayList<>();
        precision.bounds().forEach((measure, bound) -> notes.add(note(tallies, trials, measure, bound)));
        return notes;
    }

    private String note(List<VariantTally> tallies, int trials, String measure, double bound) {
        double widest = 0;
        for (VariantTally tally : tallies) {
            Optional<MeasureSummary> summary = tally.summary(measure);
            if (summary.isEmpty()) {
                return "No trial has " + measure + ", of which a precision was asked for.";
            }
            int values = summary.get().samples().size();
            if (values < trials) {
                return "Only " + values + " of " + trials + " trials have " + measure
                        + ", of which a precision was asked for.";
            }
            widest = Math.max(widest, relative(summary.get().mean()));
        }
        if (Double.isInfinite(widest)) {
            return "One trial does not tell how precisely " + measure + " is known.";
        }
        String known = "After " + trials + " trials " + measure + " is known to " + Quantities.percent(rounded(widest))
                + (tallies.size() > 1 ? " in every variant" : "");
        return widest <= bound
                ? known + "; " + Quantities.percent(bound) + " was asked for."
                : known + " only: too few trials for the " + Quantities.percent(bound) + " that was asked for.";
    }

    /** Rounds up to a tenth of a per cent. */
    private static double rounded(double share) {
        return Math.ceil(share * 1e3) / 1e3;
    }
}
