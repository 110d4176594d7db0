package dev.drydock.check;

import java.util.BitSet;

/**
 * Removes writes, and swaps that prove nothing, whose value no remaining operation could see. An operation is
 * overwritten if a write was invoked after it returned, and each strong observation either returned before that
 * operation was invoked or was invoked after that write returned. In an order of the whole history, the write is then
 * between the overwritten operation and everything later.
 */
final class Overwritten {
    private final KeyOperations operations;
    private final BitSet writes = new BitSet();
    private final BitSet observers = new BitSet();

    /** The writes that replaced the removed values. They must stay as they are. */
    final BitSet replacing = new BitSet();

    /** The remaining part. */
    final KeyPart left;

    Overwritten(KeyOperations operations, KeyPart part) {
        this.operations = operations;
        part.strong().stream().forEach(i -> {
            writes.set(i, operations.isWrite(i));
            observers.set(i, !operations.isWrite(i));
        });
        BitSet gone = new BitSet();
        part.all().stream()
                .filter(i -> operations.hasReturned(i) && !observers.get(i))
                .forEach(i -> {
                    int write = firstAfter(i);
                    if (write >= 0 && !isObserved(i, write)) {
                        gone.set(i);
                        replacing.set(write);
                    }
                });
        replacing.andNot(gone);
        left = part.forget(gone);
    }

    /** Returns the write that returned first among those invoked after an operation returned, or -1. */
    private int firstAfter(int maker) {
        long returned = operations.get(maker).completedNanos();
        int first = -1;
        for (int i = writes.nextSetBit(0); i >= 0; i = writes.nextSetBit(i + 1)) {
            boolean sooner = first < 0
                    || operations.get(i).completedNanos()
                            < operations.get(first).completedNanos();
            first = sooner && operations.get(i).invokedNanos() > returned ? i : first;
        }
        return first;
    }

    private boolean isObserved(int maker, int write) {
        long from = operations.get(maker).invokedNanos();
        long to = operations.get(write).completedNanos();
        return observers.stream()
                .anyMatch(i -> operations.get(i).completedNanos() >= from
                        && operations.get(i).invokedNanos() <= to);
    }
}
