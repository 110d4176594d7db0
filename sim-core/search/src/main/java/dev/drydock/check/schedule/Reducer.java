package dev.drydock.check.schedule;

import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Reduces a schedule that breaks a law to few nodes and events that break the same law, until no single command can be
 * left out of its script. Equal schedules give equal results.
 *
 * <p>A schedule breaks {@link FairEnding#LAW} if a fair ending after its events meets an {@linkplain FairEnding#obstacle
 * obstacle}. The reduced one meets the same.
 */
public final class Reducer {
    /** The usual number of steps that may be tried, in all attempts together. */
    public static final long BUDGET = 10_000_000;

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
    private final long budget;
    private final BooleanSupplier stop;

    /** @param law the name of the law, as at the beginning of violations, or the simple name of the exception */
    public Reducer(Groups groups, String law) {
        this(groups, law, BUDGET);
    }

    /** @param budget number of steps after which no further attempt begins */
    public Reducer(Groups groups, String law, long budget) {
        this(groups, law, budget, () -> false);
    }

    private Reducer(Groups groups, String law, long budget, BooleanSupplier stop) {
        this.groups = groups;
        this.law = law;
        this.budget = budget;
        this.stop = stop;
    }

    /** Returns a reducer that also ends, as if its budget were spent, when a condition holds before an attempt. */
    public Reducer until(BooleanSupplier condition) {
        return new Reducer(groups, law, budget, condition);
    }

    /** Returns the name that stands for a law if the protocol throws this exception. */
    public static String lawOf(Throwable thrown) {
        return thrown.getClass().getSimpleName();
    }

    /**
     * Reduces a schedule. Events that are not possible are skipped.
     *
     * @throws IllegalArgumentException if the events do not break the law
     */
    public Reduction reduce(int members, int spares, List<? extends Event> events) {
        return reduced(members, spares, Step.of(events));
    }

    /**
     * Reduces what has happened in another run.
     *
     * @throws IllegalArgumentException if it does not break the law in a group
     */
    public Reduction reduce(int members, int spares, Recording recording) {
        boolean losses = law.equals(FairEnding.LAW) || needsLosses(groups.open(members, spares));
        return reduced(members, spares, recording.schedule(losses));
    }

    /** Elsewhere, a message that is lost can just as well stay in flight. Here it would hold up those behind it. */
    static boolean needsLosses(Group<?, ?> group) {
        return group.channels().lossless();
    }

    private Reduction reduced(int members, int spares, List<Step> steps) {
        Shortest shortest =
                new Shortest(groups, law, work -> work >= budget || stop.getAsBoolean(), members, spares, steps);
        Shrinking shrinking = new Shrinking(shortest);
        Simplifying simplifying = new Simplifying(shortest);
        simplifying.replaceAllSwaps();
        boolean shorter = true;
        while (shorter && !shortest.isSpent()) {
            shrinking.shrink();
            shorter = simplifying.simplify();
            shortest.watchOtherLaws();
            shorter |= shrinking.leaveOutCommands();
        }
        return shortest.reduction();
    }
}
