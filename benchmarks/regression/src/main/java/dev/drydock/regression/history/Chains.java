package dev.drydock.regression.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/** Finds the results that build on each other, so that their changes add up. */
final class Chains {
    /** A branch also has this many results from before its fork, beyond its own number. All of them would take quadratic time. */
    private static final int SHARED = 100;

    private Chains() {}

    /**
     * Returns the indices of each chain, oldest first. At a fork, the longest branch goes on.
     *
     * @param baselines for each result, the index of an earlier one, or {@link TimeScale#REFERENCE}
     * @param wanted the other results are left out
     */
    static List<List<Integer>> of(int[] baselines, IntPredicate wanted) {
        int[] parents = new int[baselines.length];
        for (int at = 0; at < parents.length; at++) {
            int baseline = baselines[at];
            parents[at] = baseline == TimeScale.REFERENCE || wanted.test(baseline) ? baseline : parents[baseline];
        }
        int[] next = new int[parents.length];
        int[] following = new int[parents.length];
        Arrays.fill(next, TimeScale.REFERENCE);
        for (int at = parents.length - 1; at >= 0; at--) {
            int parent = parents[at];
            if (wanted.test(at) && parent != TimeScale.REFERENCE && following[at] >= following[parent]) {
                following[parent] = following[at] + 1;
                next[parent] = at;
            }
        }
        List<List<Integer>> chains = new ArrayList<>();
        for (int last = 0; last < parents.length; last++) {
            if (wanted.test(last) && next[last] == TimeScale.REFERENCE) {
                chains.add(endingAt(last, parents, next));
            }
        }
        return chains;
    }

    private static List<Integer> endingAt(int last, int[] parents, int[] next) {
        List<Integer> chain = new ArrayList<>(List.of(last));
        int at = last;
        while (parents[at] != TimeScale.REFERENCE && next[parents[at]] == at) {
            at = parents[at];
            chain.add(at);
        }
        int most = 2 * chain.size() + SHARED;
        for (at = parents[at]; at != TimeScale.REFERENCE && chain.size() < most; at = parents[at]) {
            chain.add(at);
        }
        return chain.reversed();
    }
}
