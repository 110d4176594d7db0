package dev.drydock.check.model;

import dev.drydock.check.SortedTimes;
import dev.drydock.record.Call;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Calls in the order of one of their times, for questions about all that came before a moment. */
final class Timeline {
    private final List<Call> calls;
    private final long[] times;

    Timeline(Stream<Call> calls, ToLongFunction<Call> time) {
        this.calls = calls.sorted(Comparator.comparingLong(time)).toList();
        this.times = this.calls.stream().mapToLong(time).toArray();
    }

    List<Call> calls() {
        return calls;
    }

    /** Returns the number of calls before a moment. */
    int before(long moment) {
        return SortedTimes.before(times, moment);
    }

    /** Returns, for each number of calls from the first on, the sum of a value. */
    long[] sums(ToLongFunction<Call> value) {
        long[] sums = new long[times.length + 1];
        for (int i = 0; i < times.length; i++) {
            sums[i + 1] = sums[i] + value.applyAsLong(calls.get(i));
        }
        return sums;
    }

    /** Returns, for each number of calls from the first on, the one with the highest value; null for none. */
    Call[] highest(ToLongFunction<Call> value) {
        Call[] highest = new Call[times.length + 1];
        for (int i = 0; i < times.length; i++) {
            boolean higher = i == 0 || value.applyAsLong(calls.get(i)) > value.applyAsLong(highest[i]);
            highest[i + 1] = higher ? calls.get(i) : highest[i];
        }
        return highest;
    }
}
