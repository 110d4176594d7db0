package dev.drydock.check.cause;

import dev.drydock.check.OperationValues;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.Optional;

/** The values that operations see and store. */
public final class Seen {
    private Seen() {}

    /** Returns the value that an operation certainly saw; empty if it saw none. */
    public static Optional<String> value(Operation operation) {
        return operation.outcome() == Outcome.OK
                ? Optional.ofNullable(OperationValues.seen(operation))
                : Optional.empty();
    }

    /** Returns the value that an operation stores if it takes effect; empty if it changes nothing. */
    public static Optional<String> made(Operation operation) {
        return Optional.ofNullable(OperationValues.made(operation));
    }

    /** Returns true if an operation, if it took effect, left the object with this value. */
    static boolean makes(Operation operation, String value) {
        return made(operation).filter(value::equals).isPresent();
    }

    /** Returns true if an operation certainly left the object with a value other than this one. */
    static boolean replaces(Operation operation, String value) {
        return operation.outcome() == Outcome.OK
                && made(operation).filter(made -> !made.equals(value)).isPresent();
    }

    /** Returns the latest time at which an operation took effect; never, unless it was {@link Outcome#OK}. */
    static long end(Operation operation) {
        return operation.outcome() == Outcome.OK ? operation.completedNanos() : Long.MAX_VALUE;
    }

    /** Returns true if one operation had completed before the other started. */
    static boolean precedes(Operation one, Operation other) {
        return end(one) < other.invokedNanos();
    }
}
