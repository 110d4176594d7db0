package dev.drydock.record.edn;

import dev.drydock.record.History;
import dev.drydock.record.Operation;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A history with the other information in its file: line numbers, errors, faults.
 */
public final class RecordedHistory {
    private final History history;
    private final HistoryForm form;
    private final boolean versioned;
    private final List<Operation> failed;
    private final Map<Same, FailureReason> reasons;
    private final Set<Operation> unclear;
    private final HistorySource source;

    /** Compares by identity: at equal times, a process may have equal operations with different errors. */
    record Same(Operation operation) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(Object other) {
            return other instanceof Same same && same.operation == operation;
        }

        @Override
        public int hashCode() {
            return operation.hashCode();
        }
    }

    RecordedHistory(
            History history,
            HistoryForm form,
            boolean versioned,
            List<Operation> failed,
            Map<Same, FailureReason> reasons,
            Set<Operation> unclear,
            HistorySource source) {
        this.history = history;
        this.form = form;
        this.versioned = versioned;
        this.failed = List.copyOf(failed);
        this.reasons = Collections.unmodifiableMap(reasons);
        this.unclear = Collections.unmodifiableSet(unclear);
        this.source = source;
    }

    /**
     * Returns the operations to check. A compare-and-set that failed for a reason other than the object's value, such
     * as a timeout or a refused connection, is omitted; {@link #failed} contains it.
     */
    public History history() {
        return history;
    }

    /** Returns true if the operations name their keys, so that each key is a separate object. */
    public boolean keyed() {
        return form.keyed();
    }

    /**
     * Returns true if the file has pairs of a version and a value, as Jepsen's etcd test writes; the versions are
     * ignored.
     */
    public boolean versioned() {
        return versioned;
    }

    /**
     * Returns all operations recorded as {@code :fail}, in order of invocation, including those that {@link #history}
     * omits. A read that returns a value written by one of them is an aborted read.
     */
    public List<Operation> failed() {
        return failed;
    }

    /** Returns what the store said that a failed operation found; {@link FailureReason#UNSTATED} if it did not. */
    public FailureReason reason(Operation operation) {
        return reasons.getOrDefault(new Same(operation), FailureReason.UNSTATED);
    }

    /** Returns true if the store gave this answer to any operation. */
    public boolean has(FailureReason reason) {
        return reasons.containsValue(reason);
    }

    /** Returns the compare-and-sets that count as done, although their answer was not understood and may say otherwise. */
    public Set<Operation> unclear() {
        return unclear;
    }

    /** Returns what else the file has, and how it was read. */
    public HistorySource source() {
        return source;
    }

    /**
     * Returns the position of an operation in the file, with its recorded end.
     *
     * @param operation an operation of {@link #history} or {@link #failed}
     * @throws IllegalArgumentException if it belongs to another history
     */
    public OperationLines origin(Operation operation) {
        return source.origin(operation);
    }
}
