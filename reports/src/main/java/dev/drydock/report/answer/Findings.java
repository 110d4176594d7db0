package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottlenecks;

/**
 * States a measure of one variant as a clause. A mean is called a mean, a range says what it is, and the worst trial is
 * named if it is far from the mean.
 */
final class Findings {
    /** The worst trial is named if it differs from the mean by more than this fraction. */
    private static final double FAR = 0.1;

    private Findings() {}

    /**
     * Returns words such as {@code the longest outage was 2.0 s on average (95 % interval 1.8 to 2.3 s) and 3.9 s in the
     * worst of 20 trials}.
     *
     * @param first false to leave out the interval and the number of trials
     */
    static String clause(VariantRecord variant, MeasureSummary summary, boolean first) {
        Measure measure = summary.measure();
        boolean everyTrial = summary.samples().size() == variant.trialsDone();
        if (summary.max() == 0 && everyTrial && !measure.traits().ifZero().isEmpty()) {
            return Words.owned(measure, measure.traits().ifZero());
        }
        if (measure.is(Traits.Kind.INDICATOR) && !measure.traits().ifOne().isEmpty()) {
            long ones = summary.samples().stream().filter(value -> value == 1).count();
            return Words.owned(measure, measure.traits().ifOne()) + " in " + ones + " of "
                    + CountText.grouped(summary.samples().size(), "trial");
        }
        double worst = measure.better() == Measure.Better.HIGHER ? summary.min() : summary.max();
        boolean far =
                Math.abs(worst - summary.mean().value()) > FAR * summary.mean().value()
                        && measure.better() != Measure.Better.NEITHER
                        && !measure.is(Traits.Kind.INDICATOR)
                        && !summary.hasLowerBounds();
        String mean = mean(variant, summary, first, far);
        return !far
                ? mean
                : mean + " and " + Quantities.format(worst, measure.unit())
                        + (first && everyTrial
                                ? " in the worst of " + CountText.grouped(variant.trialsDone(), "trial")
                                : " at worst");
    }

    /** States only the mean with its interval. */
    static String mean(VariantRecord variant, MeasureSummary summary) {
        return mean(variant, summary, true, summary.min() < summary.max());
    }

    private static String mean(VariantRecord variant, MeasureSummary summary, boolean interval, boolean average) {
        Measure measure = summary.measure();
        int values = summary.samples().size();
        if (isUnended(summary)) {
            return Bottlenecks.isEndless(measure, variant) ? endless(measure) : unended(summary);
        } else if (summary.hasLowerBounds()) {
            return stated(measure, value(summary)) + " on average (it had not ended in "
                    + summary.censored().size() + " of " + values + " trials)";
        }
        String value = interval && summary.min() < summary.max()
                ? Quantities.value(summary.mean(), measure.unit())
                : value(summary);
        return stated(measure, value)
                + (average ? " on average" : "")
                + (interval ? Words.interval(summary.mean(), measure.unit()) : "")
                + (values < variant.trialsDone()
                        ? ", in the " + values + " of " + variant.trialsDone() + " trials that had a value"
                        : "");
    }

    /** Formats the mean. */
    static String value(MeasureSummary summary) {
        Measure.Unit unit = summary.measure().unit();
        return summary.max() == 0 && unit == Measure.Unit.NANOSECONDS
                ? "0 s"
                : (summary.hasLowerBounds() ? "more than " : "")
                        + Quantities.format(summary.mean().value(), unit);
    }

    /** Returns true for a time that ended in no trial. */
    static boolean isUnended(MeasureSummary summary) {
        return summary.censored().size() == summary.samples().size();
    }

    /** States a time that no trial could see the end of. */
    static String endless(Measure measure) {
        return Words.owned(measure, "the consumers never catch up at this rate");
    }

    /** States such a time by the shortest that it had lasted. */
    static String unended(MeasureSummary summary) {
        Measure measure = summary.measure();
        String least =
                summary.min() == summary.max() && measure.unit() == Measure.Unit.NANOSECONDS && summary.min() % 1e6 == 0
                        ? Quantities.plainTime(Math.round(summary.min()))
                        : Quantities.format(summary.min(), measure.unit());
        return measure.traits().ifUnended().isEmpty()
                ? "the " + measure.phrase() + " was " + least + " or more, and had not ended with the trial"
                : Words.owned(measure, measure.traits().ifUnended().replace("%s", least));
    }

    private static String stated(Measure measure, String value) {
        String clause = measure.traits().clause();
        return clause.isEmpty()
                ? "the " + measure.phrase() + " was " + value
                : Words.owned(measure, clause.replace("%s", value));
    }
}
