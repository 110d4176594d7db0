package dev.drydock.check;

import java.util.BitSet;
import java.util.Optional;

/**
 * Searches for a short stretch of a key's history that has no order, whatever happened before. A stretch starts with a
 * successful write. Operations that had returned before that write was invoked are omitted, as are all observations
 * that were invoked before it returned. In an order of the whole history, all remaining observations of the stretch
 * come after the write, so the same order without the other operations is an order of the stretch. It ends with the
 * invocation of the first operation after it.
 */
final class Stretches {
    /** The length that finds most stale reads. */
    static final int SMALLEST = 32;

    private static final int STEPS_FOR_EACH_OPERATION = 30;

    private final KeyOperations operations;
    private final PartChecker checker;

    Stretches(KeyOperations operations, PartChecker checker) {
        this.operations = operations;
        this.checker = checker;
    }

    /**
     * Returns the first stretch of this number of operations that has no order; stretches overlap by half their length.
     */
    Optional<KeyPart> find(int size) {
        BitSet earlier = new BitSet();
        for (int from = 0; from < operations.size() && !checker.isOver(); from += size / 2) {
            int to = Math.min(operations.size(), from + size);
            KeyPart part = from == 0 ? cut(earlier, 0, to) : begun(cut(earlier, from, to), from, from + size / 4);
            if (part != null && checker.isWrong(operations, part, (long) STEPS_FOR_EACH_OPERATION * size)) {
                return Optional.of(part);
            }
            if (to == operations.size()) {
                break;
            }
            carry(earlier, from, from + size / 2);
        }
        return Optional.empty();
    }

    /** Keeps the writes and swaps that may still take effect after the start of the next stretch. */
    private void carry(BitSet earlier, int from, int next) {
        for (int i = from; i < next; i++) {
            earlier.set(i, operations.isMaker(i));
        }
        long begin = operations.get(next).invokedNanos();
        for (int i = earlier.nextSetBit(0); i >= 0; i = earlier.nextSetBit(i + 1)) {
            earlier.set(i, !operations.hasReturned(i) || operations.get(i).completedNanos() >= begin);
        }
    }

    private KeyPart cut(BitSet earlier, int from, int to) {
        long end = to == operations.size() ? Long.MAX_VALUE : operations.get(to).invokedNanos();
        BitSet strong = new BitSet();
        BitSet weak = (BitSet) earlier.clone();
        for (int i = from; i < to; i++) {
            boolean inside = operations.hasReturned(i) && operations.get(i).completedNanos() < end;
            strong.set(i, inside);
            weak.set(i, !inside && operations.isMaker(i));
        }
        return new KeyPart(strong, weak, KeyPart.ALL);
    }

    /** Returns the part that starts with the first write to return among some operations, or null if there is none. */
    private KeyPart begun(KeyPart part, int from, int to) {
        int first = -1;
        for (int i = from; i < to; i++) {
            boolean write = part.strong().get(i) && operations.isWrite(i);
            boolean sooner = first < 0
                    || operations.get(i).completedNanos()
                            < operations.get(first).completedNanos();
            first = write && sooner ? i : first;
        }
        return first < 0 ? null : from(part, first);
    }

    /** Returns the part that starts with one of its writes. */
    KeyPart from(KeyPart part, int write) {
        long begin = operations.get(write).invokedNanos();
        long returned = operations.get(write).completedNanos();
        BitSet strong = new BitSet();
        BitSet weak = new BitSet();
        part.all().stream()
                .filter(i -> !operations.hasReturned(i) || operations.get(i).completedNanos() >= begin)
                .forEach(i -> {
                    boolean kept = operations.isWrite(i) || operations.get(i).invokedNanos() > returned;
                    strong.set(i, kept && part.strong().get(i));
                    weak.set(i, !strong.get(i) && operations.isMaker(i));
                });
        return new KeyPart(strong, weak, write);
    }
}
