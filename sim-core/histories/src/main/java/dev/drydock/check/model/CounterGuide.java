package dev.drydock.check.model;

import dev.drydock.record.Call;
import dev.drydock.record.Outcome;
import java.util.List;
import java.util.Optional;

/** A count lies between the sum of the calls that must have taken effect and that of all that may have. */
final class CounterGuide implements Guide<Long> {
    private final List<Call> calls;
    private final long initial;
    private final boolean onlyGrows;

    CounterGuide(List<Call> calls, long initial) {
        this.calls = calls;
        this.initial = initial;
        this.onlyGrows = calls.stream().allMatch(call -> CounterSpec.amount(call) >= 0);
    }

    @Override
    public Optional<Violation> evident() {
        Timeline begun =
                new Timeline(calls.stream().filter(call -> call.outcome() != Outcome.FAIL), Call::invokedNanos);
        Timeline done = new Timeline(calls.stream().filter(Call::isAnswered), Call::completedNanos);
        Timeline seen = new Timeline(calls.stream().filter(CounterSpec::observes), Call::completedNanos);
        long[] mayRise = begun.sums(call -> Math.max(0, CounterSpec.amount(call)));
        long[] mayFall = begun.sums(call -> Math.min(0, CounterSpec.amount(call)));
        long[] rose = done.sums(call -> Math.max(0, CounterSpec.amount(call)));
        long[] fell = done.sums(call -> Math.min(0, CounterSpec.amount(call)));
        Call[] highest = seen.highest(CounterGuide::after);
        for (Call call : seen.calls()) {
            int possible = begun.before(call.completedNanos() + 1);
            int certain = done.before(call.invokedNanos());
            long own = CounterSpec.amount(call);
            long min = initial + rose[certain] + mayFall[possible] - Math.min(0, own);
            long max = initial + mayRise[possible] + fell[certain] - Math.max(0, own);
            long count = CounterSpec.seen(call);
            Call earlier = highest[seen.before(call.invokedNanos())];
            if (count < min) {
                return Optional.of(Violation.of(
                        "Count too low",
                        call,
                        " found " + count + ", but the calls that had completed make at least " + min + "."));
            } else if (count > max) {
                return Optional.of(Violation.of(
                        "Count too high",
                        call,
                        " found " + count + ", but the calls that had begun make at most " + max + "."));
            } else if (onlyGrows && earlier != null && after(earlier) > count) {
                return Optional.of(Violation.of(
                        "Count went back",
                        call,
                        " found " + count + ", but it had been " + after(earlier) + " after ",
                        earlier,
                        "."));
            }
        }
        return Optional.empty();
    }

    private static long after(Call observer) {
        return CounterSpec.seen(observer) + CounterSpec.amount(observer);
    }

    @Override
    public boolean spoils(int call, Long before, Long after, int other) {
        return onlyGrows && CounterSpec.observes(calls.get(other)) && CounterSpec.seen(calls.get(other)) < after;
    }
}
