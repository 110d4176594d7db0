package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Transcript;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The ways to draw a random schedule. {@code drydock explore}, the contract and the grader all draw from this list. A new
 * strategy is a {@link Generator} and a line here; {@code bench.search.FindMistakes} measures what it finds.
 */
@SuppressWarnings("ImmutableEnumChecker") // The functions are constructors.
public enum Strategy {
    MOVES(Family.PLAIN, 100, Moves::new),
    ROUNDS(Family.ROUNDS, 30, Rounds::new),
    OPERATIONS(Family.ROUNDS, 0, 60, Operations::new),
    LOSS_UNDER_LEADER(Family.PROGRESS, 100, LossUnderLeader::new),
    AMBUSHES(Family.AIMED, 100, Ambushes::new),
    TURNS(Family.STRESS, 20, Turns::new),
    BURSTS(Family.STRESS, 80, Bursts::new),
    TORN_STEPS(Family.STRESS, 12, TornSteps::new),
    HELD_REPLIES(Family.STRESS, 12, HeldReplies::new),
    FAR_BEHIND(Family.STRESS, 4, FarBehind::new),
    LONG_LOG(Family.STRESS, 1, LongLog::new),
    LEADER_CHANGES(Family.STRESS, 24, LeaderChanges::new);

    /** How a schedule begins and ends. The rate of a strategy is relative to the others of its family. */
    enum Family {
        /** Guided: usually continues an earlier schedule from a rare state, in any {@link Era}. */
        PLAIN,
        /** Guided, but not in plain eras. It begins afresh more often. */
        ROUNDS,
        /** Follows each round of guided schedules if progress is checked. It begins afresh, and none continues it. */
        PROGRESS,
        /** Likewise, whether or not progress is checked. */
        AIMED,
        /** Begins afresh, has clients with sessions, and ends with a read of every key. */
        STRESS
    }

    final Family family;
    final Function<Plan, Generator> generator;
    private final int rateForLogs;
    private final int rateForOthers;

    Strategy(Family family, int rate, Function<Plan, Generator> generator) {
        this(family, rate, rate, generator);
    }

    Strategy(Family family, int rateForLogs, int rateForOthers, Function<Plan, Generator> generator) {
        this.family = family;
        this.rateForLogs = rateForLogs;
        this.rateForOthers = rateForOthers;
        this.generator = generator;
    }

    /** Returns the strategies of {@code drydock explore --random}. */
    public static List<Strategy> guided() {
        return Stream.of(values()).filter(each -> !each.isStress()).toList();
    }

    /** Returns the strategies of {@code drydock explore --stress}. */
    public static List<Strategy> stress() {
        return Stream.of(values()).filter(Strategy::isStress).toList();
    }

    /** Whether it draws stress schedules, which have no operator and no corruption, and count no states. */
    public boolean isStress() {
        return family == Family.STRESS;
    }

    /** Returns its name for users, such as {@code leader-changes}. */
    public String word() {
        return Transcript.word(name());
    }

    /** Draws one of these strategies by their rates. A single one is taken whatever its rate. */
    static Strategy draw(List<Strategy> among, boolean isLog, Dice dice) {
        List<Strategy> rated =
                among.stream().filter(each -> each.rate(isLog) > 0).toList();
        if (rated.size() < 2) {
            return (rated.isEmpty() ? among : rated).getFirst();
        }
        int left = dice.below(rated.stream().mapToInt(each -> each.rate(isLog)).sum());
        int place = 0;
        while (left >= rated.get(place).rate(isLog)) {
            left -= rated.get(place++).rate(isLog);
        }
        return rated.get(place);
    }

    private int rate(boolean isLog) {
        return isLog ? rateForLogs : rateForOthers;
    }
}
