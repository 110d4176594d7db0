package dev.drydock.scenario.run;

import dev.drydock.record.BlockStore;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Expectation;
import dev.drydock.record.History;
import dev.drydock.record.MeasureCatalogue;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.Staleness;
import dev.drydock.record.files.Digest;
import dev.drydock.scenario.EntryMeasures;
import dev.drydock.scenario.Expect;
import dev.drydock.scenario.Variant;
import dev.drydock.scenario.theory.Theory;
import dev.drydock.verdict.BoundJudge;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.HdrHistogram.Histogram;

/** Accumulates the trials of one variant, in their order. */
final class VariantTally {
    private final Variant variant;

    /** Number of first trials that are kept with their course, and maximum number of further ones with violations. */
    private final int keeps;

    private final TrialRows rows;
    private final SampleTally samples;
    private final BoundTally bounds;
    private final List<Expect> expects;
    private final SortedMap<String, Histogram> latencies = new TreeMap<>();
    private final VerdictTally verdicts = new VerdictTally();
    private final CauseTally causes = new CauseTally();
    private final Digest hashes = new Digest();
    private final List<TrialRecord> kept = new ArrayList<>();
    private History firstHistory = new History(List.of());
    private int brokenKept;
    private int staleTrials;
    private int trials;
    private long events;
    private long simulatedNanos;

    VariantTally(Variant variant, MeasureCatalogue declared, int keeps, BlockStore blocks) {
        MeasureCatalogue measures = EntryMeasures.withQueues(variant.scenario().services(), declared);
        this.variant = variant;
        this.keeps = keeps;
        this.rows = new TrialRows(blocks);
        this.expects = variant.expectations();
        double confidence = variant.scenario().measure().confidence();
        long durationNanos = variant.scenario().durationNanos();
        this.samples = new SampleTally(measures, confidence, durationNanos, blocks);
        this.bounds = new BoundTally(variant, measures, blocks, samples, latencies);
        named(number -> "trial " + number + " (seed " + seedOf(number) + ")");
    }

    long seedOf(int number) {
        return TrialSeeds.of(variant.scenario().seed(), number);
    }

    /**
     * @param names descriptions of trials for messages, by number
     */
    void named(IntFunction<String> names) {
        verdicts.named(names);
    }

    /** Describes a trial for messages. */
    String named(int number) {
        return verdicts.named(number);
    }

    void add(CheckedTrial trial) {
        TrialRecord record = trial.record();
        trials++;
        events += record.events();
        simulatedNanos += record.simulatedNanos();
        hashes.add(record.traceHash());
        rows.add(record);
        samples.add(record.measures(), record.censored());
        bounds.add(trial);
        trial.latencies().forEach((kind, histogram) -> latencies.merge(kind, histogram, VariantTally::sum));
        verdicts.add(record);
        staleTrials += record.measures().getOrDefault(Staleness.STALE_READS, 0.0) > 0 ? 1 : 0;
        causes.add(record);
        if (trials == 1) {
            firstHistory = trial.history();
        }
        if (trials <= keeps) {
            kept.add(withFirstConflict(record));
        } else if (trial.hasFailedCheck() && brokenKept < keeps) {
            brokenKept++;
            kept.add(withFirstConflict(record));
        }
    }

    /** Keeps the reason of the first violation only, because the others are usually alike. */
    private TrialRecord withFirstConflict(TrialRecord record) {
        if (record.conflict() == null) {
            return record;
        }
        boolean isFirst = kept.stream().allMatch(earlier -> earlier.conflict() == null);
        return isFirst ? record : record.withConflict(null);
    }

    private static Histogram sum(Histogram into, Histogram more) {
        into.add(more);
        return into;
    }

    int trials() {
        return trials;
    }

    /** Summarises a measure over the trials so far; empty if none has a value. */
    Optional<MeasureSummary> summary(String measure) {
        return samples.summary(measure);
    }

    Iterator<TrialRows.Row> rows() {
        return rows.iterator();
    }

    /** See {@link SampleTally#missing}. */
    List<Integer> missing(String measure) {
        return samples.missing(measure);
    }

    /** Returns the judge of the variant's bounds, for the trials so far. */
    BoundJudge judge() {
        return bounds.judge();
    }

    long events() {
        return events;
    }

    long simulatedNanos() {
        return simulatedNanos;
    }

    /** The operations of the clients in the first trial. */
    History firstHistory() {
        return firstHistory;
    }

    VariantRecord record() {
        List<MeasureSummary> summary = samples.summaries();
        List<Verdict> all = verdicts.verdicts();
        return new VariantRecord(
                variant.settings(),
                hashes.brief(),
                trials,
                summary,
                Judgement.withoutExpected(expects, all),
                trials == 0
                        ? unjudged()
                        : Judgement.of(
                                expects,
                                new BoundWords(judge(), variant.scenario().services()),
                                Judgement.withLinearizable(all, staleTrials, trials),
                                trials),
                kept,
                latencies,
                Theory.of(variant.scenario(), summary),
                variant.scenario().durationNanos(),
                causes.causes(),
                causes.times(),
                variant.refused());
    }

    private List<Expectation> unjudged() {
        return expects.stream()
                .map(expect -> Expectation.of(Verdict.notChecked(expect.text(), "no trial was finished")))
                .toList();
    }
}
