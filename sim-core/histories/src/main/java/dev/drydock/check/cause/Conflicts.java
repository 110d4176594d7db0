package dev.drydock.check.cause;

import dev.drydock.record.Operation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds operations that contradict what an observer saw, based on their times and the {@link Sources} of their values.
 * A value with a single source existed once, without interruption, and most contradictions are between two such time
 * spans.
 */
final class Conflicts {
    private static final int MOST = 100;
    private static final int MOST_SWAPS = 3;

    private final Sources sources;
    private final List<Operation> core;

    /**
     * @param core the few operations that conflict, in order of invocation
     */
    Conflicts(Sources sources, List<Operation> core) {
        this.sources = sources;
        this.core = core.subList(Math.max(0, core.size() - MOST), core.size());
    }

    Optional<Cause> explain(Operation observer, String value) {
        List<Optional<Operation>> explanations = sources.of(observer);
        if (explanations.isEmpty()) {
            return Optional.of(replaced(observer, value));
        }
        if (explanations.size() > 1) {
            return replacedEitherWay(observer, value);
        }
        Span span = new Span(observer, value, explanations.getFirst());
        return lostUpdate(span)
                .or(() -> staleRead(span))
                .or(() -> cameBack(span))
                .or(() -> disagreement(span))
                .or(() -> replacedEitherWay(observer, value));
    }

    /** The observer's value and its source: all operations that saw it saw the result of the same write. */
    private record Span(Operation observer, String value, Optional<Operation> source) {}

    private Cause replaced(Operation observer, String value) {
        Operation last = sources.replacement(observer, value).orElseThrow();
        Operation replacement = core.stream()
                .filter(operation -> Seen.precedes(operation, observer) && Seen.replaces(operation, value))
                .filter(operation -> sources.isReplacedBy(operation, observer, value))
                .findFirst()
                .orElse(last);
        return new Cause.StaleRead(observer, replacement, Optional.empty(), sources.wasOnlyInitial(observer, value));
    }

    private Optional<Cause> lostUpdate(Span span) {
        if (Seen.made(span.observer()).isEmpty()) {
            return Optional.empty();
        }
        return witnesses(span)
                .filter(other -> Seen.replaces(other, span.value()))
                .findFirst()
                .map(other -> new Cause.LostUpdate(span.observer(), other, span.source()));
    }

    private Optional<Cause> staleRead(Span span) {
        Optional<Cause> swapped = witnesses(span)
                .filter(other -> Seen.replaces(other, span.value()) && Seen.precedes(other, span.observer()))
                .findFirst()
                .map(other -> stale(span, other, Optional.empty()));
        return swapped.or(() -> firstWitness(span)
                .flatMap(earlier -> between(earlier, span)
                        .filter(operation -> Seen.replaces(operation, span.value()))
                        .findFirst()
                        .map(replacement -> stale(span, replacement, Optional.of(earlier)))));
    }

    private static Cause stale(Span span, Operation replacement, Optional<Operation> earlier) {
        return new Cause.StaleRead(
                span.observer(), replacement, earlier, span.source().isEmpty());
    }

    private Optional<Cause> cameBack(Span span) {
        return firstHolder(span)
                .flatMap(first -> between(first, span)
                        .filter(operation -> sawAnother(operation, span.value()))
                        .findFirst()
                        .map(between -> new Cause.ValueCameBack(span.observer(), between, first, span.source())));
    }

    private Optional<Cause> disagreement(Span span) {
        Optional<Operation> first = firstHolder(span);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        for (Operation second : core) {
            if (sawAnother(second, span.value()) && Seen.precedes(first.get(), second)) {
                String other = Seen.value(second).orElseThrow();
                Optional<Operation> before = onlySource(second)
                        .flatMap(source -> firstHolder(new Span(second, other, source)))
                        .filter(holder -> Seen.precedes(holder, span.observer()));
                if (before.isPresent()) {
                    return Optional.of(new Cause.OrderDisagreement(span.observer(), before.get(), first.get(), second));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Cause> replacedEitherWay(Operation observer, String value) {
        for (Operation write : core) {
            if (Seen.precedes(write, observer) && Seen.replaces(write, value)) {
                Optional<List<Operation>> swaps = sources.swapsTo(value, write, observer);
                if (swaps.isPresent() && swaps.get().size() <= MOST_SWAPS) {
                    return Optional.of(new Cause.ReplacedEitherWay(observer, write, swaps.get()));
                }
            }
        }
        return Optional.empty();
    }

    private static boolean sawAnother(Operation operation, String value) {
        return Seen.value(operation).filter(seen -> !seen.equals(value)).isPresent();
    }

    private Stream<Operation> between(Operation first, Span span) {
        return core.stream()
                .filter(operation -> Seen.precedes(first, operation) && Seen.precedes(operation, span.observer()));
    }

    /** Returns other operations that saw the value of the same write. */
    private Stream<Operation> witnesses(Span span) {
        return core.stream()
                .filter(operation -> !operation.equals(span.observer()))
                .filter(operation -> Seen.value(operation).equals(Optional.of(span.value())))
                .filter(operation -> onlySource(operation).equals(Optional.of(span.source())));
    }

    private Optional<Operation> firstWitness(Span span) {
        return witnesses(span).min(Comparator.comparingLong(Seen::end));
    }

    /** Returns the first to complete among the write and the operations that saw its value. */
    private Optional<Operation> firstHolder(Span span) {
        return Stream.concat(witnesses(span), span.source().stream())
                .filter(operation -> Seen.end(operation) != Long.MAX_VALUE)
                .min(Comparator.comparingLong(Seen::end));
    }

    private Optional<Optional<Operation>> onlySource(Operation observer) {
        List<Optional<Operation>> all = sources.of(observer);
        return all.size() == 1 ? Optional.of(all.getFirst()) : Optional.empty();
    }
}
