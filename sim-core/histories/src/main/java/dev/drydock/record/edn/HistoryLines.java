package dev.drydock.record.edn;

import dev.drydock.record.ClientOperation;
import dev.drydock.record.Outcome;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** The {@link OperationLines} of a history's operations, stored in columns and ordered by time of invocation. */
final class HistoryLines {
    private static final int NO_LINE = 0;

    private final Columns.Of<ClientOperation> operations = new Columns.Of<>();
    private final Columns.Ints invokedLines = new Columns.Ints();
    private final Columns.Ints completedLines = new Columns.Ints();
    /** One more than the index, so that 0 means none. */
    private final Columns.Longs indexes = new Columns.Longs();

    private final Columns.Of<String> errors = new Columns.Of<>();

    /** The places of operations; empty if they are lines. */
    private final Columns.Ints invokedAt = new Columns.Ints();

    private final Columns.Ints endedAt = new Columns.Ints();
    private PlaceUnit unit = PlaceUnit.LINE;
    private int size;

    /**
     * Adds an operation, which must not be invoked before any other.
     *
     * @param completion null if the file has none
     */
    void add(ClientOperation operation, ClientEvent invocation, ClientEvent completion) {
        operations.set(size, operation);
        invokedLines.set(size, invocation.line());
        completedLines.set(size, completion == null ? NO_LINE : completion.line());
        indexes.set(size, invocation.index() < 0 ? 0 : invocation.index() + 1);
        boolean succeeded =
                completion != null && completion.type() == EventType.OK && operation.outcome() == Outcome.OK;
        errors.set(size, completion == null || succeeded ? null : completion.error());
        unit = invocation.unit();
        if (unit != PlaceUnit.LINE) {
            invokedAt.set(size, invocation.number());
            endedAt.set(size, (completion == null ? invocation : completion).number());
        }
        size++;
    }

    OperationLines of(ClientOperation operation) {
        int found = find(operation);
        OperationLines lines = new OperationLines(
                invokedLines.get(found),
                completedLines.get(found) == NO_LINE ? OptionalInt.empty() : OptionalInt.of(completedLines.get(found)),
                indexes.get(found) == 0 ? OptionalLong.empty() : OptionalLong.of(indexes.get(found) - 1),
                Optional.ofNullable(errors.get(found)));
        return unit == PlaceUnit.LINE
                ? lines
                : new OperationLines(
                        lines.invokedLine(),
                        lines.completedLine(),
                        lines.index(),
                        lines.error(),
                        unit,
                        invokedAt.get(found),
                        endedAt.get(found));
    }

    /** A check may have copied the operation with another outcome; then its process and its start identify it. */
    private int find(ClientOperation operation) {
        int found = -1;
        for (int at = Ties.firstAtLeast(each -> operations.get(each).invokedNanos(), size, operation.invokedNanos());
                at < size && operations.get(at).invokedNanos() == operation.invokedNanos();
                at++) {
            if (operations.get(at).process() == operation.process()) {
                if (operations.get(at).equals(operation)) {
                    return at;
                }
                // Otherwise it stands for a failure that counts as a read.
                boolean fits =
                        errors.get(at) != null && operations.get(at).completedNanos() == operation.completedNanos();
                found = found < 0 || fits ? at : found;
            }
        }
        if (found < 0) {
            throw new IllegalArgumentException("this operation belongs to another history: " + operation);
        }
        return found;
    }

    PlaceUnit unit() {
        return unit;
    }
}
