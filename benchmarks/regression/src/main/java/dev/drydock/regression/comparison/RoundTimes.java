package dev.drydock.regression.comparison;

import dev.drydock.regression.Round;

/** Durations of the rounds of one benchmark, in seconds. */
final class RoundTimes {
    /** A round that was cut short is expected to take at least this many times as long as it was given. */
    private static final int LONGER = 3;

    private int rounds;
    private double seconds;
    private int counted;
    private double countedSeconds;
    private boolean wasCut;

    /** Estimate for the last round that was cut short, had it run to its end. */
    private double uncut;

    private boolean lastCounted = true;

    /** @param counts whether the round adds to the answer */
    void add(Round round, double took, boolean counts) {
        rounds++;
        seconds += took;
        lastCounted = counts;
        if (counts) {
            counted++;
            countedSeconds += took;
        }
        round.cut().ifPresent(state -> {
            wasCut = true;
            uncut = Math.max(took + state.delayAhead(), counts ? 0 : LONGER * took);
        });
    }

    /** Number of rounds that were begun. */
    int rounds() {
        return rounds;
    }

    /** Number of rounds that add to the answer. */
    int counted() {
        return counted;
    }

    double seconds() {
        return seconds;
    }

    boolean wasCut() {
        return wasCut;
    }

    /** Mean duration of the rounds that counted; 0 if there are none. */
    double usual() {
        return counted == 0 ? 0 : countedSeconds / counted;
    }

    /** Estimates the time that the next round needs in order to count. */
    double next() {
        return lastCounted ? usual() : uncut;
    }

    /** Estimates the duration of a round that runs to its end. */
    double whole() {
        return counted > 0 && !lastCounted ? usual() : Math.max(usual(), uncut);
    }
}
