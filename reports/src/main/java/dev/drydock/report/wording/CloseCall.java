package dev.drydock.report.wording;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Estimate;
import dev.drydock.record.Expectation;
import dev.drydock.record.Grounds;
import dev.drydock.record.Measure;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.verdict.RunVerdict;
import dev.drydock.verdict.Variants;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A bound that more trials could turn, and with it the result of the run.
 *
 * @param variant position in the run
 */
record CloseCall(RunRecord run, int variant, Expectation expectation) {
    /** Says how close the closest was, and how many trials would settle all; empty if none was close. */
    static Optional<String> of(RunRecord run) {
        if (!RunVerdict.isClose(run)) {
            return Optional.empty();
        }
        Verdict.Status status =
                RunVerdict.status(run) == Verdict.Status.BROKEN ? Verdict.Status.BROKEN : Verdict.Status.HELD;
        List<CloseCall> calls = IntStream.range(0, run.variants().size())
                .boxed()
                .flatMap(i -> run.variants().get(i).expectations().stream()
                        .filter(each -> each.status() == status && RunVerdict.isClose(each))
                        .map(each -> new CloseCall(run, i, each)))
                .toList();
        return calls.stream()
                .max(Comparator.comparingInt(call -> call.expectation.grounds().trialsToDecide()))
                .map(closest -> closest.words()
                        + (calls.size() == 1
                                ? ""
                                : ". "
                                        + CountText.grouped(
                                                calls.size() - 1, "other expectation was", "other expectations were")
                                        + " also close")
                        + ". " + closest.advice());
    }

    private String words() {
        Grounds grounds = expectation.grounds();
        VariantRecord record = run.variants().get(variant);
        String with = new SettingWords(run).with(List.of(record));
        return RunOutcome.capital(with + Words.code(expectation.text()))
                + (grounds.cause() == Grounds.Cause.BACKLOG ? " needs more trials: " : " is too close to call: ")
                + switch (grounds.cause()) {
                    case FEW_REQUESTS -> "there were too few requests";
                    case BACKLOG -> "the backlog kept growing in " + value(Measure.Unit.SHARE, "of the trials");
                    case LOST, LATE -> "it was missed by " + value(Measure.Unit.SHARE, "of the requests");
                    default ->
                        "the result was "
                                + value(
                                        Variants.summary(record, grounds.measure())
                                                .map(summary ->
                                                        summary.measure().unit())
                                                .orElse(Measure.Unit.NANOSECONDS),
                                        "");
                };
    }

    private String value(Measure.Unit unit, String of) {
        Estimate mean = expectation.grounds().mean();
        return (Quantities.value(mean, unit) + " " + of).strip() + Words.interval(mean, unit);
    }

    private String advice() {
        int trials = expectation.grounds().trialsToDecide();
        return trials < Grounds.MAX_TRIALS
                ? "Try --trials " + trials + " to settle it."
                : "Even --trials " + trials + " may not settle it.";
    }
}
