package dev.drydock.scenario.run;

import dev.drydock.check.cause.HistoryResult;
import dev.drydock.check.running.RunningLinearizability;
import dev.drydock.check.running.StaleReadsCheck;
import dev.drydock.record.CheckedTrial;
import dev.drydock.record.Checks;
import dev.drydock.record.History;
import dev.drydock.record.MeasureProvider;
import dev.drydock.record.RunningCheck;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.TrialRecordBuilder;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.measure.HistoryLimit;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.shard.ShardVerdicts;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the histories of trials: that of a short one when it has ended, that of a long one while it runs. */
final class TrialChecks {
    /** The most operations of a short trial, and those that are kept of a history that is too long: about 35 MB. */
    private static final int MOST_KEPT = 250_000;

    /** The most operations of the history that a run writes to its folder whole. */
    private static final int MOST_WRITTEN = 1_000_000;

    /** Number of operations between two checks of a long trial. */
    private static final int PIECE = 50_000;

    private TrialChecks() {}

    /**
     * Creates a trial that has not started, and whose history is checked while it runs if it gets long.
     *
     * @param written true if the run keeps the history of this trial
     * @param measures of plug-ins; the whole history is kept if one of them may read it
     */
    static TrialRun prepare(TrialSpec spec, long seed, boolean written, List<MeasureProvider> measures) {
        boolean read = measures.stream().anyMatch(MeasureProvider::readsHistory);
        return limited(
                Trials.of(spec, seed, null), spec, read ? Integer.MAX_VALUE : written ? MOST_WRITTEN : MOST_KEPT);
    }

    /**
     * Lets a trial that has not started check its history while it runs, if it gets long.
     *
     * @param whole the most operations of a history that it keeps whole
     */
    static TrialRun limited(TrialRun run, TrialSpec spec, int whole) {
        for (Part part : run.parts()) {
            RunningCheck check = spec.readsMayBeStale()
                    ? new StaleReadsCheck(spec.measure().warmupNanos())
                    : new RunningLinearizability();
            part.limit(new HistoryLimit(MOST_KEPT, PIECE, check, whole));
        }
        return run;
    }

    /** Says what is missing in the history that a run keeps; empty if nothing is. */
    static Optional<String> note(History first) {
        if (!first.exchanges().isEmpty()) {
            return Optional.of(String.format(
                            Locale.ROOT,
                            "All operations of the first trial were checked, but history.csv lacks the last %,d before"
                                    + " any final reads; drydock replay FOLDER --history FILE writes all.",
                            first.omitted()))
                    .filter(any -> first.omitted() > 0);
        }
        int kept = first.operations().size();
        return first.omitted() == 0
                ? Optional.empty()
                : Optional.of(String.format(
                        Locale.ROOT,
                        "The check of linearizability received all %,d operations of the first trial, which are too many"
                                + " for history.edn. history-start.edn has the first %,d; drydock replay FOLDER"
                                + " --history FILE writes all.",
                        kept + first.omitted(),
                        kept));
    }

    /**
     * Adds the measures of plug-ins, checks the history, and drops what a run does not keep of this trial.
     *
     * @param variant from 0
     */
    static CheckedTrial kept(TrialOutcome outcome, TrialSpec spec, int variant, int number, Protocols protocols) {
        CheckedTrial trial = of(
                ProvidedMeasures.added(withStaleReads(outcome, spec), spec.measure(), protocols.measureProviders()),
                spec);
        CheckedTrial slim = hasHistory(variant, number) ? trial : trial.withoutHistory();
        return number <= KeptTrials.MOST || trial.hasFailedCheck() ? slim : slim.withoutCourse();
    }

    /** Returns true for the one trial whose history a run keeps; variants count from 0. */
    static boolean hasHistory(int variant, int number) {
        return variant == 0 && number == 1;
    }

    /** Checks and measures a history whose reads may be stale, unless that was done while the trial ran. */
    static TrialOutcome withStaleReads(TrialOutcome outcome, TrialSpec spec) {
        if (!spec.readsMayBeStale() || outcome.history().operations().isEmpty() || isChecked(outcome)) {
            return outcome;
        }
        StaleReadsCheck check =
                StaleReadsCheck.of(outcome.history(), spec.measure().warmupNanos());
        SortedMap<String, Double> measures = new TreeMap<>(outcome.record().measures());
        check.measure(measures);
        List<Verdict> verdicts = new ArrayList<>(outcome.record().verdicts());
        verdicts.add(check.verdict());
        return outcome.with(
                TrialRecordBuilder.builder(outcome.record())
                        .measures(measures)
                        .verdicts(verdicts)
                        .conflict(check.conflict().orElse(null))
                        .build(),
                outcome.history());
    }

    /** Like the method without a specification, and names the shard in which the history is wrong. */
    static CheckedTrial of(TrialOutcome outcome, TrialSpec spec) {
        CheckedTrial trial = of(outcome);
        TrialRecord record = trial.record();
        if (record.conflict() == null
                || spec.cluster().flatMap(cluster -> cluster.group().shards()).isEmpty()) {
            return trial;
        }
        int shard = spec.cluster()
                .orElseThrow()
                .division()
                .shardOf(record.conflict().key());
        List<Verdict> named = record.verdicts().stream()
                .map(each -> each.status() == Verdict.Status.BROKEN && Checks.isOfLinearizability(each.name())
                        ? ShardVerdicts.in(shard, each)
                        : each)
                .toList();
        return new CheckedTrial(record.withVerdicts(named), trial.history(), trial.latencies(), trial.withUnanswered());
    }

    /** Checks the history of a trial, if it has clients and has not been checked. */
    static CheckedTrial of(TrialOutcome outcome) {
        TrialRecord record = outcome.record();
        if (!outcome.history().operations().isEmpty() && !isChecked(outcome)) {
            HistoryResult result = HistoryResult.of(outcome.history());
            List<Verdict> verdicts = new ArrayList<>(record.verdicts());
            verdicts.replaceAll(each -> restingOn(result.verdict(), each));
            verdicts.add(result.verdict());
            record =
                    record.withVerdicts(verdicts).withConflict(result.conflict().orElse(null));
        }
        return new CheckedTrial(record, outcome.history(), outcome.latencies(), outcome.withUnanswered());
    }

    /** Only the check of the history shows that the keys which a live run read back had the right values. */
    private static Verdict restingOn(Verdict history, Verdict verdict) {
        return verdict.name().equals(Checks.DURABLE)
                        && verdict.status() == Verdict.Status.HELD
                        && history.status() != Verdict.Status.HELD
                ? Verdict.notChecked(
                        Checks.DURABLE,
                        "every key was read back, but the history did not pass its check, so writes may be lost")
                : verdict;
    }

    private static boolean isChecked(TrialOutcome outcome) {
        return outcome.record().verdicts().stream().anyMatch(verdict -> Checks.OF_ANSWERS.contains(verdict.name()));
    }
}
