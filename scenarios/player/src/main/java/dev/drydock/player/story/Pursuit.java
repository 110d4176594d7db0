package dev.drydock.player.story;

import dev.drydock.protocol.InputException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Follows a student on the way to a goal: its conditions must hold one after the other, and it records the frame at which
 * each was reached.
 *
 * @param <C> a condition
 */
public final class Pursuit<C> {
    private final Goal goal;
    private final int from;
    private final Function<C, String> claim;
    private final List<C> conditions = new ArrayList<>();
    private final List<Integer> reachedAt = new ArrayList<>();

    /**
     * Begins at a frame.
     *
     * @param read reads a condition, which may ask for the frame at which the latest one was reached, or -1; may throw an
     *     InputException
     * @param claim puts a condition into plain words
     * @param holds whether a condition holds at that frame
     * @throws WrongLine if a condition is invalid, or the first one holds already
     */
    public Pursuit(
            Goal goal,
            int from,
            BiFunction<String, IntSupplier, C> read,
            Function<C, String> claim,
            Predicate<C> holds) {
        this.goal = goal;
        this.from = from;
        this.claim = claim;
        for (Goal.Stage stage : goal.stages()) {
            try {
                conditions.add(read.apply(stage.condition(), this::lastReached));
            } catch (InputException wrong) {
                throw new WrongLine(stage.line(), "! goal: " + stage.condition() + ": " + wrong.getMessage(), wrong);
            }
        }
        if (holds.test(conditions.getFirst())) {
            throw new WrongLine(
                    goal.stages().getFirst().line(),
                    "a goal must not hold before the student does anything, but " + claim.apply(conditions.getFirst()));
        }
    }

    public Goal goal() {
        return goal;
    }

    /** The frame at which the student takes over. */
    public int from() {
        return from;
    }

    private int lastReached() {
        return reachedAt.isEmpty() ? -1 : reachedAt.getLast();
    }

    /** Marks the next conditions as reached at a frame, as far as they hold. */
    public void look(int frame, Predicate<C> holds) {
        while (reachedAt.size() < conditions.size() && holds.test(conditions.get(reachedAt.size()))) {
            reachedAt.add(frame);
        }
    }

    /** Forgets what was reached after a frame. */
    public void backTo(int frame) {
        reachedAt.removeIf(reached -> reached > frame);
    }

    /**
     * Returns how far the student is.
     *
     * @param objection says why a condition does not hold
     */
    public Attempt attempt(Function<C, String> objection, int commands) {
        String missing = reachedAt.size() < conditions.size() ? objection.apply(conditions.get(reachedAt.size())) : "";
        return new Attempt(goal, from, conditions.stream().map(claim).toList(), reachedAt, missing, commands);
    }
}
