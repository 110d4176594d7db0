package dev.drydock.check.model;

import dev.drydock.record.Call;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A queue, first in, first out. A dequeue returns nil if it is empty, and a drain returns all its values. An enqueue that is
 * answered with {@code false} had no effect.
 */
final class QueueSpec implements BuiltIn<QueueSpec.Values> {
    private static final Values EMPTY = new Values(Tree.EMPTY, 0);
    private static final int MOST_SHOWN = 3;

    /** The values by position, from that of the head on. */
    record Values(Tree byPosition, long head) {
        int size() {
            return byPosition.size();
        }

        Object at(int place) {
            return byPosition.get(head + place, null);
        }

        List<Object> first(int count) {
            return IntStream.range(0, Math.min(count, size()))
                    .mapToObj(this::at)
                    .toList();
        }
    }

    @Override
    public String name() {
        return "queue";
    }

    @Override
    public List<String> functions() {
        return List.of("enqueue", "dequeue", "drain", "offer", "poll");
    }

    @Override
    public Values initial() {
        return EMPTY;
    }

    static boolean enqueues(Call call) {
        return call.function().equals("enqueue") || call.function().equals("offer");
    }

    static boolean drains(Call call) {
        return call.function().equals("drain");
    }

    /** Returns the values that an answered dequeue or drain took. */
    static List<?> taken(Call call) {
        if (call.output() == null) {
            return List.of();
        } else if (!drains(call)) {
            return List.of(call.output());
        } else if (call.output() instanceof List<?> values) {
            return values;
        }
        throw new IllegalArgumentException("a drain returns a list, not " + Violation.brief(call.output()));
    }

    @Override
    public Optional<Values> step(Values queue, Call call) {
        if (enqueues(call)) {
            if (call.input() == null) {
                throw new IllegalArgumentException("an enqueue must have a value, because nil means an empty queue");
            }
            return Optional.of(
                    isReadOnly(call)
                            ? queue
                            : new Values(
                                    queue.byPosition().with(queue.head() + queue.size(), call.input()), queue.head()));
        }
        int count = drains(call) ? queue.size() : Math.min(1, queue.size());
        if (call.isAnswered() && (taken(call).size() != count || !taken(call).equals(queue.first(count)))) {
            return Optional.empty();
        }
        return Optional.of(
                count == queue.size() ? EMPTY : new Values(queue.byPosition().without(queue.head()), queue.head() + 1));
    }

    @Override
    public boolean isReadOnly(Call call) {
        return enqueues(call)
                ? isRefused(call)
                : call.isAnswered() && taken(call).isEmpty();
    }

    static boolean isRefused(Call enqueue) {
        return Boolean.FALSE.equals(enqueue.output()) && !Boolean.FALSE.equals(enqueue.input());
    }

    @Override
    public String describe(Values queue, Call call) {
        return queue.size() == 0
                ? "empty"
                : queue.first(MOST_SHOWN).stream()
                        .map(Violation::brief)
                        .collect(Collectors.joining(" ", "[", queue.size() > MOST_SHOWN ? " ...]" : "]"));
    }

    @Override
    public Guide<Values> guide(List<Call> calls, Values initial) {
        return new QueueGuide(calls);
    }

    @Override
    public String title(Call culprit) {
        return "Impossible " + culprit.function();
    }
}
