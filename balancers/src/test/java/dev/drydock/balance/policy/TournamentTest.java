package dev.drydock.balance.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.balance.ChiSquared;
import dev.drydock.balance.Draws;
import java.util.Arrays;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** Compares the tree of matches with a scan of all loads. */
class TournamentTest {
    private static final double ABSENT = Double.POSITIVE_INFINITY;

    private static void set(Tournament tournament, int number, double load, double weight) {
        if (load == ABSENT) {
            tournament.remove(number);
        } else {
            tournament.set(number, load, weight);
        }
    }

    @Property(tries = 300)
    void choosesAmongTheLeast(@ForAll @IntRange(min = 1, max = 70) int limit, @ForAll long seed) {
        SplittableRandom world = new SplittableRandom(seed);
        Draws draws = new Draws(seed);
        Tournament tournament = new Tournament();
        tournament.begin(limit);
        double[] loads = new double[limit];
        Arrays.fill(loads, ABSENT);
        for (int i = 0; i < 200; i++) {
            int number = world.nextInt(limit);
            loads[number] = world.nextInt(4) == 0 ? ABSENT : world.nextInt(-2, 3);
            set(tournament, number, loads[number], world.nextInt(1, 5));
            double least = Arrays.stream(loads).min().orElseThrow();
            if (least != ABSENT) {
                assertThat(loads[tournament.choose(draws)]).isEqualTo(least);
            }
        }
    }

    @Test
    void tiesAreDrawnByWeight() {
        Tournament tournament = new Tournament();
        tournament.begin(11);
        double[] loads = {2, 1, 3, 1, 1, ABSENT, 1, 2, 1, 1, 1};
        for (int number = 0; number < loads.length; number++) {
            set(tournament, number, loads[number], number + 1);
        }
        Draws draws = new Draws(1);
        long[] counts = new long[loads.length];
        for (int i = 0; i < 70_000; i++) {
            counts[tournament.choose(draws)]++;
        }
        ChiSquared.assertFits(counts, 0, 2, 0, 4, 5, 0, 7, 0, 9, 10, 11);
    }
}
