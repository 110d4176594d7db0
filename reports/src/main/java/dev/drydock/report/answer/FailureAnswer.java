package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Checks;
import dev.drydock.record.Ending;
import dev.drydock.record.Expectation;
import dev.drydock.record.Measure;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Violation;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.record.course.Completeness;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Quantities;
import dev.drydock.report.wording.SettingWords;
import dev.drydock.report.wording.Words;
import dev.drydock.report.wording.WrittenBound;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Optional;

/** States in a sentence what failed in a run. */
public final class FailureAnswer {

    private FailureAnswer() {}

    /**
     * States the first failure, and then names the others.
     *
     * @param leads false if it follows another result, and so leaves out the values
     */
    static List<String> of(RunRecord run, boolean leads) {
        List<Failure> failures = Failure.of(run);
        Failure first = failures.getFirst();
        List<VariantRecord> alike = failures.stream()
                .filter(each -> each.what().equals(first.what()))
                .map(each -> run.variants().get(each.variant()))
                .toList();
        List<String> others = failures.stream()
                .map(each -> Words.code(each.what()))
                .distinct()
                .skip(1)
                .toList();
        String clause = leads || first.isOfCheck()
                ? clause(run, first, false)
                        + reason(run, first)
                        + (alike.size() == 1
                                ? ""
                                : "; " + CountText.of(alike.size() - 1, "other variant") + " failed the same "
                                        + (first.isOfCheck() ? "check" : "expectation"))
                : "the expectation " + Words.code(first.what()) + " was not met in " + extent(run, first, alike.size());
        String sentence = EndingWords.capital(clause, run) + ".";
        return others.isEmpty() ? List.of(sentence) : List.of(sentence, "Also failed: " + Words.few(others) + ".");
    }

    /** Counts the variants that missed an expectation among those that have it, so that no other seems to have met it. */
    private static String extent(RunRecord run, Failure failure, int missed) {
        long judged = run.variants().stream()
                .filter(variant -> variant.expectations().stream()
                        .anyMatch(each -> each.text().equals(failure.what())))
                .count();
        if (judged == run.variants().size()) {
            return missed + " of " + judged + " variants";
        }
        return (missed == judged
                        ? judged == 1 ? "the only variant" : "any variant"
                        : missed + " of the " + judged + " variants")
                + " that it applies to";
    }

    /** States one failure in a sentence. */
    public static String sentence(RunRecord run, Failure failure) {
        return Words.sentence(clause(run, failure, true));
    }

    /** Within an answer, it leaves the interval to the tables, and losses and backlogs to their own findings. */
    private static String clause(RunRecord run, Failure failure, boolean alone) {
        String label = new SettingWords(run).with(List.of(run.variants().get(failure.variant())));
        Optional<Ending> ending = ending(run, failure);
        if (ending.isPresent()) {
            return label + EndingWords.counted(ending.get(), run.variants().get(failure.variant()));
        }
        return label
                + (failure.isOfCheck()
                        ? check(failure) + " " + failure.extent()
                        : bound(run.variants().get(failure.variant()), failure, alone));
    }

    /** Returns the state that the system is left in, if that is what failed. */
    private static Optional<Ending> ending(RunRecord run, Failure failure) {
        return Endings.of(run.variants().get(failure.variant())).stream()
                .filter(ending -> failure.what().equals(Completeness.NAME)
                        && ending.fails()
                        && !ending.state().isFailedUpdate())
                .findFirst();
    }

    /** Returns the shard that failed, or why the system is not whole, or else the first thing that did not happen. */
    private static String reason(RunRecord run, Failure failure) {
        String reason = ending(run, failure)
                .map(Ending::cause)
                .orElse(failure.isOfCheck() && failure.what().equals(Completeness.NAME) ? failure.gist() : "");
        int shard = failure.violation().map(Violation::shard).orElse(0);
        if (shard > 0) {
            return " (" + (failure.failed() > 1 ? "first in " : "") + "shard " + shard + ")";
        }
        return reason.isEmpty() ? "" : " (" + reason + ")";
    }

    private static String check(Failure failure) {
        return switch (failure.what()) {
            case Checks.LINEARIZABLE -> "the history was not linearizable";
            case Checks.LINEARIZABLE_WRITES -> "the history had an anomaly that stale reads do not explain";
            case Checks.ECHOED -> "an echo did not match its request";
            case Checks.UNIQUE -> "ids were not unique";
            case Checks.CONVERGED -> "the convergence check failed";
            case Checks.LOGGED -> "the log check failed";
            case Checks.CONSISTENT -> "the transactions violated their consistency level";

            case ClientProgress.NAME -> "clients made no progress";
            case Checks.CATCHES_UP -> "a node did not catch up (" + Checks.CATCHES_UP + ")";
            case Checks.CAPACITY -> "a node did more than its resources allow";
            case Checks.ACCOUNTED -> "not all requests are accounted for";
            case Completeness.NAME -> "not all planned events happened";
            default -> failure.what() + " was violated";
        };
    }

    private static String bound(VariantRecord variant, Failure failure, boolean alone) {
        Optional<MeasureSummary> value = value(failure.what(), variant);
        if (value.isPresent()) {
            String expected =
                    WrittenBound.words(Bound.of(failure.what(), variant).orElseThrow());
            // "Instead of" must follow a value, and a time that never ended has none.
            return MeasureWords.mean(variant, value.get(), alone)
                    + (alone ? "" : MeasureWords.andWorst(value.get()))
                    + (alone && !MeasureWords.isUnended(value.get())
                            ? " instead of " + expected
                            : " (expected: " + expected + ")");
        }
        return "the expectation " + Words.code(failure.what()) + " was not met"
                + variant.expectations().stream()
                        .filter(each -> !alone && each.text().equals(failure.what()) && each.grounds() != null)
                        .map(Expectation::grounds)
                        .findFirst()
                        .map(grounds -> switch (grounds.cause()) {
                            case LOST, UNANSWERED -> ", counting losses";
                            case BACKLOG -> "";
                            case LATE ->
                                ": " + Quantities.format(grounds.mean().value(), Measure.Unit.SHARE)
                                        + " were slower or lost";
                            default -> ": " + failure.cause();
                        })
                        .orElse(": " + failure.cause());
    }

    /** Returns the values of a bounded measure, if every trial has one and their mean is what broke the bound. */
    static Optional<MeasureSummary> value(String expectation, VariantRecord variant) {
        return Bound.of(expectation, variant)
                .flatMap(bound -> Variants.summary(variant, bound.measure().name())
                        .filter(summary -> summary.samples().size() == variant.trialsDone()
                                && !bound.isMetBy(summary.mean().value())));
    }
}
