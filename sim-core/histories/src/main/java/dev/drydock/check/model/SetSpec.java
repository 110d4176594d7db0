package dev.drydock.check.model;

import dev.drydock.record.Call;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A set that starts empty. A read returns all its elements. An add or remove that is answered with {@code true} or {@code
 * false} tells whether it changed the set, as in Java.
 */
final class SetSpec implements BuiltIn<Tree> {
    @Override
    public String name() {
        return "set";
    }

    @Override
    public List<String> functions() {
        return List.of("add", "remove", "contains", "read");
    }

    @Override
    public Tree initial() {
        return Tree.EMPTY;
    }

    @Override
    public Tree initial(Object value) {
        Tree set = Tree.EMPTY;
        for (Object element : elements(value)) {
            set = set.with(element, true);
        }
        return set;
    }

    static Collection<?> elements(Object value) {
        if (value != null && !(value instanceof Collection)) {
            throw new IllegalArgumentException("a set is a list of elements, not " + Violation.brief(value));
        }
        return value == null ? List.of() : (Collection<?>) value;
    }

    static boolean reads(Call call) {
        return call.function().equals("read");
    }

    /** Returns whether a call found its own element in the set; empty if it does not tell. */
    static Optional<Boolean> found(Call call) {
        if (call.function().equals("contains") && call.isAnswered() && !(call.output() instanceof Boolean)) {
            throw new IllegalArgumentException("contains returns true or false, not " + Violation.brief(call.output()));
        }
        boolean echo = call.input() instanceof Boolean && !call.function().equals("contains");
        return call.output() instanceof Boolean answer && !echo && !reads(call)
                ? Optional.of(answer != call.function().equals("add"))
                : Optional.empty();
    }

    @Override
    public Optional<Tree> step(Tree set, Call call) {
        if (reads(call)) {
            Collection<?> seen = elements(call.output());
            return !call.isAnswered()
                            || (seen.size() == set.size() && new LinkedHashSet<>(seen).containsAll(set.keys()))
                    ? Optional.of(set)
                    : Optional.empty();
        }
        boolean has = set.has(call.input());
        if (found(call).orElse(has) != has) {
            return Optional.empty();
        }
        return Optional.of(
                switch (call.function()) {
                    case "add" -> has ? set : set.with(call.input(), true);
                    case "remove" -> has ? set.without(call.input()) : set;
                    default -> set;
                });
    }

    @Override
    public Optional<Object> outputWithoutKey(Call call) {
        return switch (call.function()) {
            case "read" -> Optional.of(List.of());
            case "contains" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    @Override
    public boolean isReadOnly(Call call) {
        return reads(call)
                || call.function().equals("contains")
                || (found(call).isPresent() && call.output().equals(false));
    }

    @Override
    public String describe(Tree set, Call call) {
        if (!reads(call)) {
            return (set.has(call.input()) ? "one with " : "one without ") + Violation.brief(call.input());
        }
        Set<Object> seen = new LinkedHashSet<>(elements(call.output()));
        return Stream.concat(
                        set.keys().stream()
                                .filter(each -> !seen.contains(each))
                                .map(each -> "one with " + Violation.brief(each)),
                        seen.stream()
                                .filter(each -> !set.has(each))
                                .map(each -> "one without " + Violation.brief(each)))
                .findFirst()
                .orElse("one that has each element once");
    }

    /** Only a read connects the elements. */
    @Override
    public boolean splitsByInput(List<Call> calls) {
        return calls.stream().noneMatch(call -> reads(call) && call.isAnswered());
    }

    @Override
    public Guide<Tree> guide(List<Call> calls, Tree initial) {
        return new SetGuide(calls, initial);
    }

    @Override
    public String title(Call culprit) {
        return reads(culprit) ? "Impossible read" : "Impossible answer";
    }

    @Override
    public Optional<String> ignored(List<Call> calls) {
        return calls.stream()
                .filter(call -> !reads(call)
                        && call.output() instanceof Number
                        && !call.output().equals(call.input()))
                .findFirst()
                .map(call -> "This ignores the answers of " + call.function() + ", such as " + call.output()
                        + "; record true if it changed the set and false if not.");
    }
}
