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
 */
public record OperationLines(int invokedLine, OptionalInt completedLine, OptionalLong index, Optional<String> error) {}
