package dev.drydock.check.cause;

import dev.drydock.check.CheckOptions;
import dev.drydock.check.FailedCas;
import dev.drydock.check.HistoryVerdict;
import dev.drydock.check.LinearizabilityChecker;
import dev.drydock.check.OperationValues;
import dev.drydock.record.Action;
import dev.drydock.record.History;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Asks the checker whether modified operations on a key have an order. */
final class Orders {
    private static final long STEPS = 1_000_000;

    private final CheckOptions options;

    Orders(CheckOptions options) {
        FailedCas reading = options.failedCas() == FailedCas.UNCERTAIN ? FailedCas.IGNORED : options.failedCas();
        this.options = options.withLimits(Math.min(STEPS, options.maxSteps()), options.stop())
                .withFailedCas(reading);
    }

    /** Returns whether there is an order; empty if the limits were reached. */
    Optional<Boolean> exists(List<Operation> operations) {
        return switch (new LinearizabilityChecker(options).verdict(new History(operations))) {
            case HistoryVerdict.Linearizable yes -> Optional.of(true);
            case HistoryVerdict.NotLinearizable no -> Optional.of(false);
            case HistoryVerdict.Undecided open -> Optional.empty();
        };
    }

    /** Returns true if there is certainly an order. */
    boolean surelyExists(List<Operation> operations) {
        return exists(operations).orElse(false);
    }

    /**
     * Returns what had happened on the key when an operation completed: later completions become unknown, later
     * operations are removed.
     */
    static List<Operation> until(Operation last, List<Operation> operations) {
        return operations.stream()
                .filter(operation -> operation.invokedNanos() <= last.completedNanos())
                .map(operation -> operation.completedNanos() <= last.completedNanos() ? operation : open(operation))
                .toList();
    }

    /**
     * Returns the operations, in order of invocation, with an unknown outcome for one of them, which is added if
     * missing.
     */
    static List<Operation> withUnknown(List<Operation> operations, Operation one) {
        return Stream.concat(without(operations, one).stream(), Stream.of(unknown(one)))
                .sorted(Comparator.comparingLong(Operation::invokedNanos))
                .toList();
    }

    /** Returns the operations with one of them replaced. */
    static List<Operation> with(List<Operation> operations, Operation old, Operation replacement) {
        return operations.stream()
                .map(operation -> operation.equals(old) ? replacement : operation)
                .toList();
    }

    /** Returns the operations without one of them. */
    static List<Operation> without(List<Operation> operations, Operation one) {
        return operations.stream().filter(operation -> !operation.equals(one)).toList();
    }

    private static Operation open(Operation operation) {
        Outcome outcome = operation.outcome() == Outcome.FAIL ? Outcome.FAIL : Outcome.INFO;
        return changed(operation, operation.action(), Long.MAX_VALUE, outcome);
    }

    /** Returns the operation with an unknown outcome. */
    static Operation unknown(Operation operation) {
        return changed(operation, operation.action(), Long.MAX_VALUE, Outcome.INFO);
    }

    /** Returns a read of this value with the times of an operation. */
    static Operation read(Operation operation, String value) {
        Optional<String> held = Optional.of(value).filter(text -> !text.equals(OperationValues.NIL));
        Action read = new Action.Read(operation.action().key(), held);
        return changed(operation, read, operation.completedNanos(), Outcome.OK);
    }

    private static Operation changed(Operation operation, Action action, long completed, Outcome outcome) {
        return new Operation(
                operation.process(), action, operation.intendedNanos(), operation.invokedNanos(), completed, outcome);
    }
}
