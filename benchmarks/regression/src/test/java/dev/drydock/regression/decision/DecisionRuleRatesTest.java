package dev.drydock.regression.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.BuildVerdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How often the rule is right. {@link SimulatedComparisons#main} prints the rates with more comparisons. */
@Tag("simulation")
class DecisionRuleRatesTest {
    private static final int COMPARISONS = 500;

    @Test
    void theSameCodeIsHardlyEverCalledSlower() {
        SimulatedComparisons same = SimulatedComparisons.of(0, COMPARISONS, 1);

        assertThat(same.share(BuildVerdict.SLOWER) + same.share(BuildVerdict.FASTER))
                .isLessThan(0.02);
        assertThat(same.share(BuildVerdict.NO_DIFFERENCE)).isGreaterThan(0.9);
        assertThat(same.pairs()).isBetween(7.0, 11.0);
    }

    @Test
    void findsSlowdownsSoon() {
        SimulatedComparisons small = SimulatedComparisons.of(0.05, COMPARISONS, 2);
        assertThat(small.share(BuildVerdict.SLOWER)).isGreaterThan(0.95);
        assertThat(small.pairs()).isLessThan(9);

        SimulatedComparisons large = SimulatedComparisons.of(0.1, COMPARISONS, 3);
        assertThat(large.share(BuildVerdict.SLOWER)).isGreaterThan(0.99);
        assertThat(large.pairs()).isLessThan(7);
    }

    @Test
    void onTheMarginItIsNeverCalledFaster() {
        assertThat(SimulatedComparisons.of(0.03, COMPARISONS, 4).share(BuildVerdict.FASTER))
                .isZero();
    }
}
