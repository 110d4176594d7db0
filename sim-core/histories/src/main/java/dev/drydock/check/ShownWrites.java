package dev.drydock.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Chooses the writes and swaps to show with the strong operations of a part that has no order: those that make the
 * values that are seen, so that every value has a visible source, and those without which a strong operation would not
 * seem to prove anything. All others are omitted.
 */
final class ShownWrites {
    private static final int LONGEST_CHAIN = 8;

    private final KeyOperations operations;
    private final PartChecker checker;

    ShownWrites(KeyOperations operations, PartChecker checker) {
        this.operations = operations;
        this.checker = checker;
    }

    /** Returns the operations to show for a part without an order that cannot be weakened further. */
    BitSet with(KeyPart least) {
        return complete(onlyNeeded(related(least)));
    }

    /** Returns the operations to show, with all sources of the values that are seen. */
    BitSet withAll(KeyPart least) {
        return complete(related(least));
    }

    private BitSet complete(KeyPart part) {
        BitSet shown = part.all();
        part.strong().stream().filter(i -> isMissing(i, shown)).forEach(i -> addForgotten(shown, i));
        shown.stream()
                .filter(operations::isMaker)
                .filter(i -> isMissing(i, shown))
                .forEach(i -> chain(i, shown).forEach(shown::set));
        if (part.begin() != KeyPart.ALL && shown.stream().anyMatch(i -> isBefore(i, part.begin()))) {
            shown.set(part.begin());
        }
        return shown;
    }

    /** Returns true if no operation in the set made the value that another one saw, in time for it. */
    boolean isMissing(int observer, BitSet among) {
        String value = operations.seen(observer);
        return value != null
                && !operations.isInitial(value)
                && among.stream().noneMatch(i -> couldSee(observer, value, i));
    }

    private boolean couldSee(int observer, String value, int maker) {
        return maker != observer
                && value.equals(operations.made(maker))
                && operations.get(maker).invokedNanos() <= end(observer);
    }

    private boolean isBefore(int i, int other) {
        return end(i) < operations.get(other).invokedNanos();
    }

    private long end(int i) {
        return operations.hasReturned(i) ? operations.get(i).completedNanos() : Long.MAX_VALUE;
    }

    /**
     * Removes weak operations whose values are not seen, unless a failed compare-and-set could have seen any of them.
     */
    private KeyPart related(KeyPart part) {
        if (part.strong().stream().anyMatch(operations::isFailure)) {
            return part;
        }
        BitSet chosen = new BitSet();
        BitSet before;
        Set<String> seen = seen(part.strong());
        do {
            before = chosen;
            chosen = operations.where(i -> part.weak().get(i) && seen.contains(operations.made(i)));
            seen.addAll(seen(chosen));
        } while (!chosen.equals(before));
        return new KeyPart(part.strong(), chosen, part.begin());
    }

    private Set<String> seen(BitSet some) {
        Set<String> seen = new HashSet<>();
        some.stream().mapToObj(operations::seen).forEach(seen::add);
        seen.remove(null);
        return seen;
    }

    /** Removes weak operations in ever smaller chunks. */
    private KeyPart onlyNeeded(KeyPart least) {
        KeyPart part = least;
        long culprit = least.strong().stream().mapToLong(this::end).max().orElseThrow();
        boolean ordered = hasOrderBefore(least, culprit);
        int[] weak = part.weak().stream().toArray();
        for (int chunk = weak.length; chunk > 0; chunk /= 2) {
            int from = 0;
            while (from < weak.length && !checker.isOver()) {
                int to = Math.min(weak.length, from + chunk);
                BitSet some = new BitSet();
                Arrays.stream(weak, from, to).forEach(some::set);
                KeyPart fewer = part.without(some);
                if (everyValueIsMade(part, fewer)
                        && (!ordered || hasOrderBefore(fewer, culprit))
                        && everyStrongOneIsNeeded(fewer)) {
                    part = fewer;
                    weak = part.weak().stream().toArray();
                } else {
                    from = to;
                }
            }
        }
        return part;
    }

    /** Returns true if removing operations did not remove the source of any value that a strong operation saw. */
    private boolean everyValueIsMade(KeyPart before, KeyPart fewer) {
        BitSet all = before.all();
        BitSet left = fewer.all();
        return fewer.strong().stream().allMatch(i -> isMissing(i, all) || !isMissing(i, left));
    }

    /**
     * Returns true if the operations shown for a part, with their real outcomes, have an order before the last return.
     */
    private boolean hasOrderBefore(KeyPart part, long culprit) {
        KeyOperations before = operations.only(part.all()).until(culprit - 1);
        return !checker.isWrong(before, before.whole());
    }

    private boolean everyStrongOneIsNeeded(KeyPart part) {
        return part.strong().stream().noneMatch(i -> {
            BitSet one = new BitSet();
            one.set(i);
            return checker.isWrong(operations, part.weaken(one, operations.makers()));
        });
    }

    /**
     * Adds the source of a value that is seen too late, and the last write that replaced it; both had returned before
     * the observer was invoked.
     */
    private void addForgotten(BitSet shown, int observer) {
        long invoked = operations.get(observer).invokedNanos();
        String value = operations.seen(observer);
        IntPredicate makes = i -> value.equals(operations.made(i));
        int maker = lastToReturn(makes, Long.MIN_VALUE, invoked);
        if (maker < 0) {
            return;
        }
        int replacing = lastToReturn(operations::isWrite, operations.get(maker).completedNanos(), invoked);
        if (replacing >= 0) {
            shown.set(replacing);
            long replaced = operations.get(replacing).invokedNanos();
            int write = lastToReturn(makes.and(operations::isWrite), Long.MIN_VALUE, replaced);
            maker = write >= 0 ? write : maker;
        }
        shown.set(maker);
    }

    /**
     * Returns the source of the value that a swap replaced, preferably a write. If it is a swap too, the source of the
     * previous value is added, and so on. Empty if that needs too many operations.
     */
    private List<Integer> chain(int swap, BitSet shown) {
        List<Integer> chain = new ArrayList<>();
        for (int last = swap; chain.size() < LONGEST_CHAIN; last = chain.getLast()) {
            int taker = last;
            Optional<Integer> maker = IntStream.range(0, operations.size())
                    .filter(i -> couldSee(taker, operations.seen(taker), i) && !chain.contains(i))
                    .boxed()
                    .max(Comparator.comparing(operations::isWrite).thenComparing(Comparator.naturalOrder()));
            if (maker.isEmpty()) {
                return chain;
            }
            chain.add(maker.get());
            if (!isMissing(maker.get(), shown)) {
                return chain;
            }
        }
        return List.of();
    }

    /**
     * Returns the operation that returned last among those invoked after one time that returned before another, or -1.
     */
    private int lastToReturn(IntPredicate condition, long after, long before) {
        return IntStream.range(0, operations.size())
                .filter(i -> operations.hasReturned(i)
                        && operations.get(i).invokedNanos() > after
                        && operations.get(i).completedNanos() < before)
                .filter(condition)
                .boxed()
                .max((a, b) -> Long.compare(
                        operations.get(a).completedNanos(), operations.get(b).completedNanos()))
                .orElse(-1);
    }
}
