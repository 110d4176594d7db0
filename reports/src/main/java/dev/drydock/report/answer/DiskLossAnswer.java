package dev.drydock.report.answer;

import dev.drydock.record.Checks;
import dev.drydock.record.RunRecord;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.report.wording.Failure;
import dev.drydock.report.wording.Moment;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Says that a check broke only after a disk had lost confirmed writes, so that the protocol is not blamed for it. */
final class DiskLossAnswer {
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
