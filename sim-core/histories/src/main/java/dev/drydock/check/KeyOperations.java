package dev.drydock.check;

import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The operations on one key in order of invocation, identified by number, because two of them may be equal. Irrelevant
 * operations are omitted: reads with an unknown outcome, failed writes, and failed compare-and-sets that observe
 * nothing.
 */
final class KeyOperations {
    private final List<Operation> all;
    private final CheckOptions options;

    private final BitSet makers = new BitSet();

    private final BitSet returned;

    KeyOperations(List<Operation> operations, CheckOptions options) {
        this(
                operations.stream()
                        .filter(operation -> matters(operation, options.failedCas()))
                        .sorted(Comparator.comparingLong(Operation::invokedNanos))
                        .toList(),
                options,
                new BitSet());
        for (int i = 0; i < all.size(); i++) {
            returned.set(i, all.get(i).outcome() != Outcome.INFO);
        }
    }

    private KeyOperations(List<Operation> all, CheckOptions options, BitSet returned) {
        this.all = all;
        this.options = options;
        this.returned = returned;
        for (int i = 0; i < all.size(); i++) {
            Operation operation = all.get(i);
            makers.set(i, !(operation.action() instanceof Action.Read) && operation.outcome() != Outcome.FAIL);
        }
    }

    /** Returns false for an operation that neither changes nor reveals anything. */
    static boolean matters(Operation operation, FailedCas reading) {
        return switch (operation.outcome()) {
            case OK -> true;
            case INFO -> !(operation.action() instanceof Action.Read);
            case FAIL ->
                operation.action() instanceof Action.Cas
                        && reading == FailedCas.OBSERVED
                        && operation.completedNanos() != Long.MAX_VALUE;
        };
    }

    int size() {
        return all.size();
    }

    Operation get(int number) {
        return all.get(number);
    }

    /** Returns the operations that may change the value. */
    BitSet makers() {
        return makers;
    }

    /** Returns true if an operation may change the value. */
    boolean isMaker(int number) {
        return makers.get(number);
    }

    /** Returns true if the outcome of an operation is known. */
    boolean hasReturned(int number) {
        return returned.get(number);
    }

    /** Returns true for a successful write, which may follow any value. */
    boolean isWrite(int number) {
        return returned.get(number) && all.get(number).action() instanceof Action.Write;
    }

    /** Returns true for a failed compare-and-set. */
    boolean isFailure(int number) {
        return all.get(number).outcome() == Outcome.FAIL;
    }

    /** Returns true for the key's initial value. */
    boolean isInitial(String value) {
        return value.equals(options.initial().orElse(OperationValues.NIL));
    }

    /** Returns the value that an operation saw, or expected to see; null if none. */
    String seen(int number) {
        return switch (all.get(number).action()) {
            case Action.Read read -> read.value().orElse(OperationValues.NIL);
            case Action.Write write -> null;
            case Action.Cas cas -> cas.expected();
        };
    }

    /** Returns the value that a write or swap stores; null for others, such as a swap of a value with itself. */
    String made(int number) {
        return switch (all.get(number).action()) {
            case Action.Read read -> null;
            case Action.Write write -> write.value();
            case Action.Cas cas -> makers.get(number) && !cas.expected().equals(cas.value()) ? cas.value() : null;
        };
    }

    /** Returns all operations with their real outcomes. */
    KeyPart whole() {
        BitSet unknown = (BitSet) makers.clone();
        unknown.andNot(returned);
        return new KeyPart((BitSet) returned.clone(), unknown, KeyPart.ALL);
    }

    /** Returns the numbers of the operations in a part, in the order used by {@link #history}. */
    int[] numbers(KeyPart part) {
        return part.all().stream().toArray();
    }

    /** Returns a part as a history to search. */
    KeyHistory history(KeyPart part) {
        List<Operation> operations = new ArrayList<>();
        for (int number : numbers(part)) {
            operations.add(part.strong().get(number) ? all.get(number) : open(all.get(number)));
        }
        return KeyHistoryBuilder.build(operations, options);
    }

    /** Returns an operation with an unknown outcome. */
    static Operation open(Operation operation) {
        return operation.outcome() == Outcome.INFO
                ? operation
                : new Operation(
                        operation.process(),
                        operation.action(),
                        operation.intendedNanos(),
                        operation.invokedNanos(),
                        Long.MAX_VALUE,
                        Outcome.INFO);
    }

    /** Returns some of the operations. */
    List<Operation> list(BitSet numbers) {
        return numbers.stream().mapToObj(all::get).toList();
    }

    /** Returns some of the operations as a separate history. */
    KeyOperations only(BitSet numbers) {
        int[] chosen = numbers.stream().toArray();
        BitSet known = new BitSet();
        for (int i = 0; i < chosen.length; i++) {
            known.set(i, returned.get(chosen[i]));
        }
        return new KeyOperations(list(numbers), options, known);
    }

    /**
     * Returns what was known at a point in time: the operations invoked by then, with the outcomes of those that had
     * returned. Numbers do not change.
     */
    KeyOperations until(long end) {
        int size = 0;
        BitSet known = new BitSet();
        while (size < all.size() && all.get(size).invokedNanos() <= end) {
            known.set(size, returned.get(size) && all.get(size).completedNanos() <= end);
            size++;
        }
        return new KeyOperations(all.subList(0, size), options, known);
    }

    /** Returns the numbers of the operations that satisfy a condition. */
    BitSet where(IntPredicate condition) {
        BitSet found = new BitSet();
        IntStream.range(0, all.size()).filter(condition).forEach(found::set);
        return found;
    }
}
