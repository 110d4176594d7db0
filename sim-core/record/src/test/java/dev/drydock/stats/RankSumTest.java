package dev.drydock.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/** Compares the test with SciPy's {@code mannwhitneyu} with {@code method='asymptotic'}. */
class RankSumTest {

    @Test
    void agreesWithSciPy() {
        assertThat(RankSum.pValue(new double[] {1, 2, 3, 4, 5}, new double[] {6, 7, 8, 9, 10}))
                .isCloseTo(0.012185780355344813, within(1e-9));
        assertThat(RankSum.pValue(new double[] {1.1, 2.5, 3.3, 4, 9}, new double[] {2, 4, 4, 7, 8, 10, 12}))
                .isCloseTo(0.1907449866880615, within(1e-9));
        assertThat(RankSum.pValue(new double[] {5, 5, 5, 5, 1}, new double[] {5, 5, 5, 9, 9, 9}))
                .isCloseTo(0.06879841344308711, within(1e-9));
    }

    @Test
    void equalValuesAreNoDifference() {
        assertThat(RankSum.pValue(new double[] {3, 3}, new double[] {3})).isEqualTo(1);
    }

    @Test
    void refusesAnEmptySample() {
        assertThatThrownBy(() -> RankSum.pValue(new double[0], new double[] {1}))
                .hasMessageContaining("not 0 and 1");
    }
}
