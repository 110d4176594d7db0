package dev.drydock.check.schedule;

import java.util.List;

/** Reduces a schedule that breaks a law to few events that break the same law. */
public final class Reducer {

    /** Opens groups of any size. */
    @FunctionalInterface
    public interface Groups {
        /**
         * Returns a new group whose nodes are all down, with its spares added.
         *
         * @throws IllegalArgumentException if the protocol cannot run with this number of members
         */
        Group<?, ?> open(int members, int spares);
    }

    private final Groups groups;
    private final String law;

    /** @param law the name of the law, as at the beginning of violations, or the simple name of the exception */
    public Reducer(Groups groups, String law) {
        this.groups = groups;
        this.law = law;
    }

    /** Returns the name of the law in one of {@link Group#violations}. */
    public static String lawOf(String violation) {
        return violation.substring(0, violation.indexOf(':'));
    }

    /** Returns the name that stands for a law if the protocol throws this exception. */
    public static String lawOf(RuntimeException thrown) {
        return thrown.getClass().getSimpleName();
    }

    /**
     * Reduces a schedule. Events that are not possible are skipped.
     *
     * @throws IllegalArgumentException if the events do not break the law
     */
    public Reduction reduce(int members, int spares, List<? extends Event> events) {
        Shrinking shrinking = new Shrinking(() -> groups.open(members, spares), law);
        Shrinking.Played shortest = shrinking.shrink(events);
        return new Reduction(
                new Failure(law, shortest.violation(), members, spares, shortest.actions()), true, shrinking.work());
    }
}
