package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Event;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A number of schedules that continue each other, with some of the faults. Rare states are soon too many to follow up, and
 * most are rare only for faults that the mistake does not need, so a search often starts afresh. Most eras are short and a
 * few are long (Luby, Sinclair and Zuckerman, "Optimal Speedup of Las Vegas Algorithms", 1993).
 *
 * <p>A search has two series of eras, which take turns and share nothing. The schedules of a <em>plain</em> series only make
 * {@link Moves}, with single reads and writes. Those of the other also go in {@link Rounds}, swap values and read at every
 * node. That reaches states that plain schedules hardly do, but these crowd out the states that other mistakes need. With
 * both series, a mistake takes about twice the schedules that the better one needs for it.
 */
final class Era {
    private static final int SHORTEST = 256;

    /** Bounds the memory of the archives. */
    private static final int MOST_DOUBLINGS = 5;

    private final boolean plain;

    /** Counts the eras of a series from 1; the first has all faults. */
    private final long number;

    /** For each allowed fault the number of the last era of the series that had it. */
    private final Map<Fault, Long> lastEras;

    private final Dice dice;
    private final Set<Fault> faults = EnumSet.noneOf(Fault.class);
    private final Map<Sightings.Level, Archive> archives = new EnumMap<>(Sightings.Level.class);

    /** The percentage of its schedules that go in {@link Rounds}. */
    private final int inRounds;

    private int left;

    private Era(boolean plain, long number, Map<Fault, Long> lastEras, Dice dice) {
        this.plain = plain;
        this.number = number;
        this.lastEras = lastEras;
        this.dice = dice;
        left = SHORTEST << Math.min(MOST_DOUBLINGS, Long.numberOfTrailingZeros(number));
        inRounds = plain ? 0 : number == 1 ? 40 : Mix.any(dice, 10, 40, 80);
        for (Sightings.Level level : Sightings.Level.values()) {
            archives.put(level, new Archive());
        }
        for (Fault fault : List.copyOf(lastEras.keySet())) {
            if (number == 1 || dice.below(100) < percent(fault)) {
                faults.add(fault);
                lastEras.put(fault, number);
            }
        }
    }

    /** Begins a series. */
    static Era first(boolean plain, Set<Fault> allowed, long seed) {
        Map<Fault, Long> lastEras = new TreeMap<>();
        allowed.forEach(fault -> lastEras.put(fault, 0L));
        return new Era(plain, 1, lastEras, new Dice(seed));
    }

    /** Draws the next era of its series. */
    Era next() {
        return new Era(plain, number + 1, lastEras, dice);
    }

    /** The chance of a fault. Unless the series is plain, it grows while the fault is left out, so that each has its turn. */
    private long percent(Fault fault) {
        long waited = number - lastEras.get(fault);
        return switch (fault) {
            case LOSS, PARTITION -> plain ? 85 : 85 * waited;
            case CRASH, CLOCK_JUMP -> plain ? 70 : 55 * waited;
            case OPERATOR, SLOW_DISK, DUPLICATE, RETRY -> plain ? 45 : 30 * waited;
            case CORRUPTION -> plain ? 25 : 10 * waited;
        };
    }

    boolean isPlain() {
        return plain;
    }

    /** The faults that its schedules choose from. */
    Set<Fault> faults() {
        return faults;
    }

    /** Draws whether the next schedule goes in rounds. */
    boolean goesInRounds() {
        return !plain && dice.below(100) < inRounds;
    }

    /** Draws the seed of the next schedule. */
    long nextSeed() {
        return dice.below(Long.MAX_VALUE);
    }

    boolean isOver() {
        return left <= 0;
    }

    /** Returns the events with which the next schedule begins; none for a fresh one. Rounds get far without help. */
    List<Event> begin(boolean inRounds) {
        left--;
        int choice = dice.below(8);
        if (choice == 0 || (inRounds && dice.below(3) == 0)) {
            return List.of();
        }
        Sightings.Level level =
                choice < 3 ? Sightings.Level.STEP : choice < 6 ? Sightings.Level.COARSE : Sightings.Level.FINE;
        return archives.get(level).choose(dice);
    }

    /** Keeps the ways to the signatures of a schedule, up to this number of events. */
    void learn(Driver<?, ?> driver, int longest) {
        List<Event> schedule = List.copyOf(driver.events.subList(0, Math.min(longest, driver.events.size())));
        for (Sightings.Sighting sighting : driver.sightings.all) {
            if (sighting.length() <= longest) {
                archives.get(sighting.level()).visit(sighting, schedule);
            }
        }
    }
}
