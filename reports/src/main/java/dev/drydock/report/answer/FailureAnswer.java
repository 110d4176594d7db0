package dev.drydock.report.answer;

import dev.drydock.protocol.text.CountText;
import dev.drydock.record.Checks;
import dev.drydock.record.Ending;
import dev.drydock.record.MeasureSummary;
import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.record.course.Completeness;
import dev.drydock.report.wording.EndingWords;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.report.wording.WrittenBound;
import dev.drydock.verdict.Bound;
import dev.drydock.verdict.Endings;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** States in a sentence what failed in a run. */
public final class FailureAnswer {
    private static final int MOST_NAMED = 3;

    private FailureAnswer() {}

    /**
     * States the first failure and names the others, such as {@code Failed: the history is not linearizable in 2 of 4
     * trials. Also failed: p99(write) < 400ms.}
     */
    static String of(RunRecord run, List<Failure> failures) {
        Failure first = failures.getFirst();
        long alike = failures.stream()
                .filter(each -> each.what().equals(first.what()))
                .count();
        List<String> others = failures.stream()
                .map(Failure::what)
                .distinct()
                .filter(what -> !what.equals(first.what()))
                .toList();
        int more = others.size() - MOST_NAMED;
        return "Failed: " + clause(run, first)
                + ending(run, first).map(FailureAnswer::reason).orElseGet(() -> missing(first))
                + (alike == 1 ? "" : ", and the same with " + CountText.of(alike - 1, "other variant"))
                + "."
                + (others.isEmpty()
                        ? ""
                        : " Also failed: " + others.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                                + (more > 0 ? " and " + more + " more" : "") + ".");
    }

    /** States one failure in a sentence. */
    public static String sentence(RunRecord run, Failure failure) {
        return RunOutcome.capital(clause(run, failure)) + ".";
    }

    private static String clause(RunRecord run, Failure failure) {
        String label = failure.label().isEmpty() ? "" : "with " + failure.label() + ", ";
        Optional<Ending> ending = ending(run, failure);
        if (ending.isPresent()) {
            return label + EndingWords.counted(ending.get(), run.variants().get(failure.variant()));
        }
        return label
                + (failure.isOfCheck()
                        ? check(failure) + " " + failure.extent()
                        : measured(run, failure).orElse(failure.what() + " was not met: " + failure.cause()));
    }

    /** Returns the state that the system is left in, if that is what failed. */
    private static Optional<Ending> ending(RunRecord run, Failure failure) {
        return Endings.of(run.variants().get(failure.variant())).stream()
                .filter(ending -> failure.what().equals(Completeness.NAME)
                        && ending.fails()
                        && !ending.state().isFailedUpdate())
                .findFirst();
    }

    private static String reason(Ending ending) {
        return ending.reason().isEmpty() ? "" : " (" + ending.reason().split("; ", 2)[0] + ")";
    }

    /** Returns the first thing that did not happen, without the advice that may follow it. */
    private static String missing(Failure failure) {
        return failure.isOfCheck()
                        && failure.what().equals(Completeness.NAME)
                        && !failure.cause().isEmpty()
                ? " (" + failure.cause().split("; | \\(", 2)[0] + ")"
                : "";
    }

    private static String check(Failure failure) {
        if (failure.isOfHistory()) {
            return "the history is not linearizable";
        }
        return switch (failure.what()) {
            case Checks.ECHOED -> "a text did not come back unchanged";
            case Checks.UNIQUE -> "ids were not unique";
            case Checks.CONVERGED -> "the check of convergence failed";
            case Checks.LOGGED -> "the check of the logs failed";
            case Checks.CONSISTENT -> "the transactions broke their level of consistency";
            case ClientProgress.NAME -> "clients made no progress";
            case Checks.CATCHES_UP -> "a node did not catch up (" + Checks.CATCHES_UP + ")";
            case Checks.ACCOUNTED -> "not all requests are accounted for";
            case Completeness.NAME -> "not everything happened that was planned";
            default -> failure.what() + " was violated";
        };
    }

    /** Compares the measured value with the bound, if every trial has one and that is what broke the bound. */
    private static Optional<String> measured(RunRecord run, Failure failure) {
        VariantRecord variant = run.variants().get(failure.variant());
        return Bound.of(failure.what(), variant)
                .flatMap(bound -> summary(variant, bound)
                        .map(summary ->
                                Findings.mean(variant, summary) + contrast(summary, WrittenBound.words(bound))));
    }

    /** "Instead of" must follow a value, and a time that never ended has none. */
    private static String contrast(MeasureSummary summary, String bound) {
        return Findings.isUnended(summary) ? " (expected: " + bound + ")" : " instead of " + bound;
    }

    private static Optional<MeasureSummary> summary(VariantRecord variant, Bound bound) {
        return Variants.summary(variant, bound.measure().name())
                .filter(summary -> summary.samples().size() == variant.trialsDone()
                        && !bound.isMetBy(summary.mean().value()));
    }
}
