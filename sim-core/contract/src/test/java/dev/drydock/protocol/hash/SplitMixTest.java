package dev.drydock.protocol.hash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SplitMixTest {
    @Test
    void givesTheNumbersOfTheJdksSplitMix() {
        long seed = 1_234_567;
        SplittableRandom reference = new SplittableRandom(seed);
        for (int step = 1; step <= 100; step++) {
            assertThat(SplitMix.mix(seed + step * SplitMix.GOLDEN_GAMMA)).isEqualTo(reference.nextLong());
        }
    }
}
