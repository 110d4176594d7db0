package dev.drydock.check;

import java.util.Arrays;

/**
 * Searches for an order of one key's operations that explains their results: the algorithm of Wing and Gong ("Testing
 * and verifying concurrent objects", 1993) as improved by Lowe ("Testing for linearizability", 2017), who stores the
 * configurations from which there is no order. It is not recursive, and uses memory proportional to the history plus a
 * table of limited size.
 *
 * <p>A configuration is the set of operations that are already in order, with the register's state after them. The next
 * one may be any operation invoked before the first return among the remaining mandatory ones. The following rules keep
 * the search small; each comes with the proof that no order is missed:
 *
 * <ol>
 *   <li><b>Operations that fit and change nothing go first.</b> A read of the current value, or a failed
 *     compare-and-set that expected another value, is put in order at once. Proof: take any order that continues from
 *     here and move the operation to its front. No remaining operation must precede it, and because it does not change
 *     the state, all others see what they saw.
 *   <li><b>The last source of an awaited value stays.</b> If a mandatory operation still has to see the current value,
 *     and no remaining operation invoked before its return makes that value, no step may change it.
 *   <li><b>Of equal operations, the one that returns first.</b> Let x and y have the same kind, both be possible now,
 *     and x return before y (optional operations never return; of two of those the one invoked first). If an order
 *     continues with y, then x, if it occurs, is at a later place, which is before the return of x and so before that
 *     of y: exchange them. If x is optional and does not occur, replace y by x. Operations that follow another one of
 *     their process at the same instant, or are followed in this way, have a separate kind.
 *   <li><b>An optional operation only if it matters.</b> Let x, with an unknown outcome, change the state from s to v,
 *     and let c be the first return among the remaining mandatory writes and swaps. If no operation invoked before c
 *     reads v or expects it in a swap, and no failed compare-and-set invoked before c expected s, then x need not be
 *     tried. Proof: take an order that continues with x and remove x. The operations up to the next change of state saw
 *     v and now see s; as that change comes before c, they were invoked before c. So there is no read and no swap among
 *     them, failed compare-and-sets fail in s too, and the next change of state is a write, after which everything is
 *     as before.
 *   <li><b>A safe step is never undone.</b> Let x change the state from s to v, followed by all operations that fit v
 *     by the first rule. Let b be the return of x, or, if x is optional, the first return among those reads, provided
 *     that no other remaining operation invoked before b makes v. Let e be the first return among the mandatory writes
 *     and swaps invoked after b. Suppose that no remaining operation that sees s was invoked before b, none that sees v
 *     before e, and no failed compare-and-set invoked before e expected s, v or a value that can still be made before
 *     b. Then, if there is an order, there is one that starts with x and those reads. Proof: take any order. It
 *     contains x, before b (if x is optional, because one of the reads needs it). Move x and the reads to the front.
 *     The operations that came first now see v instead of s: none of them needs s, because in the old order x replaced
 *     s before b. The operations that followed x at its old place, up to the next change of state, which comes before
 *     e, now see the state that was there before x: no remaining operation sees v before e, and the failed
 *     compare-and-sets among them expected neither s nor a value made before x. The next change of state is a write,
 *     because a swap would have to see v, and after it everything is as before.
 *   <li><b>Fewer optional operations do not help.</b> If there is no order, there is none with more of the optional
 *     operations used up either, because an order that needs fewer of them would be valid too.
 *   <li>Operations are tried in order of their returns, the earliest first, then the optional ones, swaps before
 *     writes, because writes fit more often; safe ones come before all others. A search that is stuck, which means that
 *     it makes no progress for many steps, backtracks by several levels at once and then first tries operations that
 *     make the value that the first return waits for; the next time it uses the plain order again. It backtracks
 *     further and further, by the sequence of Luby, Sinclair and Zuckerman ("Optimal speedup of Las Vegas algorithms",
 *     1993). Configurations found to be dead stay dead.
 * </ol>
 *
 * <p>If values are unique, the second and the fifth rule together leave almost nothing to search. None of the rules
 * requires unique values.
 */
final class Search {

    /** Results of a search. */
    enum Result {
        ORDERED,
        IMPOSSIBLE,
        UNDECIDED
    }

    private static final int NONE = -1;

    /** Higher than all ranks: nothing is left to try. */
    private static final int ALL = Integer.MAX_VALUE;

    /** Lower than all ranks, for a level at which only {@link #wanted} was tried. */
    private static final int ONLY_WANTED = -1;

    private static final int STEPS_TO_BE_STUCK = 500;
    private static final int LEVELS_BACK = 20;

    private final KeyHistory history;
    private final int unit;
    private final Values values;
    private final UnorderedOperations pending;
    private final Candidates candidates;
    private final DeadConfigurations dead;

    /**
     * For each change of state on the current path: the rank of the operation tried last, the length of the trail, the
     * state.
     */
    private int[] tried = new int[16];

    /** The rank of an operation that was tried out of order, or 0. */
    private int[] wanted = new int[16];

    private int[] mark = new int[16];
    private int[] before = new int[16];
    private int depth;
    private int state;
    private boolean begun;

    /**
     * The furthest first return reached, the number of steps allowed until the next one, and the number of restarts.
     */
    private int furthest;

    private long patience;
    private long idle;
    private int jumps;

    Search(KeyHistory history) {
        this(history, STEPS_TO_BE_STUCK);
    }

    /**
     * @param unit number of steps without progress before the search first backtracks by several levels
     */
    Search(KeyHistory history, int unit) {
        this.history = history;
        this.unit = unit;
        patience = unit;
        values = new Values(history);
        pending = new UnorderedOperations(history, values);
        candidates = new Candidates(history, pending, values);
        dead = new DeadConfigurations(pending.longestConfiguration(), pending.optionalWords());
        state = history.codes.initial();
    }

    /** Searches until there is a result or the budget is used up; the next call continues from there. */
    Result run(Budget budget) {
        if (!begun) {
            begun = true;
            if (somethingIsAwaitedInVain()) {
                return Result.IMPOSSIBLE;
            }
            enter(0, state);
        }
        while (!pending.isEmpty()) {
            if (!budget.spend()) {
                return Result.UNDECIDED;
            }
            if (isStuck()) {
                goBack();
            }
            int operation = tried[depth] == 0 ? firstChoice() : nextChoice();
            if (operation != NONE) {
                advance(operation);
            } else if (depth == 0) {
                return Result.IMPOSSIBLE;
            } else {
                pending.appendTo(dead.begin(), state);
                dead.add();
                retreat();
            }
        }
        return Result.ORDERED;
    }

    private boolean isStuck() {
        int reached = pending.firstReturn();
        if (reached > furthest) {
            furthest = reached;
            patience = unit;
            idle = 0;
        }
        idle++;
        return --patience < 0;
    }

    private void goBack() {
        jumps++;
        long units = luby(jumps);
        patience = unit * units;
        long to = Math.max(0, depth - LEVELS_BACK * units);
        while (depth > to) {
            retreat();
        }
        tried[depth] = 0;
    }

    /** Returns an element of the sequence 1, 1, 2, 1, 1, 2, 4, 1, 1, 2, 1, 1, 2, 4, 8, ..., counted from 1. */
    static long luby(int place) {
        int power = Integer.highestOneBit(place + 1);
        return power == place + 1 ? power / 2 : luby(place + 1 - power);
    }

    /** Sets the maximum number of words for storing dead configurations. */
    void setMemory(int words) {
        dead.setLimit(words);
    }

    private boolean somethingIsAwaitedInVain() {
        for (int value = 0; value < history.codes.values(); value++) {
            if (value != state && values.isNeededTooEarly(value)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of steps since the search last reached a new furthest return. */
    long idle() {
        return idle;
    }

    /** Returns the mandatory operation with the furthest return that the search reached. */
    int furthest() {
        return pending.returning(Math.max(furthest, 1));
    }

    /** Returns the order found, as numbers of operations; only after {@link Result#ORDERED}. */
    int[] order() {
        return pending.order();
    }

    /** Returns a safe operation if there is one, otherwise a wanted one, otherwise the first of all. */
    private int firstChoice() {
        int first = NONE;
        int early = NONE;
        int value = jumps % 2 == 0 ? NONE : pending.awaitedFirst();
        for (int operation = candidates.next(state, 0);
                operation != NONE;
                operation = candidates.next(state, candidates.rank(operation))) {
            if (isSafe(operation)) {
                tried[depth] = ALL;
                return operation;
            }
            first = first == NONE ? operation : first;
            early = early == NONE && history.value[operation] == value ? operation : early;
        }
        if (early == NONE || early == first) {
            wanted[depth] = 0;
            return tried(first);
        }
        wanted[depth] = candidates.rank(early);
        tried[depth] = ONLY_WANTED;
        return early;
    }

    private int nextChoice() {
        int operation = candidates.next(state, Math.max(0, tried[depth]));
        if (operation != NONE && candidates.rank(operation) == wanted[depth]) {
            operation = candidates.next(state, wanted[depth]);
        }
        return tried(operation);
    }

    private int tried(int operation) {
        tried[depth] = operation == NONE ? ALL : candidates.rank(operation);
        return operation;
    }

    private boolean isSafe(int operation) {
        int place = pending.trail();
        int to = pending.step(operation, state);
        pending.take(operation);
        boolean safe = !values.isNeededTooEarly(state) || to == state;
        if (safe) {
            pending.absorb(to);
            safe = candidates.isSafe(place, state, to);
        }
        pending.undo(place);
        return safe;
    }

    private void advance(int operation) {
        int start = pending.trail();
        int old = state;
        pending.take(operation);
        state = pending.step(operation, old);
        if (state != old && values.isNeededTooEarly(old)) {
            pending.undo(start);
            state = old;
            return;
        }
        depth++;
        enter(start, old);
        if (!dead.isEmpty() && !pending.isEmpty()) {
            pending.appendTo(dead.begin(), state);
            if (dead.contains()) {
                retreat();
            }
        }
    }

    /** Opens a level of the search and puts in order all operations that fit and change nothing. */
    private void enter(int trail, int oldState) {
        if (depth == tried.length) {
            tried = Arrays.copyOf(tried, depth * 2);
            wanted = Arrays.copyOf(wanted, depth * 2);
            mark = Arrays.copyOf(mark, depth * 2);
            before = Arrays.copyOf(before, depth * 2);
        }
        tried[depth] = 0;
        mark[depth] = trail;
        before[depth] = oldState;
        pending.absorb(state);
    }

    private void retreat() {
        pending.undo(mark[depth]);
        state = before[depth];
        depth--;
    }
}
