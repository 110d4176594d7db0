package dev.drydock.verdict;

import dev.drydock.record.Checks;
import dev.drydock.record.Conflict;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Violation;
import dev.drydock.record.course.ClientProgress;
import java.util.OptionalLong;

/** Finds when a check was broken in a trial. */
public final class Moment {

    private Moment() {}

    /**
     * Returns the time of a violation, of the wrong answer to a client, or of the end of the last fault, after which nothing
     * succeeded; empty if the record does not have it.
     */
    public static OptionalLong of(TrialRecord trial, Verdict broken) {
        Conflict conflict = trial.conflict();
        if (Checks.isOfLinearizability(broken.name()) && conflict != null) {
            return OptionalLong.of(conflict.operations().get(conflict.culprit()).completedNanos());
        }
        if (broken.name().equals(ClientProgress.NAME)) {
            return trial.faults().stream().mapToLong(fault -> end(fault, trial)).max();
        }
        long nanos = broken.violation() == null
                ? Violation.NO_TIME
                : broken.violation().nanos();
        return nanos == Violation.NO_TIME ? OptionalLong.empty() : OptionalLong.of(nanos);
    }

    /** A fault that lasts until the end of the trial has changed nothing since it began. */
    private static long end(FaultBand fault, TrialRecord trial) {
        return fault.untilNanos() < trial.simulatedNanos() ? fault.untilNanos() : fault.fromNanos();
    }
}
