package dev.drydock.check.cause;

import dev.drydock.record.Operation;

/**
 * A single change that would explain the history, verified by the checker.
 *
 * @param operation the operation to change; for {@link Kind#INITIAL_VALUE} the one that saw the value
 * @param complete true if all operations on the key would have an order; otherwise only those up to the wrong result
 *     would, and there is another violation later
 */
public record Remedy(Kind kind, Operation operation, boolean complete) {

    /** Kinds of changes. */
    public enum Kind {
        /** The operation has an unknown outcome. */
        UNKNOWN_OUTCOME,
        /** The operation is removed from the history. */
        LEFT_OUT,
        /** Objects hold the value initially. */
        INITIAL_VALUE,
        /** Failed compare-and-sets reveal nothing about the value. */
        FAILURES_IGNORED
    }
}
