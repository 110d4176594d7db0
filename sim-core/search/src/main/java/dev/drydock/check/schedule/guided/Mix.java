package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Dice;
import java.util.EnumSet;
import java.util.Set;

/**
 * The faults and rates of one schedule. Each draws its own, because a fault that one mistake needs hides another (Groce
 * and others, "Swarm Testing", 2012).
 */
@SuppressWarnings("EnumOrdinal") // Indexes an array of its own.
final class Mix {
    /** What a schedule can do next, with its usual weight and the fault that it needs. */
    enum Move {
        TRAFFIC(20, null),
        TIMEOUT(30, null),
        CAMPAIGN(15, null),
        WRITE(12, null),
        READ(5, null),
        READ_ELSEWHERE(3, null),
        READ_EVERYWHERE(2, null),
        START(6, null),
        RETRY(3, Fault.RETRY),
        ADMINISTER(8, Fault.OPERATOR),
        PARTITION(10, Fault.PARTITION),
        LOSE(8, Fault.LOSS),
        DUPLICATE(3, Fault.DUPLICATE),
        CRASH(6, Fault.CRASH),
        SLOW_DISK(6, Fault.SLOW_DISK),
        CORRUPT(2, Fault.CORRUPTION),
        JUMP_CLOCK(6, Fault.CLOCK_JUMP);

        private final int weight;
        private final Fault needs;

        Move(int weight, Fault needs) {
            this.weight = weight;
            this.needs = needs;
        }
    }

    private static final Move[] MOVES = Move.values();

    /** The moves that a schedule may leave out although they are no faults. */
    private static final Set<Move> CLIENTS = EnumSet.range(Move.WRITE, Move.READ_EVERYWHERE);

    /** The percentage of timeouts and requests whose messages are delivered next. */
    final int followed;

    /** The percentage of deliveries that take any message instead of the oldest. */
    final int reordered;

    /** The percentage of bursts of traffic that stay among a few nodes. */
    final int narrowed;

    /** The bits of {@link Observer#news} at which traffic may stop, so that a fault or a request comes just then. */
    final int triggers;

    /** The percentage of these moments at which it does. */
    final int triggered;

    /** The percentage of deliveries that leave a copy in flight. */
    final int duplicated;

    /** The percentage of timeouts that take the first timer that is due on a node that does not lead, if time matters. */
    final int punctual;

    /** The number of parts of the state that clients use. */
    final int parts;

    /** The percentage of writes that are compare-and-sets. */
    private final int swapped;

    /** The percentage of the requests in {@link Rounds} that are an operator's. */
    final int administered;

    /** The percentage of the other requests there that are reads. */
    final int read;

    /** The percentage of rounds in which the previous leader tries to return. */
    final int rivalry;

    /** The percentage of rounds that keep the messages in flight for later, although they could be lost. */
    final int shelving;

    /** The percentage of rounds in which no reply arrives. */
    final int unanswered;

    /** The percentage of rounds that end with a crash, unless disks are slow; with 0 they stay fast. */
    final int troubled;

    /** The one kind of request that operators make; negative for all kinds. */
    final int administration;

    private final boolean plain;
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final int[] weights = new int[MOVES.length];
    private final long timerSalt;
    private int total;

    Mix(Plan plan, Dice dice) {
        plain = plan.plain();
        for (Fault fault : plan.faults()) {
            if (dice.below(3) > 0) {
                faults.add(fault);
            }
        }
        for (Move move : MOVES) {
            if (plain && move == Move.READ_EVERYWHERE) {
                continue;
            }
            weights[move.ordinal()] = move.needs == null || has(move.needs) ? move.weight << dice.below(3) : 0;
            if (CLIENTS.contains(move) && dice.below(3) == 0) {
                weights[move.ordinal()] = 0;
            }
            total += weights[move.ordinal()];
        }
        followed = any(dice, 50, 80, 100);
        reordered = any(dice, 0, 10, 60);
        narrowed = any(dice, 0, 50, 90);
        triggers = dice.below(16) | dice.below(2);
        triggered = any(dice, 15, 40, 80);
        duplicated = has(Fault.DUPLICATE) ? any(dice, 0, 10, 40) : 0;
        punctual = any(dice, 0, 70, 100);
        parts = any(dice, 1, 1, 1, plan.limits().keys());
        swapped = !plain && plan.limits().swaps() ? any(dice, 0, 0, 0, 30, 70) : 0;
        administered = plain ? 0 : any(dice, 30, 70, 100);
        read = plain ? 0 : any(dice, 0, 0, 30, 60);
        rivalry = plain ? 0 : any(dice, 0, 50, 90);
        shelving = plain ? 0 : any(dice, 0, 50, 100);
        unanswered = plain ? 0 : any(dice, 0, 25, 50);
        troubled = plain ? 0 : any(dice, 0, 20, 60);
        administration = plain || dice.below(2) == 0 ? -1 : dice.below(Clients.ADMINISTRATIONS);
        timerSalt = dice.below(Long.MAX_VALUE);
    }

    /** Returns one of these values. */
    static int any(Dice dice, int... values) {
        return values[dice.below(values.length)];
    }

    boolean has(Fault fault) {
        return faults.contains(fault);
    }

    /** Draws whether a write is a compare-and-set. */
    boolean swaps(Dice dice) {
        return !plain && dice.below(100) < swapped;
    }

    Move move(Dice dice) {
        int left = dice.below(total);
        int place = 0;
        while (left >= weights[place]) {
            left -= weights[place++];
        }
        return MOVES[place];
    }

    /** Returns the weight of the timer with this ordinal: 1, 4 or 16. */
    int timerWeight(int ordinal) {
        return 1 << (2 * Math.floorMod(Hashes.with(timerSalt, ordinal), 3));
    }
}
