package dev.drydock.check.schedule;

import dev.drydock.protocol.Message;
import dev.drydock.protocol.text.ThrowSite;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;

/** The shortest schedule so far that breaks a law, and the budget for trying others. */
final class Shortest {
    /** From this number of steps on, messages that no step acts on are dropped at once. */
    static final int LONG = 300;

    private final Reducer.Groups groups;
    private final String law;
    private final LongPredicate isEnough;
    private final Map<Integer, String> obstaclesAtStart = new TreeMap<>();
    private int members;
    private int spares;
    private Replay best;
    private Optional<Set<Origin>> wanted = Optional.empty();

    /** The latest exception with a place. The JVM leaves out the stack trace of one that is thrown often. */
    private Optional<Throwable> located = Optional.empty();

    private boolean swept;

    /** Which ending shows a lack of progress. The first schedule decides that. */
    private boolean quietFirst = true;

    private long work;
    private boolean refused;
    private boolean otherLaw;

    /**
     * @param isEnough gets the number of steps tried so far, and says whether the budget is spent
     * @throws IllegalArgumentException if the steps do not break the law
     */
    Shortest(Reducer.Groups groups, String law, LongPredicate isEnough, int members, int spares, List<Step> steps) {
        this.groups = groups;
        this.law = law;
        this.isEnough = isEnough;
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

    /** Like {@link #accepts}, but a step whose message is gone takes an equal one, such as the original of a copy. */
    boolean acceptsWithEqualMessages(List<Step> steps) {
        return !best.met().isEmpty()
                && hasBudget()
                && play(groups.open(members, spares), members, spares, steps, Optional.empty(), best.met());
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
                && (otherMembers == members || startsAlike(otherMembers))
                && play(group, otherMembers, otherSpares, steps, wantedBy(steps));
    }

    /**
     * Whether a smaller group serves its first clients, or fails to as the present one does. Otherwise the protocol is not
     * made for that size, or has another fault there.
     */
    private boolean startsAlike(int otherMembers) {
        String obstacle = obstacleAtStart(otherMembers);
        return obstacle.isEmpty() || obstacle.equals(obstacleAtStart(members));
    }

    private String obstacleAtStart(int ofMembers) {
        if (!obstaclesAtStart.containsKey(ofMembers)) {
            Replay replay = new Replay(groups.open(ofMembers, spares), List.of(), Optional.empty(), new TreeMap<>());
            replay.endFairly(quietFirst);
            work += replay.tried();
            obstaclesAtStart.put(ofMembers, replay.obstacle());
        }
        return obstaclesAtStart.get(ofMembers);
    }

    private boolean isOfProgress() {
        return law.equals(FairEnding.LAW);
    }

    private boolean hasBudget() {
        refused = refused || isEnough.test(work);
        return !refused;
    }

    private boolean play(Group<?, ?> group, int ofMembers, int ofSpares, List<Step> steps, Optional<Set<Origin>> kept) {
        return play(group, ofMembers, ofSpares, steps, kept, new TreeMap<>());
    }

    private boolean play(
            Group<?, ?> group,
            int ofMembers,
            int ofSpares,
            List<Step> steps,
            Optional<Set<Origin>> onlyThese,
            Map<Origin, Message> equal) {
        if (best != null && !limits(steps).equals(limits(best.steps()))) {
            return false;
        }
        // A fair ending delivers all messages that are left.
        Optional<Set<Origin>> kept = onlyThese.filter(any -> !isOfProgress());
        Replay replay = new Replay(group, steps, kept, equal);
        if (isOfProgress()) {
            replay.endFairly(quietFirst);
        }
        work += replay.tried();
        if (best == null && isOfProgress() && quietFirst && replay.violations().isEmpty()) {
            quietFirst = false;
            quietFirst = !play(groups.open(ofMembers, ofSpares), ofMembers, ofSpares, steps, onlyThese, equal);
            return !quietFirst;
        }
        if (replay.violationOf(law).isEmpty()
                || (best != null && !replay.obstacle().equals(best.obstacle()))) {
            otherLaw |= !replay.violations().isEmpty();
            return false;
        }
        best = replay;
        replay.thrown().filter(any -> any.getStackTrace().length > 0).ifPresent(any -> located = replay.thrown());
        swept = kept.isPresent();
        members = ofMembers;
        spares = ofSpares;
        wanted = wantedBy(replay.steps());
        return true;
    }

    /** Returns the channels that a schedule begins by choosing, unless they allow anything. They are never left out. */
    private static Optional<Event> limits(List<Step> steps) {
        return steps.stream()
                .findFirst()
                .map(Step::event)
                .filter(first -> first instanceof Event.UseChannels(Channels chosen) && !chosen.equals(Channels.ANY));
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
        Breach breach = last.violationOf(law)
                .orElseThrow()
                .continued(last.thrown()
                        .map(thrown -> (isOfProgress() ? ": " : "") + ThrowSite.message(located.orElse(thrown)))
                        .orElse(""));
        // A fair ending starts the nodes itself, but a story needs a step.
        List<Event> events = last.events().isEmpty() ? List.of(new Action.StartAll()) : last.events();
        Failure failure = breach.after(members, spares, events);
        return new Reduction(
                failure,
                !refused,
                otherLaw,
                last.events().size() > last.byPosition().size(),
                work);
    }
}
