package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.Expectation;
import dev.drydock.record.RunRecord;
import dev.drydock.record.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A check that failed, or an expectation that was not met.
 *
 * @param variant its position in the run
 * @param what the name of the check, or the expectation
 * @param check empty for an expectation
 */
public record BrokenCondition(int variant, String what, String detail, Optional<Verdict> check) {
    /** Lists those of a run: wrong results, then other checks, then expectations. An expected check is listed once. */
    public static List<BrokenCondition> of(RunRecord run) {
        List<BrokenCondition> all = new ArrayList<>();
        for (int i = 0; i < run.variants().size(); i++) {
            List<Verdict> checks = run.variants().get(i).verdicts().stream()
                    .filter(check -> check.status() == Verdict.Status.BROKEN)
                    .toList();
            for (Verdict check : checks) {
                all.add(new BrokenCondition(i, check.name(), check.detail(), Optional.of(check)));
            }
            for (Expectation each : run.variants().get(i).expectations()) {
                if (each.status() == Verdict.Status.BROKEN
                        && checks.stream().noneMatch(check -> Checks.covers(each.text(), check.name()))) {
                    all.add(new BrokenCondition(i, each.text(), each.detail(), Optional.empty()));
                }
            }
        }
        all.sort(Comparator.comparingInt(
                each -> each.check.isEmpty() ? 2 : Checks.OF_ANSWERS.contains(each.what) ? 0 : 1));
        return all;
    }

    /** Returns true for a wrong result or a broken invariant, which losses do not explain. */
    boolean isOfSafety() {
        return Checks.OF_ANSWERS.contains(what) || (check.isPresent() && Checks.covers(Checks.INVARIANTS, what));
    }
}
