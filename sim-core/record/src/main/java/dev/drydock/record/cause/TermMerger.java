package dev.drydock.record.cause;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Merges the occurrences of one cause. An equal value stays, different servers lose their names, and numbers become a range.
 * Of different details or keys, the one that explains most is kept.
 */
public final class TermMerger {
    private static final String UTILISATION = "utilisation";

    /** By the kind and the names among its arguments, so that a value stays with its key. */
    private final Map<List<String>, Alike> choices = new LinkedHashMap<>();

    /** Utilisation decides which detail an occurrence has, so its range must cover all of them. */
    private final Map<String, TermMerger> shared = new LinkedHashMap<>();

    private final class Alike {
        final Term first;
        final List<TermMerger> arguments;
        double weight;
        double low = Double.POSITIVE_INFINITY;
        double high = Double.NEGATIVE_INFINITY;
        boolean nameless;

        Alike(Term first) {
            this.first = first;
            this.arguments = IntStream.range(0, first.arguments().size())
                    .mapToObj(at -> first.hasRow() && first.row().parameters().indexOf(UTILISATION) == at
                            ? shared.computeIfAbsent(UTILISATION, any -> new TermMerger())
                            : new TermMerger())
                    .toList();
        }
    }

    /** Adds an occurrence, with the count or the time that it explains. */
    public void add(Term term, double weight) {
        List<String> identity = new ArrayList<>(List.of(term.kind(), term.text()));
        if (term.hasRow()) {
            term.arguments().forEach(argument -> identity.add(argument.text()));
        }
        Alike alike = choices.computeIfAbsent(identity, any -> new Alike(term));
        alike.weight += weight;
        alike.low = Math.min(alike.low, term.low());
        alike.high = Math.max(alike.high, term.high());
        alike.nameless |= !term.hasRow() && !term.arguments().equals(alike.first.arguments());
        for (int at = 0; !alike.nameless && at < alike.arguments.size(); at++) {
            alike.arguments.get(at).add(term.arguments().get(at), weight);
        }
    }

    /** Returns the merged cause; at least one must have been added. */
    public Term merged() {
        Alike most = choices.values().stream()
                .reduce((one, other) -> other.weight > one.weight ? other : one)
                .orElseThrow();
        List<Term> arguments = most.nameless
                ? List.of()
                : most.arguments.stream().map(TermMerger::merged).toList();
        return new Term(most.first.kind(), arguments, most.first.text(), most.low, most.high);
    }
}
