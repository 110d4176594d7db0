package dev.drydock.report.answer;

import dev.drydock.record.Checks;
import dev.drydock.record.Measures;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.report.wording.Failure;
import dev.drydock.verdict.Moment;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Says what came of disks that forget. If a check broke only after a disk had lost confirmed writes, the protocol is not
 * blamed for it; if none broke, the group is not given credit that it has not earned.
 */
final class DiskLossAnswer {
    /** A healthy follower can be this many entries behind. */
    private static final int USUAL_LAG = 10;

    private DiskLossAnswer() {}

    /** Returns a clause about a failure; empty unless a loss came before every check that its trial broke. */
    static Optional<String> of(Failure failure) {
        return failure.first().filter(trial -> dependsOnDisks(failure.what())).flatMap(DiskLossAnswer::of);
    }

    /** Returns the same about the first trial with a failure that the scenario expects. */
    static Optional<String> ofExpected(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.trials().stream())
                .filter(trial -> !broken(trial).isEmpty())
                .findFirst()
                .flatMap(DiskLossAnswer::of);
    }

    /** Says that a member had not recovered from a loss when the first such trial ended. */
    static Optional<String> stillBehind(RunRecord run) {
        return run.variants().stream()
                .flatMap(variant -> variant.trials().stream()
                        .filter(trial -> broken(trial).isEmpty() && endsAtLargestLag(trial))
                        .flatMap(trial -> DiskLoss.first(trial).stream()
                                .map(loss -> Caveats.with(run, List.of(variant))
                                        + String.format(
                                                Locale.ROOT,
                                                "after %s (at %.1f s), trial %d ended with a member %,.0f entries behind",
                                                loss.what(),
                                                loss.nanos() / 1e9,
                                                trial.number(),
                                                trial.measures().get(Measures.FOLLOWER_LAG_AT_END)))))
                .findFirst();
    }

    private static boolean endsAtLargestLag(TrialRecord trial) {
        double atEnd = trial.measures().getOrDefault(Measures.FOLLOWER_LAG_AT_END, 0.0);
        return atEnd > USUAL_LAG && atEnd >= trial.measures().getOrDefault(Measures.FOLLOWER_LAG, atEnd);
    }

    /** Names the variants whose disks lied, but lost no write in the trials whose course is kept. */
    static Optional<String> harmlessLies(RunRecord run) {
        List<VariantRecord> untested = run.variants().stream()
                .filter(variant -> variant.trials().stream().anyMatch(DiskLoss::lies)
                        && variant.trials().stream()
                                .allMatch(trial -> broken(trial).isEmpty() && !DiskLoss.mayHaveLied(trial)))
                .toList();
        boolean areAllKept = untested.stream()
                .flatMap(variant -> variant.trials().stream())
                .noneMatch(trial -> trial.timeline().isEmpty());
        return untested.isEmpty()
                ? Optional.empty()
                : Optional.of(Caveats.with(run, untested) + "no lying disk lost a write"
                        + (areAllKept ? "" : " in the trials with a timeline")
                        + "; to test one, crash its node while it lies");
    }

    private static Optional<String> of(TrialRecord trial) {
        return DiskLoss.first(trial)
                // The times in verdicts are rounded.
                .filter(loss -> broken(trial).stream()
                        .allMatch(verdict -> Moment.of(trial, verdict).orElse(Long.MAX_VALUE) >= loss.nanos() - 1_000))
                .map(loss -> String.format(
                        Locale.ROOT,
                        "before the failure in trial %d, %s (at %.1f s); consensus relies on disks that keep what they"
                                + " confirm, so the failure is no evidence of a bug in the protocol",
                        trial.number(),
                        loss.what(),
                        loss.nanos() / 1e9));
    }

    private static List<Verdict> broken(TrialRecord trial) {
        return trial.verdicts().stream()
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN && dependsOnDisks(verdict.name()))
                .toList();
    }

    private static boolean dependsOnDisks(String check) {
        return !check.equals(Checks.COMPLETE) && !check.equals(Checks.ACCOUNTED);
    }
}
