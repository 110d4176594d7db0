package dev.drydock.check.schedule;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The shortest schedule so far that breaks a law, and the budget for trying others. */
final class Shortest {
    /** From this number of steps on, messages that no step acts on are dropped at once. */
    private static final int LONG = 300;

    private final Reducer.Groups groups;
    private final String law;
    private final long budget;
    private int members;
    private int spares;
    private Replay best;
    private Optional<Set<Origin>> wanted = Optional.empty();
    private boolean swept;
    private long work;
    private boolean refused;
    private boolean otherLaw;

    /** @throws IllegalArgumentException if the steps do not break the law */
    Shortest(Reducer.Groups groups, String law, long budget, int members, int spares, List<Step> steps) {
        this.groups = groups;
        this.law = law;
        this.budget = budget;
        if (!play(groups.open(members, spares), members, spares, steps, wantedBy(steps))) {
            throw new IllegalArgumentException("these actions do not break " + law);
        }
    }

    /** Returns the messages and writes that a long schedule acts on; empty if some are only known by position. */
    static Optional<Set<Origin>> wantedBy(List<Step> steps) {
        if (steps.size() < LONG) {
            return Optional.empty();
        }
        Set<Origin> origins = new TreeSet<>();
        for (Step step : steps) {
            if (step.about().isEmpty() && step.event() instanceof Action.OneMessage) {
                return Optional.empty();
            }
            step.about().ifPresent(origins::add);
        }
        return Optional.of(origins);
    }

    /** Plays steps, and keeps them if they break the law. Returns whether they do; false once the budget is spent. */
    boolean accepts(List<Step> steps) {
        return hasBudget() && play(groups.open(members, spares), members, spares, steps, wanted);
    }

    /** Like {@link #accepts}, for steps that act on other messages than the present ones. */
    boolean acceptsChanged(List<Step> steps) {
        return acceptsChanged(members, spares, steps);
    }

    /** Like the other method, in a group of another size, which the protocol may refuse. */
    boolean acceptsChanged(int otherMembers, int otherSpares, List<Step> steps) {
        Group<?, ?> group;
        try {
            group = groups.open(otherMembers, otherSpares);
        } catch (IllegalArgumentException unsupported) {
            return false;
        }
        // Some callers can open only one size.
        return group.size() == otherMembers + otherSpares
                && hasBudget()
                && play(group, otherMembers, otherSpares, steps, wantedBy(steps));
    }

    private boolean hasBudget() {
        refused |= work >= budget;
        return !refused;
    }

    private boolean play(Group<?, ?> group, int ofMembers, int ofSpares, List<Step> steps, Optional<Set<Origin>> kept) {
        Replay replay = new Replay(group, steps, kept);
        work += replay.tried();
        if (replay.violationOf(law).isEmpty()) {
            otherLaw |= !replay.violations().isEmpty();
            return false;
        }
        best = replay;
        swept = kept.isPresent();
        members = ofMembers;
        spares = ofSpares;
        wanted = wantedBy(replay.steps());
        return true;
    }

    List<Step> steps() {
        return best.steps();
    }

    /** Returns the steps as a script has them. */
    List<Step> byPosition() {
        return whole().byPosition();
    }

    private Replay whole() {
        if (swept) {
            play(groups.open(members, spares), members, spares, best.steps(), Optional.empty());
        }
        return best;
    }

    int members() {
        return members;
    }

    int spares() {
        return spares;
    }

    /** Whether a schedule could not be tried for lack of budget. */
    boolean isSpent() {
        return refused;
    }

    /** Begins to note whether the schedules that are tried break other laws. */
    void watchOtherLaws() {
        otherLaw = false;
    }

    Reduction reduction() {
        Replay last = whole();
        Failure failure = new Failure(law, last.violationOf(law).orElseThrow(), members, spares, last.events());
        return new Reduction(
                failure,
                !refused,
                otherLaw,
                last.events().size() > last.byPosition().size(),
                work);
    }
}
