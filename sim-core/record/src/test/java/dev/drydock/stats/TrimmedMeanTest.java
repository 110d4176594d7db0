package dev.drydock.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Estimate;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TrimmedMeanTest {

    @Test
    void dropsAFifthAtEachEnd() {
        TrimmedMean mean = TrimmedMean.of(100, 1, 2, 3, 4, 5, 6, 7, 8, -50);

        assertThat(mean.value()).isEqualTo(4.5);
        assertThat(mean.samples()).isEqualTo(10);
        // The values 2 to 7 remain; the others are replaced by 2, 2 and 7, 7. t(0.975, 5 degrees of freedom) =
        // 2.570582.
        double deviation = Math.sqrt((4 * 2.5 * 2.5 + 2 * (1.5 * 1.5 + 0.5 * 0.5) + 2 * 2.5 * 2.5) / 9);
        assertThat(mean.deviation()).isCloseTo(deviation, within(1e-12));
        assertThat(mean.halfWidth(0.95)).isCloseTo(2.570582 * deviation / 0.6 / Math.sqrt(10), within(1e-5));
    }

    @Test
    void isThePlainMeanOfUpToFourSamples() {
        Estimate trimmed = TrimmedMean.of(3, 1, 8, 2).interval(0.9);
        Estimate plain = Intervals.mean(Samples.of(3, 1, 8, 2), 0.9);

        assertThat(trimmed.value()).isCloseTo(plain.value(), within(1e-12));
        assertThat(trimmed.low()).isCloseTo(plain.low(), within(1e-12));
        assertThat(trimmed.high()).isCloseTo(plain.high(), within(1e-12));
    }

    @Test
    void oneSampleAndEqualSamplesGiveAPoint() {
        assertThat(TrimmedMean.of(0.1).interval(0.95)).isEqualTo(new Estimate(0.1, 0.1, 0.1, 0.95, 1));
        assertThat(TrimmedMean.of(0.1).halfWidth(0.95)).isInfinite();
        assertThat(TrimmedMean.of(0.1, 0.1, 0.1).interval(0.95)).isEqualTo(new Estimate(0.1, 0.1, 0.1, 0.95, 3));
    }

    @Test
    void theIntervalHoldsTheMiddleOfSamplesWithWildOnesAsOftenAsItSays() {
        Random random = new Random(7);
        int held = 0;
        for (int i = 0; i < 4_000; i++) {
            double[] samples = new double[12];
            for (int j = 0; j < samples.length; j++) {
                samples[j] = random.nextGaussian() * (random.nextInt(16) == 0 ? 20 : 1);
            }
            Estimate mean = TrimmedMean.of(samples).interval(0.95);
            held += mean.low() <= 0 && mean.high() >= 0 ? 1 : 0;
        }
        assertThat(held / 4_000.0).isBetween(0.93, 0.98);
    }

    @Test
    void moreSamplesWouldNarrowIt() {
        TrimmedMean mean = TrimmedMean.of(1, 2, 3, 4, 5, 6);

        assertThat(mean.halfWidthWith(6, 0.95)).isEqualTo(mean.halfWidth(0.95));
        assertThat(mean.halfWidthWith(600, 0.95)).isLessThan(mean.halfWidth(0.95) / 10);
    }

    @Test
    void refusesNoSamplesAndWrongConfidences() {
        assertThatThrownBy(TrimmedMean::of).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> TrimmedMean.of(1, 2).halfWidth(1)).hasMessageContaining("below 1, not 1.0");
    }
}
