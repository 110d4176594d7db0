package dev.drydock.report.wording;

import dev.drydock.record.Anomaly;
import dev.drydock.record.Checks;
import dev.drydock.record.Circumstance;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialCommand;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantNames;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.course.Completeness;
import dev.drydock.verdict.BrokenCondition;
import dev.drydock.verdict.Moment;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An expectation that was not met, or a check that failed.
 *
 * @param variant position of the variant in the run
 * @param label of the variant, empty if it is the only one
 * @param what the expectation or the name of the check
 * @param cause what broke the check in the first trial that failed, or the measured result
 * @param failed number of trials in which the check failed; 0 for other expectations
 * @param trials number of trials of the variant
 * @param first the first trial in which the check failed, if the record has it
 * @param command repeats that trial; empty if that is impossible, as in a live run or in real time
 */
public record Failure(
        int variant,
        String label,
        String what,
        String cause,
        int failed,
        int trials,
        Optional<TrialRecord> first,
        String command) {
    /** Lists all failures of a run, the gravest first. */
    public static List<Failure> of(RunRecord run) {
        List<String> labels = VariantNames.labels(run);
        return BrokenCondition.of(run).stream()
                .map(each -> of(run, labels.size() == 1 ? "" : labels.get(each.variant()), each))
                .toList();
    }

    private static Failure of(RunRecord run, String label, BrokenCondition condition) {
        int index = condition.variant();
        VariantRecord variant = run.variants().get(index);
        List<TrialRecord> broken = variant.trials().stream()
                .filter(trial -> condition.check().isPresent()
                        && result(trial, condition.what()).isPresent())
                .toList();
        Optional<TrialRecord> first = broken.stream().findFirst();
        return new Failure(
                index,
                label,
                condition.what(),
                first.flatMap(trial -> result(trial, condition.what()))
                        .map(Verdict::detail)
                        .orElse(condition.detail()),
                Math.max(
                        condition
                                .check()
                                .map(check -> check.violation().trials())
                                .orElse(0),
                        broken.size()),
                variant.trialsDone(),
                first,
                first.filter(any -> Circumstance.UNREPEATABLE.of(run).isEmpty())
                        .map(trial -> TrialCommand.of(run, index, trial.number()))
                        .orElse(""));
    }

    private static Optional<Verdict> result(TrialRecord trial, String check) {
        return Verdict.failed(trial.verdicts(), check);
    }

    /** Returns when the check failed in the first such trial; empty if the record does not have it. */
    public OptionalLong moment() {
        return first.flatMap(trial -> result(trial, what).map(broken -> Moment.of(trial, broken)))
                .orElse(OptionalLong.empty());
    }

    /** Returns how the check was broken in the first such trial; empty if the record does not have that. */
    public Optional<Violation> violation() {
        return first.flatMap(trial -> result(trial, what)).map(Verdict::violation);
    }

    /** Returns the first thing that went wrong, without its time or advice. */
    public String gist() {
        return first.flatMap(trial -> result(trial, what)).map(Verdict::gist).orElse(cause);
    }

    /** Returns the transactions that broke the check in the first such trial; empty for other checks. */
    public Optional<Anomaly> anomaly() {
        return first.flatMap(trial -> result(trial, what)).map(Verdict::anomaly);
    }

    /** Returns true if clients saw a wrong result, in any kind of workload. */
    public boolean isOfAnswers() {
        return Checks.OF_ANSWERS.contains(what);
    }

    /** Returns true for a history that is not linearizable. */
    public boolean isOfHistory() {
        return Checks.isOfLinearizability(what);
    }

    /** Returns true for a rule of the protocol. */
    public boolean isOfInvariant() {
        return isOfCheck() && Checks.covers(Checks.INVARIANTS, what);
    }

    /** Returns true for a check of each trial, and false for an expectation about a measure. */
    public boolean isOfCheck() {
        return failed > 0;
    }

    /** Returns the cause as a sentence. If it begins with the name of a node or service, the name stays as it is. */
    public String causeSentence() {
        boolean name = what.equals(Completeness.NAME) || cause.matches("(?s)\\S*\\d.*");
        return (name ? cause : RunOutcome.capital(cause)) + ".";
    }

    /** Returns in how many trials a check failed, such as {@code in 3 of 20 trials}; empty for other expectations. */
    public String extent() {
        return !isOfCheck() ? "" : trials == 1 ? "in the only trial" : "in " + failed + " of " + trials + " trials";
    }

    /** Returns the words after the name of a check, such as {@code failed in 3 of 20 trials}; empty for other expectations. */
    public String outcome() {
        return isOfCheck() ? "failed " + extent() : "";
    }
}
