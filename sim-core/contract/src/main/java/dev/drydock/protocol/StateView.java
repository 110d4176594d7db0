package dev.drydock.protocol;

import java.util.List;
import java.util.Objects;

/**
 * What people see of a node's state: a few facts, and a part of its log. Two views of the same node show what a step
 * has changed.
 *
 * @param facts in order of importance, always the same names in the same order; term and role first
 * @param firstIndex of the first entry that the node still has; above {@code lastIndex} if it has none
 * @param lastIndex of the last entry
 * @param entries the part of the log that was asked for, in order
 */
public record StateView(List<Fact> facts, long firstIndex, long lastIndex, List<Entry> entries) {

    /** Which part of a log to show: this number of places from an index on. */
    public record Window(long from, int count) {}

    /** One fact, such as the name {@code voted for} and the value {@code n2}; the value may be empty. */
    public record Fact(String name, String value) {}

    /** How far an entry is. */
    public enum Progress {
        /** A place that this node knows nothing of. */
        EMPTY,
        /** Stored or accepted by this node; it may still be replaced. */
        ACCEPTED,
        /** Known to be committed (chosen); it can never change. */
        COMMITTED,
        /** Committed and applied to the state machine. */
        APPLIED
    }

    /**
     * One entry of a log.
     *
     * @param index its place
     * @param label the place as people write it, such as {@code 6}, or {@code n1.4} where each node has its own places
     * @param epoch the term or ballot that wrote it, such as {@code 2} or {@code 3.1}; entries of one epoch share a
     *     colour; empty if there is none
     * @param text its content, a few words: {@code k0=a}, or {@code -} for an entry without a command
     * @param detail more about it on one line; may be empty
     */
    public record Entry(long index, String label, String epoch, String text, Progress progress, String detail) {}

    public StateView {
        facts = List.copyOf(facts);
        entries = List.copyOf(entries);
    }

    /** Creates the view of a state without a log. */
    public static StateView of(List<Fact> facts) {
        return new StateView(facts, 1, 0, List.of());
    }

    /** Returns the value of a fact; empty if there is no such fact. */
    public String fact(String name) {
        return facts.stream()
                .filter(fact -> Objects.equals(fact.name(), name))
                .map(Fact::value)
                .findFirst()
                .orElse("");
    }
}
