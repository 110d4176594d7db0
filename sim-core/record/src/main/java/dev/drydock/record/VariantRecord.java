package dev.drydock.record;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.HdrHistogram.Histogram;

/**
 * One variant of a scenario: one combination of the values in a sweep, or the scenario itself if there is no sweep.
 *
 * @param settings the values that distinguish it, by key; empty without a sweep
 * @param traceHash hash of the trace hashes of all trials, in order
 * @param trialsDone number of completed trials
 * @param summary each measure over all completed trials
 * @param verdicts one per check: broken if any trial broke it (the detail names the trial), held if it held in all
 * @param trials the trials stored with their timelines and series: the first few, and each in which a check was broken
 * @param latencies latencies of all trials together, in nanoseconds from the intended start, by kind of operation
 *     ({@code read}, {@code write}, {@code cas}); stored in a separate file
 * @param known exact values from queueing theory; empty if the variant is not equivalent to a known queue
 * @param durationNanos of each trial; 0 if it is that of the run
 * @param causes why requests were lost or repeated, the most frequent first; empty in runs of versions before 0.4
 * @param times where the time of successful requests went
 * @param refused the keys whose values the real system would refuse
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record VariantRecord(
        SortedMap<String, String> settings,
        String traceHash,
        int trialsDone,
        List<MeasureSummary> summary,
        List<Verdict> verdicts,
        List<Expectation> expectations,
        List<TrialRecord> trials,
        SortedMap<String, Histogram> latencies,
        List<KnownValue> known,
        long durationNanos,
        List<CauseSummary> causes,
        List<TimeSpent> times,
        List<String> refused) {
    public VariantRecord {
        causes = List.copyOf(causes);
        times = List.copyOf(times);
        refused = List.copyOf(refused);
        summary = List.copyOf(summary);
        verdicts = List.copyOf(verdicts);
        expectations = List.copyOf(expectations);
        trials = List.copyOf(trials);
        known = List.copyOf(known);
    }

    /** Creates a variant without refused values. */
    public VariantRecord(
            SortedMap<String, String> settings,
            String traceHash,
            int trialsDone,
            List<MeasureSummary> summary,
            List<Verdict> verdicts,
            List<Expectation> expectations,
            List<TrialRecord> trials,
            SortedMap<String, Histogram> latencies,
            List<KnownValue> known,
            long durationNanos,
            List<CauseSummary> causes,
            List<TimeSpent> times) {
        this(
                settings,
                traceHash,
                trialsDone,
                summary,
                verdicts,
                expectations,
                trials,
                latencies,
                known,
                durationNanos,
                causes,
                times,
                List.of());
    }

    /** Creates a variant without causes. */
    public VariantRecord(
            SortedMap<String, String> settings,
            String traceHash,
            int trialsDone,
            List<MeasureSummary> summary,
            List<Verdict> verdicts,
            List<Expectation> expectations,
            List<TrialRecord> trials,
            SortedMap<String, Histogram> latencies,
            List<KnownValue> known,
            long durationNanos) {
        this(
                settings,
                traceHash,
                trialsDone,
                summary,
                verdicts,
                expectations,
                trials,
                latencies,
                known,
                durationNanos,
                List.of(),
                List.of());
    }

    /** Creates a variant whose trials have the duration of the run. */
    public VariantRecord(
            SortedMap<String, String> settings,
            String traceHash,
            int trialsDone,
            List<MeasureSummary> summary,
            List<Verdict> verdicts,
            List<Expectation> expectations,
            List<TrialRecord> trials,
            SortedMap<String, Histogram> latencies,
            List<KnownValue> known) {
        this(settings, traceHash, trialsDone, summary, verdicts, expectations, trials, latencies, known, 0);
    }

    /** Creates a variant without exact values from theory. */
    public VariantRecord(
            SortedMap<String, String> settings,
            String traceHash,
            int trialsDone,
            List<MeasureSummary> summary,
            List<Verdict> verdicts,
            List<Expectation> expectations,
            List<TrialRecord> trials,
            SortedMap<String, Histogram> latencies) {
        this(settings, traceHash, trialsDone, summary, verdicts, expectations, trials, latencies, List.of());
    }

    /** Returns this variant with other summaries of its measures. */
    public VariantRecord withSummary(List<MeasureSummary> other) {
        return VariantRecordBuilder.builder(this).summary(other).build();
    }

    /** Returns this variant with its checks alone. */
    public VariantRecord withoutExpectations() {
        return VariantRecordBuilder.builder(this).expectations(List.of()).build();
    }

    /** Returns this variant with other latencies. */
    public VariantRecord withLatencies(SortedMap<String, Histogram> other) {
        return VariantRecordBuilder.builder(this).latencies(other).build();
    }

    /** Returns this variant with other words for the results of its expectations and checks. */
    public VariantRecord reworded(UnaryOperator<String> words) {
        return VariantRecordBuilder.builder(this)
                .verdicts(reworded(verdicts, words))
                .expectations(
                        expectations.stream().map(each -> each.reworded(words)).toList())
                .trials(trials.stream()
                        .map(trial -> trial.withVerdicts(reworded(trial.verdicts(), words)))
                        .toList())
                .build();
    }

    private static List<Verdict> reworded(List<Verdict> verdicts, UnaryOperator<String> words) {
        return verdicts.stream().map(each -> each.reworded(words)).toList();
    }
}
