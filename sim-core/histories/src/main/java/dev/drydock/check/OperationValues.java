package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;

/**
 * Reads the values of an operation on a register, whatever its outcome. The checks ask for every operation, so a missing
 * value is null rather than an {@code Optional}.
 */
public final class OperationValues {
    /** The value of an object that was never written, as histories of other systems write it. */
    public static final String NIL = "nil";

    private OperationValues() {}

    /** Returns the value that an operation stores if it takes effect; null if it changes nothing. */
    public static String made(Operation operation) {
        if (operation.action() instanceof Action.Write write) {
            return write.value();
        }
        return operation.action() instanceof Action.Cas cas && !cas.value().equals(cas.expected()) ? cas.value() : null;
    }

    /** Returns the value that a read returned or a compare-and-set expected; null for a write. */
    public static String seen(Operation operation) {
        if (operation.action() instanceof Action.Read read) {
            return read.value().orElse(NIL);
        }
        return operation.action() instanceof Action.Cas cas ? cas.expected() : null;
    }
}
