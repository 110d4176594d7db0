package dev.drydock.record;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An operation on an object of any type, as a history records it.
 *
 * <p>Values are null, {@code Boolean}, {@code Long}, {@code Double}, {@code String}, or a {@code List}, {@code Set} or
 * {@code Map} of values. A keyword is a string with its colon, such as {@code ":x"}.
 *
 * @param key names the object; empty if there is only one
 * @param function in lower case and without a colon, such as {@code enqueue}
 * @param input the value of the invocation
 * @param output the value of the completion; null unless the outcome is {@link Outcome#OK}
 * @param completedNanos {@link Long#MAX_VALUE} if the outcome is unknown
 */
public record Call(
        int process,
        String key,
        String function,
        Object input,
        Object output,
        long invokedNanos,
        long completedNanos,
        Outcome outcome)
        implements ClientOperation {
    public Call {
        if (invokedNanos > completedNanos) {
            throw new IllegalArgumentException(
                    "a call must not end before it starts, but " + completedNanos + " is before " + invokedNanos);
        }
    }

    /** Returns true if it succeeded, so that its output is known. */
    public boolean isAnswered() {
        return outcome == Outcome.OK;
    }

    /** Returns true if this was its output, or could have been because there was no answer. */
    public boolean mayReturn(Object value) {
        return !isAnswered() || Objects.equals(output, value);
    }

    /** Formats a value as in a history, such as {@code [1 :a nil]}. */
    public static String text(Object value) {
        return switch (value) {
            case null -> "nil";
            case Set<?> set -> "#{" + joined(set) + "}";
            case Collection<?> list -> "[" + joined(list) + "]";
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(entry -> text(entry.getKey()) + " " + text(entry.getValue()))
                        .collect(Collectors.joining(", ", "{", "}"));
            case String string -> string.startsWith(":") ? string : '"' + string + '"';
            default -> value.toString();
        };
    }

    private static String joined(Collection<?> values) {
        return values.stream().map(Call::text).collect(Collectors.joining(" "));
    }
}
