package dev.drydock.check.cause;

import dev.drydock.check.OperationValues;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Determines which writes and compare-and-sets can explain a value that an operation on a key saw, based only on their
 * times: those that had started when it completed and whose value had not certainly been replaced before it started.
 */
final class Sources {
    private final List<Operation> operations;
    private final String initial;

    /**
     * @param operations all operations on the key
     */
    Sources(List<Operation> operations, Optional<String> initial) {
        this.operations = operations;
        this.initial = initial.orElse(OperationValues.NIL);
    }

    /**
     * Returns the operations that can explain what an observer saw; an empty element means the value before the first
     * write.
     */
    List<Optional<Operation>> of(Operation observer) {
        return of(observer, Seen.value(observer).orElseThrow());
    }

    /** Returns the operations that could explain this value, if the observer had seen it. */
    List<Optional<Operation>> of(Operation observer, String value) {
        Optional<Operation> replacement = replacement(observer, value);
        List<Optional<Operation>> sources = new ArrayList<>();
        if (value.equals(initial) && replacement.isEmpty()) {
            sources.add(Optional.empty());
        }
        operations.stream()
                .filter(operation -> isEarlier(operation, observer) && Seen.makes(operation, value))
                .filter(operation -> !isReplaced(operation, replacement))
                .forEach(operation -> sources.add(Optional.of(operation)));
        return sources;
    }

    /** Returns the last operation to start that replaced this value before the observer started. */
    Optional<Operation> replacement(Operation observer, String value) {
        return operations.stream()
                .filter(operation -> Seen.precedes(operation, observer) && Seen.replaces(operation, value))
                .max(Comparator.comparingLong(Operation::invokedNanos));
    }

    /** Returns true if the key had the value at some time before the observer completed, even if it was replaced. */
    boolean wasEverThere(Operation observer, String value) {
        return value.equals(initial)
                || operations.stream()
                        .anyMatch(operation -> isEarlier(operation, observer) && Seen.makes(operation, value));
    }

    /** Returns true if the observer can only have seen the value because it was the key's initial value. */
    boolean wasOnlyInitial(Operation observer, String value) {
        return operations.stream()
                .noneMatch(operation -> isEarlier(operation, observer) && Seen.makes(operation, value));
    }

    /**
     * Returns true if every write of the value that started before the observer completed had itself completed before
     * this operation.
     */
    boolean isReplacedBy(Operation replacement, Operation observer, String value) {
        return operations.stream()
                .filter(operation -> isEarlier(operation, observer) && Seen.makes(operation, value))
                .allMatch(operation -> Seen.precedes(operation, replacement));
    }

    /**
     * Returns the compare-and-sets that could have made the value after a write replaced it, if each of them needed a
     * value that, by then, only such compare-and-sets could have made; none of them is therefore possible. Empty if
     * another operation could have made one of those values, or if the write itself did.
     */
    Optional<List<Operation>> swapsTo(String value, Operation write, Operation observer) {
        Set<String> needed = new LinkedHashSet<>(List.of(value));
        Deque<String> open = new ArrayDeque<>(needed);
        List<Operation> swaps = new ArrayList<>();
        while (!open.isEmpty()) {
            String next = open.remove();
            List<Operation> makers = operations.stream()
                    .filter(operation -> isEarlier(operation, observer) && Seen.makes(operation, next))
                    .filter(operation -> !Seen.precedes(operation, write))
                    .toList();
            for (Operation maker : makers) {
                if (maker.equals(write) || !(maker.action() instanceof Action.Cas cas)) {
                    return Optional.empty();
                }
                swaps.add(maker);
                if (needed.add(cas.expected())) {
                    open.add(cas.expected());
                }
            }
        }
        return Optional.of(swaps.reversed());
    }

    /** Returns the values that the observer could have seen, based only on the times of their writes. */
    List<String> candidates(Operation observer) {
        Optional<Operation> last = lastBefore(observer, operation -> true);
        Optional<String> lastValue = last.flatMap(Seen::made);
        Optional<Operation> lastOfAnother =
                lastBefore(observer, operation -> !Seen.made(operation).equals(lastValue));
        Stream<String> made = operations.stream()
                .filter(operation -> isEarlier(operation, observer))
                .filter(operation ->
                        !isReplaced(operation, Seen.made(operation).equals(lastValue) ? lastOfAnother : last))
                .flatMap(operation -> Seen.made(operation).stream());
        boolean untouched = replacement(observer, initial).isEmpty();
        return Stream.concat(untouched ? Stream.of(initial) : Stream.of(), made)
                .distinct()
                .toList();
    }

    private Optional<Operation> lastBefore(Operation observer, Predicate<Operation> condition) {
        return operations.stream()
                .filter(operation -> Seen.precedes(operation, observer))
                .filter(operation -> Seen.made(operation).isPresent() && condition.test(operation))
                .max(Comparator.comparingLong(Operation::invokedNanos));
    }

    private static boolean isReplaced(Operation operation, Optional<Operation> replacement) {
        return replacement.filter(other -> Seen.precedes(operation, other)).isPresent();
    }

    private static boolean isEarlier(Operation operation, Operation observer) {
        return operation.outcome() != Outcome.FAIL
                && operation.invokedNanos() <= observer.completedNanos()
                && !operation.equals(observer);
    }
}
