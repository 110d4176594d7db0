package dev.drydock.check;

import java.util.Arrays;

/**
 * The invocations and returns of operations in order of time, numbered from 1. If an invocation and a return have the
 * same time, the invocation comes first, so that the two operations count as concurrent.
 */
final class EventOrder {
    final int[] call;
    final int[] ret;
    /** True if an operation was invoked at exactly the time at which another returned. */
    final boolean ties;

    private final long[] invoked;
    private final long[] returns;

    /**
     * @param invoked in ascending order, one for each element of {@code completed}
     */
    EventOrder(long[] invoked, long[] completed) {
        this.invoked = invoked;
        returns = completed.clone();
        Arrays.sort(returns);
        call = new int[invoked.length];
        int[] eventOfReturn = new int[invoked.length];
        ties = merge(eventOfReturn);
        ret = new int[invoked.length];
        int[] taken = new int[invoked.length];
        for (int i = 0; i < ret.length; i++) {
            int first = SortedTimes.before(returns, completed[i]);
            ret[i] = eventOfReturn[first + taken[first]++];
        }
    }

    private boolean merge(int[] eventOfReturn) {
        boolean tied = false;
        int event = 1;
        int next = 0;
        for (int i = 0; i < invoked.length; i++) {
            while (returns[next] < invoked[i]) {
                eventOfReturn[next++] = event++;
            }
            tied |= returns[next] == invoked[i];
            call[i] = event++;
        }
        while (next < returns.length) {
            eventOfReturn[next++] = event++;
        }
        return tied;
    }

    /** Returns the first event after an invocation at this time that is not itself numbered. */
    int firstAfter(long time) {
        int calls = time == Long.MAX_VALUE ? invoked.length : SortedTimes.before(invoked, time + 1);
        return 1 + calls + SortedTimes.before(returns, time);
    }

    /** Returns true if an operation returned at this time. */
    boolean returnsAt(long time) {
        return Arrays.binarySearch(returns, time) >= 0;
    }
}
