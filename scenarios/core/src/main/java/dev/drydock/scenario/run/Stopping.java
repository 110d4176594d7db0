package dev.drydock.scenario.run;

import dev.drydock.record.Estimate;
import dev.drydock.record.MeasureSummary;
import dev.drydock.report.wording.Quantities;
import dev.drydock.scenario.Precision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Decides when there are enough trials: sequential stopping by the relative half width of confidence intervals (Law,
 * "Simulation Modeling and Analysis", section 9.4.1). It decides only at the end of a round, so that the decision depends
 * on the measurements alone.
 */
final class Stopping {
    /** Safety factor for the extrapolated number of trials, because the last intervals are uncertain themselves. */
    private static final double SLACK = 1.1;

    private final Precision precision;
    private final boolean together;

    /** @param together true if all variants get as many trials as any of them needs; otherwise each stops by itself */
    Stopping(Precision precision, boolean together) {
        this.precision = precision;
        this.together = together;
    }

    /**
     * Returns for each variant the number of trials after which to decide again; the same numbers if no more are needed.
     *
     * @param trials that each variant has had
     */
    List<Integer> next(List<VariantTally> tallies, List<Integer> trials) {
        if (!precision.isAsked()) {
            return trials;
        }
        List<Integer> needed = tallies.stream().map(this::next).toList();
        return together ? Collections.nCopies(needed.size(), Collections.max(needed)) : needed;
    }

    private int next(VariantTally tally) {
        int trials = tally.trials();
        double worst = 0;
        for (String measure : precision.bounds().keySet()) {
            worst = Math.max(worst, excess(tally, measure));
        }
        if (worst <= 1 || trials >= precision.maxTrials()) {
            return trials;
        }
        // The half width decreases with the square root of the number of trials; at most doubles the number, because an
        // estimate from a few trials is unreliable.
        double promised = Math.min(2.0 * trials, Math.ceil(SLACK * trials * worst * worst));
        return (int) Math.min(precision.maxTrials(), Math.max(trials + 1, promised));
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
    List<String> notes(List<VariantTally> tallies) {
        List<String> notes = new ArrayList<>();
        precision.bounds().forEach((measure, bound) -> notes.add(note(tallies, measure, bound)));
        return notes;
    }

    private String note(List<VariantTally> tallies, String measure, double bound) {
        double widest = 0;
        for (VariantTally tally : tallies) {
            Optional<MeasureSummary> summary = tally.summary(measure);
            if (summary.isEmpty()) {
                return "No trial has " + measure + ", of which a precision was asked for.";
            }
            int values = summary.get().samples().size();
            if (values < tally.trials()) {
                return "Only " + values + " of " + tally.trials() + " trials have " + measure
                        + ", of which a precision was asked for.";
            }
            widest = Math.max(widest, relative(summary.get().mean()));
        }
        if (Double.isInfinite(widest)) {
            return "One trial does not tell how precisely " + measure + " is known.";
        }
        List<Integer> counts = tallies.stream().map(VariantTally::trials).toList();
        int fewest = Collections.min(counts);
        int most = Collections.max(counts);
        String known = "After " + (fewest == most ? "" : fewest + " to ") + most + " trials " + measure
                + " is known to " + Quantities.percent(rounded(widest))
                + (tallies.size() > 1 ? " or better in every variant" : "");
        return widest <= bound
                ? known + "; " + Quantities.percent(bound) + " was asked for."
                : known + ": too few trials for the " + Quantities.percent(bound)
                        + " that was asked for. Raise measure.maxTrials.";
    }

    /** Rounds up to a tenth of a per cent. */
    private static double rounded(double share) {
        return Math.ceil(share * 1e3) / 1e3;
    }
}
