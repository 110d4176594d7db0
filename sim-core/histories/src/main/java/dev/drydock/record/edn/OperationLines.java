package dev.drydock.record.edn;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * The position of an operation in the file from which it was read.
 *
 * @param invokedLine line of the invocation, from 1
 * @param completedLine line of the completion; empty if the file has none
 * @param index {@code :index} of the invocation, if the file has it
 * @param error {@code :error} of the completion as written, such as {@code :timeout}
 * @param unit that of {@code invokedAt} and {@code endedAt}
 * @param endedAt the place of the completion; that of the invocation if there is none
 */
public record OperationLines(
        int invokedLine,
        OptionalInt completedLine,
        OptionalLong index,
        Optional<String> error,
        PlaceUnit unit,
        int invokedAt,
        int endedAt) {
    /** Creates the position of an operation whose lines tell it apart. */
    public OperationLines(int invokedLine, OptionalInt completedLine, OptionalLong index, Optional<String> error) {
        this(invokedLine, completedLine, index, error, PlaceUnit.LINE, invokedLine, completedLine.orElse(invokedLine));
    }

    /** Returns the place of its end in words, such as {@code line 20}. */
    public String where() {
        return unit.of(endedAt);
    }
}
