package dev.drydock.check;

import dev.drydock.record.Operation;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds a small set of a key's operations that already has no order, so that it explains why the whole history has
 * none: a short stretch if there is one ({@link Stretches}), then a minimal part of it that has no order ({@link
 * PartReducer}), and the writes needed to understand it ({@link ShownWrites}). This is repeated with the result as the
 * whole history until nothing more can be removed.
 */
final class ConflictFinder {
    private static final long STEPS = 20_000_000;
    private static final int STEPS_TO_LOOK_AROUND = 20_000;
    private static final int STEPS_TO_LOOK_BACK = 200_000;
    private static final int STEPS_FOR_EACH_OPERATION = 4;
    private static final int MOST_ONE_BY_ONE = 500;
    private static final int READABLE = 12;

    private final String key;
    private final CheckOptions options;
    private final PartChecker checker;

    ConflictFinder(String key, CheckOptions options, BooleanSupplier stop) {
        this.key = key;
        this.options = options;
        checker = new PartChecker(STEPS, stop);
    }

    /** Explains why operations have no order. */
    Explanation of(List<Operation> all) {
        KeyOperations operations = new KeyOperations(all, options);
        Optional<KeyPart> wrong = wrongPart(operations);
        if (wrong.isEmpty()) {
            return unfinished(operations, furthest(operations));
        }
        KeyPart first = new PartReducer(operations, checker).untilCulprit(wrong.get());
        for (Optional<KeyPart> earlier = earlier(operations, first); earlier.isPresent(); ) {
            first = earlier.get();
            earlier = earlier(operations, first);
        }
        return small(operations.until(new Finding(operations, first).end()), first);
    }

    /**
     * Returns a part that already has no order before the last return of the given part, if it is found in few steps.
     */
    private Optional<KeyPart> earlier(KeyOperations operations, KeyPart part) {
        KeyOperations before = operations.until(new Finding(operations, part).end() - 1);
        long steps = Math.max(STEPS_TO_LOOK_BACK, (long) STEPS_FOR_EACH_OPERATION * operations.size());
        return checker.isWrong(before, before.whole(), steps)
                ? wrongPart(before).map(new PartReducer(before, checker)::untilCulprit)
                : Optional.empty();
    }

    /** Some operations as a history, and a minimal part of it that has no order. */
    private record Finding(KeyOperations operations, KeyPart least) {
        int culprit() {
            return ConflictFinder.culprit(operations, least.strong());
        }

        long end() {
            return operations.get(culprit()).completedNanos();
        }

        int size() {
            return operations.size();
        }
    }

    private Explanation small(KeyOperations operations, KeyPart wrong) {
        Finding all = new Finding(operations, new PartReducer(operations, checker).least(wrong));
        ShownWrites writes = new ShownWrites(operations, checker);
        BitSet shown = writes.with(all.least());
        Optional<Finding> found = alone(all, shown)
                .or(() -> alone(all, writes.withAll(all.least())))
                .or(() -> all.size() > MOST_ONE_BY_ONE ? Optional.empty() : alone(all, oneByOne(all)));
        if (found.isEmpty()) {
            return checker.isOver() && shown.cardinality() > READABLE
                    ? unfinished(operations, all.culprit())
                    : explanation(all, shown, !checker.isOver());
        }
        Finding least = found.get();
        for (Optional<Finding> fewer = found; fewer.isPresent(); fewer = fewer(least)) {
            checker.beginAgain();
            least = fewer.get();
        }
        return checker.areSure() || least.size() <= READABLE
                ? explanation(least, least.operations().whole().all(), checker.areSure())
                : unfinished(operations, all.culprit());
    }

    /** Returns the given operations alone, if they have no order because of the same last return. */
    private Optional<Finding> alone(Finding all, BitSet some) {
        KeyOperations fewer = all.operations().only(some);
        if (!checker.isWrong(fewer, fewer.whole())) {
            return Optional.empty();
        }
        Finding found = new Finding(fewer, new PartReducer(fewer, checker).least(fewer.whole()));
        return found.end() == all.end()
                ? Optional.of(new Finding(fewer.until(found.end()), found.least()))
                : Optional.empty();
    }

    /**
     * Returns a smaller set that still explains itself, if there is one. Which of two operations can be weakened may
     * depend on which is tried first, so each is tried first once.
     */
    private Optional<Finding> fewer(Finding found) {
        KeyOperations operations = found.operations();
        KeyPart whole = operations.whole();
        Stream<KeyPart> others = whole.strong().stream()
                .filter(i -> operations.isMaker(i) && found.size() <= READABLE)
                .mapToObj(i -> whole.weaken(BitSet.valueOf(new long[] {1L << i}), operations.makers()))
                .filter(part -> checker.isWrong(operations, part))
                .map(part -> new PartReducer(operations, checker).least(part));
        Stream<BitSet> shown = Stream.concat(Stream.of(found.least()), others)
                .map(part -> new ShownWrites(operations, checker).with(part));
        return Stream.concat(shown, Stream.of(found).map(this::oneByOne))
                .filter(some -> some.cardinality() < found.size())
                .flatMap(some -> alone(found, some).stream())
                .findFirst();
    }

    /**
     * Removes operations one after the other, as long as there is still no order because of the same last return and
     * every value that is seen keeps its source.
     */
    private BitSet oneByOne(Finding found) {
        KeyOperations operations = found.operations();
        ShownWrites writes = new ShownWrites(operations, checker);
        BitSet left = operations.whole().all();
        BitSet missing =
                operations.where(i -> writes.isMissing(i, operations.whole().all()));
        for (int i = 0; i < operations.size(); i++) {
            left.clear(i);
            KeyOperations fewer = operations.only(left);
            KeyOperations before = fewer.until(found.end() - 1);
            boolean same = i != found.culprit()
                    && left.stream().allMatch(other -> missing.get(other) || !writes.isMissing(other, left))
                    && checker.isWrong(fewer, fewer.whole())
                    && !checker.isWrong(before, before.whole());
            left.set(i, !same);
        }
        return left;
    }

    private Optional<KeyPart> wrongPart(KeyOperations operations) {
        for (int size = Stretches.SMALLEST; size < operations.size(); size *= 4) {
            Optional<KeyPart> found = new Stretches(operations, checker).find(size);
            if (found.isPresent()) {
                return found;
            }
        }
        KeyPart whole = operations.whole();
        return checker.isWrong(operations, whole, Long.MAX_VALUE) ? Optional.of(whole) : Optional.empty();
    }

    /** Returns the operation whose return a short search did not reach. */
    private int furthest(KeyOperations operations) {
        KeyHistory history = operations.history(operations.whole());
        Search search = new Search(history);
        search.run(new Budget(STEPS_TO_LOOK_AROUND, () -> false));
        return operations.numbers(operations.whole())[history.place[search.furthest()]];
    }

    private Explanation unfinished(KeyOperations operations, int culprit) {
        BitSet shown = new OperationsAround(operations).of(culprit);
        return new Explanation(
                new Linearizability.NotLinearizable(key, operations.list(shown), operations.get(culprit), List.of()),
                false);
    }

    private Explanation explanation(Finding found, BitSet shown, boolean finished) {
        KeyOperations operations = found.operations();
        int culprit = found.culprit();
        BitSet strong = (BitSet) found.least().strong().clone();
        strong.clear(culprit);
        BitSet weak = operations.where(i -> shown.get(i) && !strong.get(i) && operations.isMaker(i));
        return new Explanation(
                new Linearizability.NotLinearizable(
                        key,
                        operations.list(shown),
                        operations.get(culprit),
                        order(operations, new KeyPart(strong, weak, KeyPart.ALL))),
                finished);
    }

    private static int culprit(KeyOperations operations, BitSet strong) {
        return strong.stream()
                .boxed()
                .max(Comparator.comparingLong(i -> operations.get(i).completedNanos()))
                .orElseThrow();
    }

    private static List<Operation> order(KeyOperations operations, KeyPart part) {
        KeyHistory history = operations.history(part);
        Search search = new Search(history);
        if (search.run(new Budget(STEPS_TO_LOOK_AROUND, () -> false)) != Search.Result.ORDERED) {
            return List.of();
        }
        int[] numbers = operations.numbers(part);
        return Arrays.stream(search.order())
                .mapToObj(number -> operations.get(numbers[history.place[number]]))
                .toList();
    }
}
