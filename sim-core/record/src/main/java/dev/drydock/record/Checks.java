package dev.drydock.record;

import java.util.List;

/** The names of the checks that a scenario can expect. Every other verdict of a trial is an invariant. */
public final class Checks {
    public static final String LINEARIZABLE = "linearizable";
    public static final String PROGRESS = "progress";
    public static final String COMPLETE = "complete";
    public static final String INVARIANTS = "invariants";

    /** Of the workload echo: every text came back unchanged. */
    public static final String ECHOED = "echoed";

    /** Of the workload unique-ids: no id was given out twice. */
    public static final String UNIQUE = "unique";

    /** Of broadcast, g-set and the counters: every node ended with what clients added. */
    public static final String CONVERGED = "converged";

    /** Of kafka: every message has one offset, polls return them in order and without gaps, and none is lost. */
    public static final String LOGGED = "logged";

    /** Of transactions: the history does not contradict the level of consistency. */
    public static final String CONSISTENT = "consistent";

    /** In place of {@link #LINEARIZABLE} if reads may be stale: all other operations are, and reads return written values. */
    public static final String LINEARIZABLE_WRITES = "linearizable writes";

    /** The checks of what clients were answered. A trial has one of them. */
    public static final List<String> OF_ANSWERS =
            List.of(LINEARIZABLE, LINEARIZABLE_WRITES, ECHOED, UNIQUE, CONVERGED, LOGGED, CONSISTENT);

    /** The law that every request ends in exactly one way. */
    public static final String ACCOUNTED = "accounted";

    /** The law that no processor, network card, link or disk of a group does more than it can. */
    public static final String CAPACITY = "capacity";

    /** Of live runs: every key was read back after all nodes were killed. */
    public static final String DURABLE = "durable";

    /** Of guests: the first trial ran twice with the same events. It is never broken, only undecided. */
    public static final String REPEATABLE = "repeatable";

    /** Of programs: each kind of request succeeded at least once. Otherwise it is undecided, and fails only as an expectation. */
    public static final String SERVED = "served";

    /** The law of guests that all running nodes reach the same state; it counts as an invariant. */
    public static final String CATCHES_UP = "Catches Up";

    /** The invariant that a term has at most one leader. */
    public static final String ELECTION_SAFETY = "Election Safety";

    /** Of libraries, in searches and counterexamples. A run has no such verdict, because an exception ends it. */
    public static final String NO_EXCEPTION = "no exception";

    /** Those that {@code expect} and {@code answer} accept. */
    public static final List<String> EXPECTABLE = List.of(
            LINEARIZABLE, PROGRESS, COMPLETE, INVARIANTS, ECHOED, UNIQUE, CONVERGED, LOGGED, CONSISTENT, SERVED);

    private static final List<String> NO_INVARIANTS = List.of(
            LINEARIZABLE,
            LINEARIZABLE_WRITES,
            PROGRESS,
            COMPLETE,
            ECHOED,
            UNIQUE,
            CONVERGED,
            LOGGED,
            CONSISTENT,
            ACCOUNTED,
            CAPACITY,
            DURABLE,
            SERVED,
            REPEATABLE);

    private Checks() {}

    /** Returns true if a history that fails this check is not linearizable. */
    public static boolean isOfLinearizability(String name) {
        return name.equals(LINEARIZABLE) || name.equals(LINEARIZABLE_WRITES);
    }

    /** Returns true if a check of a scenario means the verdict with this name. */
    public static boolean covers(String check, String verdict) {
        return check.equals(INVARIANTS) ? !NO_INVARIANTS.contains(verdict) : check.equals(verdict);
    }
}
