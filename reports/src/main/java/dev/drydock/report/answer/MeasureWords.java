package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.ShardMeasures;
import dev.drydock.record.Traits;
import dev.drydock.record.VariantRecord;
import dev.drydock.report.wording.Means;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.Words;
import dev.drydock.verdict.Bottlenecks;
import dev.drydock.verdict.PooledPercentile;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Optional;

/**
 * States a measure of one variant as a clause. A value is the mean over the trials, and a range says what it is.
 */
final class MeasureWords {
    /** The worst trial is named if it differs from the mean by more than this fraction. */
    private static final double FAR = 0.1;

    /** With shards, these would be mistaken for times of the whole store. */
    private static final List<String> OF_WORST_SHARD =
            List.of(Measures.OUTAGE, Measures.LEADERLESS_TOTAL, Measures.LEADERLESS_LONGEST);

    private MeasureWords() {}

    /**
     * Returns words such as {@code the longest outage was 2.0 s (95 % CI 1.8–2.3 s)}.
     *
     * @param first false to leave out the interval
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
        return mean(variant, summary, first) + (first ? andWorst(summary) : "");
    }

    /** Returns words such as {@code and 3.9 s at worst}, to follow the mean of a longest or largest value; else nothing. */
    static String andWorst(MeasureSummary summary) {
        Measure measure = summary.measure();
        boolean tells = Means.isExtreme(measure)
                && !Quantities.format(worstValue(summary), measure.unit()).equals(value(summary))
                && summary.min() < summary.max()
                && measure.better() != Measure.Better.NEITHER
                && !summary.hasLowerBounds();
        return tells ? " and " + Quantities.format(worstValue(summary), measure.unit()) + " at worst" : "";
    }

    /** Returns words such as {@code in the worst of 20 trials, the longest outage was 3.9 s}; empty if that is near the mean. */
    static Optional<String> worst(MeasureSummary summary) {
        Measure measure = summary.measure();
        double worst = worstValue(summary);
        boolean far =
                Math.abs(worst - summary.mean().value()) > FAR * summary.mean().value()
                        && measure.better() != Measure.Better.NEITHER
                        && !measure.is(Traits.Kind.INDICATOR)
                        && !summary.hasLowerBounds();
        return Optional.of(
                        "in the worst of " + CountText.grouped(summary.samples().size(), "trial") + ", the "
                                + Words.phrase(measure) + " was " + Quantities.format(worst, measure.unit()))
                .filter(any -> far);
    }

    private static double worstValue(MeasureSummary summary) {
        return summary.measure().better() == Measure.Better.HIGHER ? summary.min() : summary.max();
    }

    /** Names a measure whose values in several variants follow. */
    static String subject(RunRecord run, Measure measure) {
        return (Means.needsSaying(run, measure) ? "on average, the " : "the ") + Words.phrase(measure);
    }

    /** States the mean as a number, even if it is 0. */
    static String mean(VariantRecord variant, MeasureSummary summary, boolean interval) {
        boolean ofShard = OF_WORST_SHARD.contains(summary.measure().name())
                && Variants.summary(variant, ShardMeasures.NO_MAJORITY_MAX).isPresent();
        return (ofShard ? "in the worst shard, " : "") + plainMean(variant, summary, interval);
    }

    private static String plainMean(VariantRecord variant, MeasureSummary summary, boolean interval) {
        Measure measure = summary.measure();
        int values = summary.samples().size();
        if (isUnended(summary)) {
            return Bottlenecks.isEndless(measure, variant) ? endless(measure) : unended(summary);
        } else if (summary.hasLowerBounds()) {
            return stated(measure, value(summary)) + " on average (a lower bound in "
                    + summary.censored().size() + " of " + values + " trials)";
        }
        String value = interval && summary.min() < summary.max()
                ? Quantities.value(summary.mean(), measure.unit())
                : value(summary);
        boolean isMean =
                summary.min() < summary.max() && (Means.isExtreme(measure) || PooledPercentile.isPercentile(measure));
        return stated(measure, value)
                + (isMean ? " on average" : "")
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
                ? "the " + Words.phrase(measure) + " was " + least + " or more, and the trial ended too early to tell"
                : Words.owned(measure, measure.traits().ifUnended().replace("%s", least));
    }

    private static String stated(Measure measure, String value) {
        String clause = measure.traits().clause();
        return clause.isEmpty()
                ? "the " + Words.phrase(measure) + " was " + value
                : Words.owned(measure, clause.replace("%s", value));
    }
}
