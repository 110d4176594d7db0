package dev.drydock.check.model;

import dev.drydock.record.Call;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A whole number that starts at 0. {@code add-and-get} and {@code get-and-add} return it after and before they add. */
final class CounterSpec implements BuiltIn<Long> {
    private static final List<String> READS = List.of("read", "get");
    private static final List<String> DECREMENTS = List.of("dec", "decr", "decrement");
    private static final List<String> BEFORE = List.of("get-and-add", "get-and-increment");
    private static final List<String> AFTER = List.of("add-and-get", "increment-and-get");

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public List<String> functions() {
        return Stream.of(List.of("add", "inc", "incr", "increment"), DECREMENTS, READS, BEFORE, AFTER)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Long initial() {
        return 0L;
    }

    @Override
    public Long initial(Object value) {
        return whole(value);
    }

    @Override
    public Optional<Long> step(Long count, Call call) {
        return !observes(call) || seen(call) == count ? Optional.of(count + amount(call)) : Optional.empty();
    }

    /** Returns true if a call tells the count before it. */
    static boolean observes(Call call) {
        return call.isAnswered() && returnsCount(call);
    }

    private static boolean returnsCount(Call call) {
        return READS.contains(call.function()) || BEFORE.contains(call.function()) || AFTER.contains(call.function());
    }

    /** Returns the count before a call that {@link #observes}. Stores answer nil for a counter that was never changed. */
    static long seen(Call call) {
        return (call.output() == null ? 0 : whole(call.output()))
                - (AFTER.contains(call.function()) ? amount(call) : 0);
    }

    static long amount(Call call) {
        if (READS.contains(call.function())) {
            return 0;
        }
        long amount = call.input() == null && !call.function().equals("add") ? 1 : whole(call.input());
        return DECREMENTS.contains(call.function()) ? -amount : amount;
    }

    private static long whole(Object value) {
        if (value instanceof Long number) {
            return number;
        } else if (value instanceof Double number && number == (double) number.longValue()) {
            return number.longValue();
        }
        throw new IllegalArgumentException("a counter has whole numbers, not " + Violation.brief(value));
    }

    @Override
    public boolean isReadOnly(Call call) {
        return amount(call) == 0;
    }

    @Override
    public Optional<Object> outputWithoutKey(Call call) {
        return READS.contains(call.function()) ? Optional.of(0L) : Optional.empty();
    }

    @Override
    public Guide<Long> guide(List<Call> calls, Long initial) {
        return new CounterGuide(calls, initial);
    }

    @Override
    public String title(Call culprit) {
        return "Impossible count";
    }

    @Override
    public Optional<String> ignored(List<Call> calls) {
        return calls.stream()
                .filter(call -> !returnsCount(call)
                        && call.output() != null
                        && !call.output().equals(call.input()))
                .filter(call -> call.output() instanceof Number || call.output().equals(false))
                .findFirst()
                .map(call -> "This ignores the answers of " + call.function() + ", such as " + call.output()
                        + "; if they are counts, name the function add-and-get or get-and-add.");
    }
}
