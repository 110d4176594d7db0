package dev.drydock.scenario.run;

import java.util.ArrayList;
import java.util.List;

/**
 * The order of trials. Trials run in rounds: in each round every variant gets the same number of further trials, either
 * one variant after the other, or all in turn.
 */
final class Schedule {
    private final int variants;
    private final boolean inTurn;
    private final List<Round> rounds = new ArrayList<>();

    /**
     * One round.
     *
     * @param first index of its first trial among all
     * @param done number of earlier trials of each variant
     * @param more number of trials it adds to each variant
     */
    private record Round(int first, int done, int more) {}

    private Schedule(int variants, int trials, boolean inTurn) {
        this.variants = variants;
        this.inTurn = inTurn;
        rounds.add(new Round(0, 0, trials));
    }

    /** One variant after the other. */
    Schedule(int variants, int trials) {
        this(variants, trials, false);
    }

    /** All variants in turn, so that changes over time affect them equally, and each gets its first trials early. */
    static Schedule interleaved(int variants, int trials) {
        return new Schedule(variants, trials, true);
    }

    /** Adds a round, after which every variant has had {@code trials} trials. */
    void extend(int trials) {
        rounds.add(new Round(size(), trials(), trials - trials()));
    }

    /** Number of trials planned for each variant. */
    int trials() {
        return rounds.getLast().done() + rounds.getLast().more();
    }

    /** Number of trials planned for all variants. */
    int size() {
        return rounds.getLast().first()
                + Math.multiplyExact(variants, rounds.getLast().more());
    }

    /** The variant of a trial, from 0. */
    int variant(int index) {
        Round round = round(index);
        int place = index - round.first();
        return inTurn ? place % variants : place / round.more();
    }

    /** The number of a trial among those of its variant, from 1. */
    int number(int index) {
        Round round = round(index);
        int place = index - round.first();
        return round.done() + (inTurn ? place / variants : place % round.more()) + 1;
    }

    private Round round(int index) {
        int last = rounds.size() - 1;
        while (rounds.get(last).first() > index) {
            last--;
        }
        return rounds.get(last);
    }
}
