package dev.drydock.report.matrix;

import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.RunOutcome;
import dev.drydock.verdict.Variants;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A check that failed for some variants of a matrix.
 *
 * @param name of the check
 * @param failures by position of the variant
 */
record FailedCheck(String name, Map<Integer, Failure> failures) {

    /** Result for one variant. */
    record Cell(Verdict.Status status, String text) {}

    /** Lists the checks that failed for any variant. */
    static List<FailedCheck> of(RunRecord run) {
        List<Failure> failures =
                Failure.of(run).stream().filter(Failure::isOfCheck).toList();
        return failures.stream()
                .map(Failure::what)
                .distinct()
                .map(name -> new FailedCheck(
                        name,
                        failures.stream()
                                .filter(failure -> failure.what().equals(name))
                                .collect(Collectors.toMap(Failure::variant, failure -> failure))))
                .toList();
    }

    String title() {
        return RunOutcome.capital(name);
    }

    /** Returns the result for a variant; empty if it has no such check. */
    Optional<Cell> cell(RunRecord run, int variant) {
        return Variants.verdict(run.variants().get(variant), name)
                .map(verdict -> new Cell(verdict.status(), text(variant, verdict.status())));
    }

    private String text(int variant, Verdict.Status status) {
        return switch (status) {
            case HELD -> "held";
            case UNDECIDED -> "undecided";
            case BROKEN -> "failed " + failures.get(variant).extent();
        };
    }
}
