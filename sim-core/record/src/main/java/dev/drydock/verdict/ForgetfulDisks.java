package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.Measures;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.course.DiskLoss;
import dev.drydock.verdict.Finding.Explanation;
import dev.drydock.verdict.Finding.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what came of disks that forget. If a check broke only after a disk had lost confirmed writes, the protocol is not
 * blamed for it; if none broke, the group is not given credit that it has not earned.
 */
final class ForgetfulDisks {
    /** A healthy follower can be this many entries behind. */
    private static final int USUAL_LAG = 10;

    private ForgetfulDisks() {}

    static Stream<Finding> findings(VariantRecord variant) {
        boolean untested = variant.trials().stream().anyMatch(DiskLoss::lies)
                && variant.trials().stream().allMatch(trial -> broken(trial).isEmpty() && !DiskLoss.mayHaveLied(trial));
        return Stream.of(
                        excused(variant).flatMap(trial -> finding(Kind.DISK_LOSS, variant, trial)),
                        behind(variant).flatMap(trial -> finding(Kind.MEMBER_BEHIND, variant, trial)),
                        Optional.of(Finding.of(Kind.UNTESTED_LIES, "", variant, 1))
                                .filter(any -> untested))
                .flatMap(Optional::stream);
    }

    private static Optional<Finding> finding(Kind kind, VariantRecord variant, TrialRecord trial) {
        return DiskLoss.first(trial)
                .map(loss -> Finding.of(kind, "", variant, 1).with(new Explanation.LostWrites(trial, loss)));
    }

    /** Returns the first trial that broke a check, if a loss came before every check that it broke. */
    private static Optional<TrialRecord> excused(VariantRecord variant) {
        return variant.trials().stream()
                .filter(trial -> !broken(trial).isEmpty())
                .findFirst()
                .filter(trial -> DiskLoss.first(trial)
                        // The times in older verdicts are rounded.
                        .filter(loss -> broken(trial).stream()
                                .allMatch(verdict ->
                                        Moment.of(trial, verdict).orElse(Long.MAX_VALUE) >= loss.nanos() - 1_000))
                        .isPresent());
    }

    /** Returns the first trial at whose end a member had not recovered from a loss. */
    private static Optional<TrialRecord> behind(VariantRecord variant) {
        return variant.trials().stream()
                .filter(trial -> broken(trial).isEmpty()
                        && endsAtLargestLag(trial)
                        && DiskLoss.first(trial).isPresent())
                .findFirst();
    }

    private static boolean endsAtLargestLag(TrialRecord trial) {
        double atEnd = trial.measures().getOrDefault(Measures.FOLLOWER_LAG_AT_END, 0.0);
        return atEnd > USUAL_LAG && atEnd >= trial.measures().getOrDefault(Measures.FOLLOWER_LAG, atEnd);
    }

    private static List<Verdict> broken(TrialRecord trial) {
        return trial.verdicts().stream()
                .filter(verdict -> verdict.status() == Verdict.Status.BROKEN)
                .filter(verdict -> !List.of(Checks.COMPLETE, Checks.ACCOUNTED, Checks.CAPACITY)
                        .contains(verdict.name()))
                .toList();
    }
}
