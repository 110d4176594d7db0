package dev.drydock.scenario.run;

import dev.drydock.protocol.InputException;
import dev.drydock.report.wording.Quantities;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/** The order of trials: a first {@link Round}, and further ones while a precision has not been reached. */
final class Schedule {
    /** Max number of trials of all variants together. */
    private static final int MOST = 100_000_000;

    private final Shard shard;
    private final boolean inTurn;
    private List<Integer> trials;
    private Round round;
    private Iterator<Round.Slot> slots;
    private int size;

    private Schedule(List<Integer> wanted, Shard shard, boolean inTurn) {
        this.shard = shard;
        this.inTurn = inTurn;
        this.trials = Collections.nCopies(wanted.size(), 0);
        extend(wanted);
    }

    /** One variant after the other. */
    Schedule(int variants, int trials) {
        this(Collections.nCopies(variants, trials), Shard.WHOLE, false);
    }

    /**
     * All variants in turn, so that changes over time affect them equally, and each gets its first trials early.
     *
     * @param trials of each variant
     */
    static Schedule interleaved(List<Integer> trials, Shard shard) {
        return new Schedule(trials, shard, true);
    }

    /** Adds a round, after which each variant has had this number of trials. All earlier ones must have been taken. */
    void extend(List<Integer> wanted) {
        long all = wanted.stream().mapToLong(Integer::longValue).sum();
        if (all > MOST) {
            throw new InputException(
                    "a run must have at most " + Quantities.count(MOST) + " trials in all its variants, not "
                            + Quantities.count(all) + ": ask for fewer trials, or sweep over fewer values");
        }
        round = new Round(trials, wanted, shard, inTurn);
        slots = round.iterator();
        trials = List.copyOf(wanted);
        size += (int) round.size();
    }

    /** The last round. */
    Round round() {
        return round;
    }

    /** Takes the next trial. */
    Round.Slot next() {
        return slots.next();
    }

    /** Number of trials planned for each variant. */
    List<Integer> trials() {
        return trials;
    }

    /** Number of trials planned for all variants. */
    int size() {
        return size;
    }
}
