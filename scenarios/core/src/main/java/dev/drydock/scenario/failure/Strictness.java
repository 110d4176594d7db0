package dev.drydock.scenario.failure;

import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Action;
import dev.drydock.record.Checks;
import dev.drydock.record.Conflict;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.report.wording.Failure;
import java.util.Optional;

/** Says where a failure rests on a check that is stricter than Maelstrom's, and which rule the node must meet. */
public final class Strictness {
    private Strictness() {}

    /** Returns the sentences; empty if Maelstrom would not let it pass either. */
    public static Optional<String> of(Failure failure, WorkloadKind kind) {
        return failure.first().filter(Strictness::servesEveryKind).map(trial -> switch (failure.what()) {
            case Checks.PROGRESS ->
                when(
                        trial.measures().getOrDefault(WorkloadMeasures.SUCCESS_SHARE, 0.0) > 0,
                        "Maelstrom does not check that requests keep succeeding. Here, they must, except during a fault and shortly after it.");
            case Checks.CONVERGED ->
                switch (failure.violation().orElseThrow().symptom()) {
                    case WorkloadCheck.PARTLY_SPREAD ->
                        "Maelstrom may miss this, because only its very last read must have every value. Here, the final read of every node must.";
                    case WorkloadCheck.UNREAD ->
                        "Maelstrom ignores a final read that fails. Here, every node must answer its final read with read_ok.";
                    default -> null;
                };
            case Checks.LINEARIZABLE ->
                when(
                        restsOnError(trial),
                        "Maelstrom does not check that errors 20 and 22 are true. They must reflect every acknowledged write; a node that cannot know should send error 11.");
            case Checks.LOGGED ->
                when(
                        failure.violation().orElseThrow().symptom().equals(WorkloadCheck.COMMITTED_TOO_FAR),
                        "Maelstrom does not check committed offsets. Here, a listed offset must not exceed what clients have committed.");
            case Checks.CONSISTENT ->
                when(
                        kind == WorkloadKind.TXN_RW_REGISTER
                                && failure.anomaly()
                                        .filter(anomaly -> anomaly.code().equals("garbage-read"))
                                        .isPresent(),
                        "Maelstrom lets such a read pass. Here, a key must read as null or as a value that was written to it.");
            default -> null;
        });
    }

    /** Maelstrom passes no test in which some kind of request never succeeds. */
    private static boolean servesEveryKind(TrialRecord trial) {
        return trial.verdicts().stream()
                .noneMatch(verdict -> verdict.name().equals(Checks.SERVED) && verdict.status() != Verdict.Status.HELD);
    }

    private static String when(boolean applies, String sentences) {
        return applies ? sentences : null;
    }

    private static boolean restsOnError(TrialRecord trial) {
        Conflict conflict = trial.conflict();
        if (conflict == null) {
            return false;
        }
        Operation culprit = conflict.operations().get(conflict.culprit());
        return culprit.outcome() == Outcome.FAIL
                || (culprit.action() instanceof Action.Read read && read.value().isEmpty());
    }
}
