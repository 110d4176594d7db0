package dev.drydock.protocol.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import org.junit.jupiter.api.Test;

class TimeTextTest {
    @Test
    void writesTimesAsScenariosDo() {
        assertThat(TimeText.whole(120_000_000_000L, "m", "s")).isEqualTo("2m");
        assertThat(TimeText.whole(1_500_000_000, "s", "ms")).isEqualTo("1500ms");
        assertThat(TimeText.decimal(BigDecimal.valueOf(1_500_000_000), "s", "ms"))
                .isEqualTo("1.5s");
        assertThat(TimeText.decimal(BigDecimal.valueOf(1_000), "s", "ms")).isEqualTo("0.001ms");
    }

    @Test
    void exactFormatsLoseNothing() {
        assertThat(TimeText.seconds(0)).isEqualTo("0 s");
        assertThat(TimeText.seconds(20_000_000_000L)).isEqualTo("20 s");
        assertThat(TimeText.seconds(250_000_001)).isEqualTo("0.250000001 s");
        assertThat(TimeText.millis(2_000_000_000)).isEqualTo("2000 ms");
        assertThat(TimeText.millis(1_500_000)).isEqualTo("1500000 ns");
    }

    @Test
    void roundedFormatsKeepTrailingZeros() {
        assertThat(TimeText.seconds(1_999_600_000, 3)).isEqualTo("2.000 s");
        assertThat(TimeText.rounded(999)).isEqualTo("999 ns");
        assertThat(TimeText.rounded(12_040)).isEqualTo("12.0 µs");
        assertThat(TimeText.rounded(-1_200_000)).isEqualTo("-1.20 ms");
        assertThat(TimeText.rounded(120e9)).isEqualTo("120 s");
    }

    @Test
    void argumentsAreOneWord() {
        assertThat(TimeText.secondsArgument(250_000_000)).isEqualTo("0.25s");
        assertThat(TimeText.wholeArgument(2_000_000_000)).isEqualTo("2000ms");
        assertThat(TimeText.wholeArgument(250_000)).isEqualTo("250us");
        assertThat(TimeText.wholeArgument(1_001)).isEqualTo("1001ns");
    }
}
