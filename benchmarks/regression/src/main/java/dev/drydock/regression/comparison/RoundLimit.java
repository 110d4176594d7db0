package dev.drydock.regression.comparison;

import dev.drydock.regression.RoundState;
import dev.drydock.regression.RoundState.Progress;
import dev.drydock.regression.RoundWatch;
import dev.drydock.regression.decision.ShortPair;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Cuts a round short if it has shown enough, if a build hangs, or if the budget has no time for it. Times are in seconds.
 *
 * @param left of the budget when the round begins; infinite if there is none
 * @param share the part of that which this round may take while other benchmarks wait
 * @param usual duration of the earlier rounds of this benchmark; 0 if there are none
 * @param wanted whether the round should run to its end even if it has shown enough
 */
record RoundLimit(double left, double share, double usual, boolean wanted) implements RoundWatch {
    /** A round that is nearly done may exceed the budget by this. No shorter turn counts as hanging. */
    private static final double GRACE = 10;

    /** A round is only cut short before the budget ends if long operations will delay it by more than this. */
    private static final double SLOW = 20;

    /** The longest warm-up for a build that is far slower; JMH's own has 50 s. */
    private static final double WARMUP = 60;

    /** A round that is far apart gets this part of its share, so that further rounds can confirm it. */
    private static final int ROUNDS = 3;

    /** A turn hangs if it takes this many times as long as any turn of the other build, and patience has run out. */
    private static final double HANGING = 10;

    private static final double PATIENCE = 60;

    /** Patience with the first and the last turn if there is no budget; they include the setup and the teardown. */
    private static final double FIXTURE_PATIENCE = 300;

    @Override
    public Step next(RoundState state) {
        boolean late = state.seconds() >= left;
        boolean due = state.seconds() >= left + GRACE;
        boolean noTime = hasNoTime(state);
        if (state.sides().size() != 2) {
            return due || noTime ? Step.END : Step.GO_ON;
        }
        if (!wanted && state.delayAhead() > SLOW && hasShownEnough(state)) {
            return Step.END;
        }
        if (!late && !noTime && state.sides().stream().allMatch(side -> side.working() < patience(side))) {
            return Step.GO_ON;
        }
        if (lacksReference(state, 0) || lacksReference(state, 1)) {
            return Step.START_OTHERS;
        }
        if (hangs(state, 1) || (hangs(state, 0) && Double.isFinite(left))) {
            return Step.END;
        }
        // A few more turns make a large difference count.
        ShortPair pair = ShortPair.of(state.turns());
        return due || (noTime && (pair.counts() || !pair.isFarApart())) ? Step.END : Step.GO_ON;
    }

    private boolean hasNoTime(RoundState state) {
        if (state.seconds() >= left) {
            return state.delayAhead() > GRACE;
        }
        return state.seconds() >= share
                && (state.delayAhead() > Math.max(SLOW, share)
                        || state.sides().stream().anyMatch(side -> side.working() >= longestTurn()));
    }

    private boolean hasShownEnough(RoundState state) {
        ShortPair pair = ShortPair.of(state.turns());
        return (pair.warm() ? pair.isLong() : state.seconds() >= Math.min(WARMUP, share / ROUNDS))
                && (pair.hasSeveralTurns() || state.seconds() >= Math.min(WARMUP, share))
                && pair.counts();
    }

    /** Returns the most that the budget can spend on one turn. */
    private double longestTurn() {
        return Math.max(share, left / ROUNDS);
    }

    private double patience(Progress side) {
        double affordable = Double.isFinite(left) ? longestTurn() : FIXTURE_PATIENCE;
        return Math.max(
                GRACE, side.turns() == 0 || side.turnsLeft() <= 1 ? affordable : Math.min(PATIENCE, affordable));
    }

    /** Returns true if a side is slow in a turn, and it is not known yet whether the other one is slow in it too. */
    private boolean lacksReference(RoundState state, int side) {
        Progress own = state.sides().get(side);
        Progress other = state.sides().get(1 - side);
        if (other.turnsLeft() == 0) {
            return false;
        }
        return other.turns() == 0
                ? HANGING * other.working() < Math.max(own.working(), own.longest())
                : other.turns() <= own.turns()
                        && isStuck(state, own, other)
                        && HANGING * other.working() < own.working();
    }

    /** Returns true if a side is stuck in a turn that the other side has finished. */
    boolean hangs(RoundState state, int side) {
        Progress own = state.sides().get(side);
        Progress other = state.sides().get(1 - side);
        return other.turns() > (other.turnsLeft() == 0 ? 0 : own.turns()) && isStuck(state, own, other);
    }

    /** Returns true if a turn takes far longer than those of the other side, longer than a usual round, and too long. */
    private boolean isStuck(RoundState state, Progress own, Progress other) {
        return own.working() >= Math.max(Math.max(GRACE, usual), HANGING * other.longest())
                && (state.seconds() >= left || own.working() >= patience(own));
    }

    /** Describes a long turn that only one side has finished; empty if there is none. */
    static Optional<String> unfinished(RoundState state) {
        return IntStream.of(0, 1)
                .filter(side -> state.sides().get(side).working() >= GRACE
                        && state.sides().get(1 - side).turns()
                                > state.sides().get(side).turns())
                .mapToObj(side -> hanging(state, side))
                .findFirst();
    }

    /** Describes the current turn of a side, beside those of the other side. */
    static String hanging(RoundState state, int side) {
        Progress own = state.sides().get(side);
        Progress other = state.sides().get(1 - side);
        String turn = own.turns() == 0
                ? "its setup and first turn"
                : own.turnsLeft() <= 1 ? "its last turn and teardown" : "turn " + (own.turns() + 1);
        return String.format(
                Locale.ROOT,
                "%s did not finish %s in %.0f s; %s needed %.1f s at most",
                own.name(),
                turn,
                own.working(),
                other.name(),
                Math.ceil(10 * other.longest()) / 10);
    }
}
