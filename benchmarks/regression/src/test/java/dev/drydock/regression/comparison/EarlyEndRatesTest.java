package dev.drydock.regression.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.BuildVerdict;
import dev.drydock.regression.comparison.BenchmarkOutcome.Compared;
import dev.drydock.regression.comparison.SimulatedRace.Fork;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * How often a build is called slower or faster than itself on a machine far worse than any that was measured: one process
 * in ten is up to three times as slow throughout, turns vary by a third, and one in 500 pauses for up to five seconds.
 */
@Tag("simulation")
class EarlyEndRatesTest {
    private static final int COMPARISONS = 300;

    private static Fork fork(Random random, double operation) {
        double process =
                Math.exp(0.017 * random.nextGaussian()) * (random.nextInt(10) == 0 ? 1 + 2 * random.nextDouble() : 1);
        return turn -> operation * process * Math.exp(0.3 * random.nextGaussian())
                + (random.nextInt(500) == 0 ? 5 * random.nextDouble() : 0);
    }

    /** Returns the share of comparisons that fail or find a difference. */
    private static double alarms(double operation, double factor, int budget) {
        Random random = new Random(budget);
        int alarms = 0;
        for (int i = 0; i < COMPARISONS; i++) {
            BenchmarkOutcome outcome = new SimulatedRace(i)
                    .withVarying("a", () -> fork(random, operation), () -> fork(random, factor * operation))
                    .compare(budget)
                    .getFirst();
            if (outcome instanceof BenchmarkOutcome.Broken
                    || (outcome instanceof Compared compared
                            && List.of(BuildVerdict.SLOWER, BuildVerdict.FASTER)
                                    .contains(compared.result().verdict()))) {
                alarms++;
            }
        }
        return (double) alarms / COMPARISONS;
    }

    @Test
    void endingEarlyRaisesNoFalseAlarms() {
        // These budgets end before the sixth pair, so every alarm would be an early one.
        assertThat(alarms(0.001, 1, 12)).isLessThan(0.01);
        assertThat(alarms(0.001, 1, 40)).isLessThan(0.01);
        assertThat(alarms(0.5, 1, 30)).isLessThan(0.01);
        assertThat(alarms(0.5, 1, 300)).isLessThan(0.01);
        assertThat(alarms(3, 1, 60)).isLessThan(0.01);
    }

    @Test
    void aHugeSlowdownIsFoundInTheSameNoise() {
        assertThat(alarms(0.002, 1_000, 30)).isGreaterThan(0.99);
    }
}
