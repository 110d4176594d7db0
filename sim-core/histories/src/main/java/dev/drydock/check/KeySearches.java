package dev.drydock.check;

import dev.drydock.record.Operation;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Searches the keys of a history side by side, in rounds: each undecided key gets the same number of steps, and more in
 * every round. So a difficult key does not delay the others, and a violation is found even if other searches never end.
 * If a search is stuck, the reason may be a violation that it cannot see from its position, so {@link Stretches} of
 * that key are searched too.
 *
 * <p>If a round finds several violations, the first key counts. Keys before it are searched to the end of the round, so
 * that the result does not depend on the number of threads, unless the time is up.
 */
final class KeySearches {
    private static final long FIRST_ROUND = 10_000;
    private static final int GROWTH = 4;

    /** Factor for the second length of stretches, for histories with many concurrent operations. */
    private static final int WIDER = 8;

    /** Maximum memory of all searches together, in words: 64 MB. */
    private static final int WORDS = 1 << 23;

    /**
     * @param key index of the key with a violation or of the first undecided one; meaningless if all keys have an order
     */
    record Found(Search.Result result, int key, String reason) {}

    private final List<List<Operation>> keys;
    private final CheckOptions options;
    private final boolean parallel;
    private final Search[] searches;
    private final Search.Result[] results;
    private final AtomicBoolean stopped = new AtomicBoolean();
    private final AtomicLong spent = new AtomicLong();

    /**
     * @param parallel true if several threads may search
     */
    KeySearches(List<List<Operation>> keys, CheckOptions options, boolean parallel) {
        this.keys = keys;
        this.options = options;
        this.parallel = parallel;
        searches = new Search[keys.size()];
        results = new Search.Result[keys.size()];
        Arrays.fill(results, Search.Result.UNDECIDED);
    }

    /** Searches until a violation is found, all keys have an order, or a limit is reached. Must be called only once. */
    Found run() {
        int[] open = open();
        for (long each = FIRST_ROUND; open.length > 0; each *= GROWTH) {
            long share = Math.min(each, (options.maxSteps() - spent.get()) / open.length);
            if (share <= 0 || stopped.get()) {
                String reason = stopped.get() ? HistoryVerdict.Undecided.TIME_UP : Budget.STEPS_USED_UP;
                return new Found(Search.Result.UNDECIDED, open[0], reason);
            }
            int wrong = round(open, share);
            if (wrong < keys.size()) {
                return new Found(Search.Result.IMPOSSIBLE, wrong, "");
            }
            open = open();
        }
        return new Found(Search.Result.ORDERED, 0, "");
    }

    private int[] open() {
        return IntStream.range(0, results.length)
                .filter(key -> results[key] == Search.Result.UNDECIDED)
                .toArray();
    }

    /** Returns the first key in which this round finds a violation, or the number of keys. */
    private int round(int[] open, long steps) {
        AtomicInteger wrong = new AtomicInteger(keys.size());
        IntStream all = Arrays.stream(open);
        (parallel ? all.parallel() : all).filter(key -> key < wrong.get()).forEach(key -> {
            if (search(key, steps, WORDS / open.length) == Search.Result.IMPOSSIBLE) {
                wrong.accumulateAndGet(key, Math::min);
            }
        });
        return wrong.get();
    }

    private Search.Result search(int key, long steps, int words) {
        if (hasToStop()) {
            return Search.Result.UNDECIDED;
        }
        if (searches[key] == null) {
            if (QuickOrder.of(keys.get(key), options).isPresent()) {
                results[key] = Search.Result.ORDERED;
                return results[key];
            }
            searches[key] = new Search(KeyHistoryBuilder.build(keys.get(key), options));
        }
        Budget budget = new Budget(steps, this::hasToStop);
        searches[key].setMemory(words);
        results[key] = searches[key].run(budget);
        boolean stuck = results[key] == Search.Result.UNDECIDED && searches[key].idle() > steps / 2;
        if (stuck && hasWrongStretch(key, budget)) {
            results[key] = Search.Result.IMPOSSIBLE;
        }
        spent.addAndGet(budget.spent());
        if (results[key] != Search.Result.UNDECIDED) {
            searches[key] = null;
        }
        return results[key];
    }

    /**
     * Returns true if a stretch of the key has no order by itself; the more steps were taken, the longer the stretches.
     */
    private boolean hasWrongStretch(int key, Budget budget) {
        KeyOperations operations = new KeyOperations(keys.get(key), options);
        PartChecker checker = new PartChecker(2 * budget.spent(), this::hasToStop);
        Stretches stretches = new Stretches(operations, checker);
        long size = Stretches.SMALLEST * Math.max(1, budget.spent() / FIRST_ROUND);
        boolean found = LongStream.of(size, WIDER * size)
                .anyMatch(length -> length < operations.size()
                        && stretches.find((int) length).isPresent());
        spent.addAndGet(checker.spent());
        return found;
    }

    private boolean hasToStop() {
        if (!stopped.get() && options.stop().getAsBoolean()) {
            stopped.set(true);
        }
        return stopped.get();
    }
}
