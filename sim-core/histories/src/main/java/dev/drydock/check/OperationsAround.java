package dev.drydock.check;

import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** Chooses what to show of a violation if its core was not found in time: an operation and some others around it. */
final class OperationsAround {
    private static final int MOST = 10;

    private final KeyOperations operations;

    OperationsAround(KeyOperations operations) {
        this.operations = operations;
    }

    /**
     * Returns an operation with those that overlap it or immediately precede it and that write or see a related value;
     * if there are none, with the preceding write.
     */
    BitSet of(int culprit) {
        BitSet shown = new BitSet();
        shown.set(culprit);
        List<Integer> before = IntStream.range(0, operations.size())
                .filter(i -> i != culprit
                        && operations.get(i).invokedNanos()
                                <= operations.get(culprit).completedNanos())
                .boxed()
                .sorted(Comparator.comparingLong((Integer i) -> -end(i)).thenComparing(Comparator.reverseOrder()))
                .toList();
        before.stream().filter(i -> share(i, culprit)).limit(MOST - 1).forEach(shown::set);
        before.stream().filter(operations::isWrite).limit(1).forEach(shown::set);
        return shown;
    }

    /** Returns the end of an operation; for one with an unknown outcome, its start. */
    private long end(int i) {
        return operations.hasReturned(i)
                ? operations.get(i).completedNanos()
                : operations.get(i).invokedNanos();
    }

    private boolean share(int a, int b) {
        return meet(operations.seen(a), b) || meet(operations.made(a), b);
    }

    private boolean meet(String value, int other) {
        return value != null
                && (Objects.equals(value, operations.seen(other)) || Objects.equals(value, operations.made(other)));
    }
}
