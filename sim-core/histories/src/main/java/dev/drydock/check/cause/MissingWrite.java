package dev.drydock.check.cause;

import dev.drydock.check.OperationValues;
import dev.drydock.check.cause.Cause.Likeness;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains a value for which there was no successful or unknown write when it was seen. */
final class MissingWrite {
    private final List<Operation> writes;
    private final List<Operation> failed;
    private final String initial;

    /**
     * @param operations all operations on the key, in order of invocation
     * @param failed failed operations that {@code operations} does not contain
     * @param initial the value of the key before the first write
     */
    MissingWrite(List<Operation> operations, List<Operation> failed, String initial) {
        this.initial = initial;
        writes = operations.stream()
                .filter(operation -> operation.outcome() != Outcome.FAIL
                        && Seen.made(operation).isPresent())
                .toList();
        this.failed = Stream.concat(
                        operations.stream().filter(operation -> operation.outcome() == Outcome.FAIL), failed.stream())
                .distinct()
                .toList();
    }

    Cause explain(Operation observer, String value) {
        return failedWrite(observer, value)
                .<Cause>map(write -> new Cause.AbortedRead(observer, write))
                .or(() -> writes.stream()
                        .filter(write -> Seen.makes(write, value) && !write.equals(observer))
                        .findFirst()
                        .map(write -> new Cause.FutureRead(observer, write)))
                .orElseGet(() -> neverWritten(observer, value));
    }

    /**
     * Returns the last failed operation that started before the observer completed and would have written the value.
     */
    Optional<Operation> failedWrite(Operation observer, String value) {
        return failed.stream()
                .filter(operation -> operation.invokedNanos() <= observer.completedNanos())
                .filter(operation -> Seen.makes(operation, value))
                .max(Comparator.comparingLong(Operation::invokedNanos));
    }

    private Cause neverWritten(Operation observer, String value) {
        Optional<Operation> sameButForType =
                writes.stream().filter(write -> isAlike(made(write), value)).findFirst();
        if (sameButForType.isPresent() || isAlike(initial, value)) {
            return new Cause.NeverWritten(observer, Likeness.TYPE, sameButForType);
        }
        boolean collection = isCollection(value);
        boolean otherShape = !value.equals(OperationValues.NIL)
                && !writes.isEmpty()
                && writes.stream().noneMatch(write -> isCollection(made(write)) == collection);
        if (!otherShape) {
            return new Cause.NeverWritten(observer, Likeness.NONE, Optional.empty());
        }
        Optional<Operation> inside = writes.stream()
                .filter(write ->
                        collection ? value.contains(made(write)) : made(write).contains(value))
                .findFirst();
        return new Cause.NeverWritten(observer, Likeness.SHAPE, inside.or(() -> Optional.of(writes.getFirst())));
    }

    private static String made(Operation write) {
        return Seen.made(write).orElseThrow();
    }

    private static boolean isCollection(String value) {
        return value.startsWith("{") || value.startsWith("[") || value.startsWith("(") || value.startsWith("#{");
    }

    /** Returns true if two values differ only in type: 42, 42.0 and "42", or a word, a keyword and a symbol. */
    private static boolean isAlike(String one, String other) {
        String a = bare(one);
        String b = bare(other);
        return a.equals(b)
                || number(a)
                        .flatMap(x -> number(b).filter(y -> x.compareTo(y) == 0))
                        .isPresent();
    }

    private static String bare(String value) {
        boolean quoted = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        if (quoted) {
            return value.substring(1, value.length() - 1);
        }
        return value.startsWith(":") || value.startsWith("'") ? value.substring(1) : value;
    }

    private static Optional<BigDecimal> number(String text) {
        if (!text.matches("[+-]?[0-9]{1,40}(\\.[0-9]{1,40})?([eE][+-]?[0-9]{1,3})?M?")) {
            return Optional.empty();
        }
        return Optional.of(new BigDecimal(text.replace("M", "")));
    }
}
