package dev.drydock.check.explore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SeenTest {
    @Test
    void remembersEveryFingerprintInAtMostTwentyBytes() {
        Seen seen = new Seen();
        int count = 300_000;
        assertThat(IntStream.range(0, count).filter(each -> seen.add(Seen.mix(each))))
                .hasSize(count);
        assertThat(IntStream.range(0, 2 * count)
                        .filter(each -> seen.contains(Seen.mix(each)))
                        .max())
                .hasValue(count - 1);
        assertThat(IntStream.range(0, count).filter(each -> seen.add(Seen.mix(each))))
                .isEmpty();
        assertThat(seen.bytes()).isLessThanOrEqualTo(20L * count);
        assertThat(List.of(seen.add(0), seen.add(0))).containsExactly(true, false);
    }
}
