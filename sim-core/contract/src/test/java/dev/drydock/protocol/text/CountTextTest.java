package dev.drydock.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class CountTextTest {
    @Test
    void onlyOneIsSingular() {
        assertThat(CountText.of(0, "node")).isEqualTo("0 nodes");
        assertThat(CountText.of(1, "node")).isEqualTo("1 node");
        assertThat(CountText.of(2000, "node")).isEqualTo("2000 nodes");
        assertThat(CountText.of(1, "step is", "steps are")).isEqualTo("1 step is");
        assertThat(CountText.grouped(2000, "node")).isEqualTo("2,000 nodes");
        assertThat(CountText.grouped(2000, "delivery", "deliveries")).isEqualTo("2,000 deliveries");
    }

    @Test
    void groupsThousandsAsTheJdkDoes() {
        for (long count : new long[] {0, 999, 1_000, 123_456, 1_234_567, -123, -1_000, Long.MIN_VALUE}) {
            assertThat(CountText.grouped(count)).isEqualTo(String.format(Locale.ROOT, "%,d", count));
        }
    }
}
