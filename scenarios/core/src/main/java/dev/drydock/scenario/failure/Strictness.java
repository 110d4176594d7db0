package dev.drydock.scenario.failure;

import dev.drydock.protocol.workload.WorkloadKind;
import dev.drydock.record.Action;
import dev.drydock.record.Checks;
import dev.drydock.record.Conflict;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.workload.WorkloadCheck;
import dev.drydock.record.workload.WorkloadMeasures;
import dev.drydock.report.wording.Failure;
import java.util.Optional;

/** Says where a failure rests on a check that is stricter than Maelstrom's, and how to mend the node. */
public final class Strictness {
    private Strictness() {}

    /** Returns the sentences; empty if Maelstrom has the same check. */
    public static Optional<String> of(Failure failure, WorkloadKind kind) {
        return failure.first().map(trial -> switch (failure.what()) {
            case Checks.PROGRESS ->
                when(
                        trial.measures().getOrDefault(WorkloadMeasures.SUCCESS_SHARE, 0.0) > 0,
                        "Maelstrom does not check that requests keep succeeding. Give each wait for another node a timeout, and retry.");
            case Checks.CONVERGED ->
                when(
                        trial.measures().getOrDefault(WorkloadMeasures.LOST_VALUES, 0.0) > 0,
                        "Maelstrom notices this only if the very last read lacks the value. Send each value again until its receiver acknowledges it.");
            case Checks.LINEARIZABLE ->
                when(
                        restsOnError(trial),
                        "Maelstrom does not check that errors 20 and 22 are true. They must reflect every acknowledged write; a node that cannot know should send error 11.");
            case Checks.LOGGED ->
                when(
                        failure.violation().orElseThrow().symptom().equals(WorkloadCheck.COMMITTED_TOO_FAR),
                        "Maelstrom does not check committed offsets. List only offsets that a client has committed.");
            case Checks.CONSISTENT ->
                when(
                        kind == WorkloadKind.TXN_RW_REGISTER
                                && failure.anomaly()
                                        .filter(anomaly -> anomaly.code().equals("garbage-read"))
                                        .isPresent(),
                        "Maelstrom lets such a read pass. A key without a value must read as null, not as 0.");
            default -> null;
        });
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
