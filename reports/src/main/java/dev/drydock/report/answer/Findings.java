package dev.drydock.report.answer;

import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Means;

/** States the mean of a measure as a clause, such as {@code 99 % of writes took at most 2.46 s (1.18 – 3.74 s)}. */
final class Findings {
    private Findings() {}

    /** States the mean of a measure with its confidence interval. */
    static String clause(VariantRecord variant, MeasureSummary summary) {
        Measure measure = summary.measure();
        String clause = measure.traits().clause();
        return clause.isEmpty()
                ? "the " + measure.phrase() + " was " + value(variant, summary)
                : (measure.owner().isEmpty() ? "" : "in " + measure.owner() + ", ")
                        + clause.replace("%s", value(variant, summary));
    }

    /** Formats a mean with its confidence interval, if it has one. */
    static String value(VariantRecord variant, MeasureSummary summary) {
        String mean = Means.value(variant, summary);
        return summary.mean().samples() < 2 ? mean : mean + " (" + Means.interval(summary) + ")";
    }
}
