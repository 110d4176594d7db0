package dev.drydock.scenario.failure;

import dev.drydock.record.Checks;
import dev.drydock.record.Conflict;
import dev.drydock.record.Exchange;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import dev.drydock.record.workload.WorkloadOperation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The requests that a failed check points to. They are only a first guess: every story is verified by a run.
 *
 * @param times when they were sent, ascending; none if the check points to none
 * @param culprit when the one that got the wrong answer was sent; -1 if that is none of them
 * @param settled when the failure was certain; {@link Long#MAX_VALUE} if only at the end of the trial
 */
record Suspects(List<Long> times, long culprit, long settled) {
    private static final Suspects NONE = new Suspects(List.of(), -1, Long.MAX_VALUE);

    /**
     * Returns the suspects of a trial, which may still be running.
     *
     * @param conflict null unless its history is not linearizable
     */
    static Suspects of(String check, Conflict conflict, WatchedTrial trial) {
        return switch (check) {
            case Checks.LINEARIZABLE -> conflict == null ? NONE : of(conflict);
            case Checks.ECHOED, Checks.UNIQUE, Checks.LOGGED, Checks.CONSISTENT ->
                trial.culprits().isEmpty() ? NONE : of(trial.culprits());
            case Checks.CONVERGED ->
                lostAddition(trial)
                        .map(lost -> new Suspects(List.of(lost.invokedNanos()), -1, Long.MAX_VALUE))
                        .orElse(NONE);
            default -> new Suspects(List.of(), -1, trial.brokenAt.getOrDefault(check, Long.MAX_VALUE));
        };
    }

    static Suspects of(Conflict conflict) {
        List<Operation> operations = conflict.operations();
        Operation culprit = operations.get(conflict.culprit());
        return new Suspects(
                operations.stream().map(Operation::invokedNanos).toList(),
                culprit.invokedNanos(),
                Math.max(culprit.completedNanos(), operations.getLast().invokedNanos()));
    }

    private static Suspects of(List<WorkloadOperation> culprits) {
        return new Suspects(
                culprits.stream().map(WorkloadOperation::invokedNanos).sorted().toList(),
                culprits.getLast().invokedNanos(),
                culprits.getLast().endedNanos());
    }

    /** A sum does not show which addition it lacks, so for a counter this is the first one during a fault. */
    private static Optional<Exchange> lostAddition(WatchedTrial trial) {
        Stream<Exchange> additions = trial.history().exchanges().stream()
                .filter(each -> each.outcome() == Outcome.OK && !each.value().isEmpty());
        return (trial.finalSets.isEmpty()
                        ? additions.filter(each -> !each.value().equals("0")
                                && trial.faults.stream()
                                        .anyMatch(fault -> fault.overlaps(each.invokedNanos(), each.invokedNanos())))
                        : additions.filter(each -> trial.finalSets.values().stream()
                                .anyMatch(set -> !set.contains(Long.parseLong(each.value())))))
                .findFirst();
    }

    boolean include(PlotRequest request) {
        return times.contains(request.at());
    }

    /** Returns true if a fault is in effect at some time between the first and the last of them. */
    boolean meet(PlotFault fault) {
        return !times.isEmpty() && fault.overlaps(times.getFirst(), times.getLast());
    }
}
