package dev.drydock.regression.turns;

/** What the fixtures of an iteration in a benchmark allow, from the least demanding to the most. */
enum IterationFixtures {
    NONE,
    /** They can run as seldom as the benchmark's own iterations begin and end. */
    SELDOM,
    /** Those of {@code @AuxCounters} run in each turn, because JMH reads the counters after each; others need not. */
    COUNTERS,
    /** All run in each turn, because one of them depends on JMH's iteration. */
    EACH_TURN;

    IterationFixtures and(IterationFixtures other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
