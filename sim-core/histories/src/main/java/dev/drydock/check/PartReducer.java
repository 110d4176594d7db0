package dev.drydock.check;

import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntPredicate;

/**
 * Reduces a part of a key's history that has no order. It only weakens the part in ways that preserve an order if there
 * is one, so that the result is a violation in the whole history too:
 *
 * <ol>
 *   <li>omit what happened after a point in time: operations that return later lose their outcome (prefixes of a
 *     linearizable history are linearizable);
 *   <li>omit what happened before a write ({@link Stretches});
 *   <li>remove a read or a failed compare-and-set, which change nothing;
 *   <li>let a write or a swap end at any time or never;
 *   <li>remove what was {@link Overwritten}.
 * </ol>
 *
 * <p>The first two use bisection and try the latest writes first. The others remove halves, quarters and so on down to
 * single operations (after Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", 2002), starting
 * with the operations that are harder to understand.
 */
final class PartReducer {
    private static final int MOST_BEGINNINGS = 24;

    /** Number of operations up to which the beginning is not cut off. */
    private static final int FEW = 12;

    private final KeyOperations operations;
    private final PartChecker checker;

    PartReducer(KeyOperations operations, PartChecker checker) {
        this.operations = operations;
        this.checker = checker;
    }

    /** Returns a minimal part that has no order. */
    KeyPart least(KeyPart wrong) {
        KeyPart part = untilCulprit(wrong);
        if (part.strong().cardinality() > FEW) {
            part = fromLastWrite(part);
        }
        part = weakenAll(part, operations::isFailure);
        part = weakenAll(part, i -> !operations.isMaker(i));
        part = weakenAll(part, i -> !operations.isWrite(i));
        if (part.strong().cardinality() > FEW) {
            Overwritten overwritten = new Overwritten(operations, part);
            return weakenAll(overwritten.left, i -> !overwritten.replacing.get(i));
        }
        return weakenAll(part, i -> true);
    }

    /** Returns what was known of a part when the first operation returned after which there was no order. */
    KeyPart untilCulprit(KeyPart wrong) {
        long[] returns = wrong.strong().stream()
                .mapToLong(i -> operations.get(i).completedNanos())
                .sorted()
                .distinct()
                .toArray();
        int right = -1;
        int last = returns.length - 1;
        while (last - right > 1 && !checker.isOver()) {
            int middle = (right + last) >>> 1;
            if (checker.isWrong(operations, until(wrong, returns[middle]))) {
                last = middle;
            } else {
                right = middle;
            }
        }
        return until(wrong, returns[last]);
    }

    private KeyPart until(KeyPart part, long end) {
        BitSet strong = new BitSet();
        BitSet weak = new BitSet();
        part.all().stream().filter(i -> operations.get(i).invokedNanos() <= end).forEach(i -> {
            strong.set(i, part.strong().get(i) && operations.get(i).completedNanos() <= end);
            weak.set(i, !strong.get(i) && operations.isMaker(i));
        });
        return new KeyPart(strong, weak, part.begin());
    }

    private KeyPart fromLastWrite(KeyPart wrong) {
        int[] writes = wrong.strong().stream().filter(operations::isWrite).toArray();
        int back = 1;
        for (int tries = 0; tries < MOST_BEGINNINGS && back <= writes.length && !checker.isOver(); tries++) {
            KeyPart later = new Stretches(operations, checker).from(wrong, writes[writes.length - back]);
            if (later.strong().cardinality() < wrong.strong().cardinality() && checker.isWrong(operations, later)) {
                return later;
            }
            back += 1 + back / 4;
        }
        return wrong;
    }

    private KeyPart weakenAll(KeyPart wrong, IntPredicate sort) {
        KeyPart part = wrong;
        int[] chosen = part.strong().stream().filter(sort).toArray();
        for (int chunk = Math.max(1, chosen.length / 2); chunk > 0; chunk /= 2) {
            int from = 0;
            while (from < chosen.length && !checker.isOver()) {
                int to = Math.min(chosen.length, from + chunk);
                BitSet some = new BitSet();
                Arrays.stream(chosen, from, to).forEach(some::set);
                KeyPart weaker = part.weaken(some, operations.makers());
                if (checker.isWrong(operations, weaker)) {
                    part = weaker;
                    chosen = part.strong().stream().filter(sort).toArray();
                } else {
                    from = to;
                }
            }
        }
        return part;
    }
}
