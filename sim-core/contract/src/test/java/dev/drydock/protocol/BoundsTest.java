package dev.drydock.protocol;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.About.Unit;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class BoundsTest {
    private record Options(
            @Range(min = 1, max = 8) int count,

            @About(value = "A share.", unit = Unit.SHARE) @Range(above = 0)
            double share,

            @Range(above = 0) Duration time,
            @Range(min = 0, below = 5) OptionalLong least,
            @Range(min = 2) Optional<Integer> most,
            double free) {
        private Options {
            Bounds.check(Options.class, count, share, time, least, most, free);
        }
    }

    private static void make(int count, double share, long nanos, long least, int most) {
        new Options(
                count,
                share,
                Duration.ofNanos(nanos),
                OptionalLong.of(least),
                Optional.of(most),
                Double.POSITIVE_INFINITY);
    }

    @Test
    void saysWhatMustBeAndWhatWasGiven() {
        assertThatCode(() -> make(8, 1, 1, 0, 2)).doesNotThrowAnyException();
        assertThatThrownBy(() -> make(9, 1, 1, 0, 2)).hasMessage("count must be between 1 and 8, not 9");
        assertThatThrownBy(() -> make(8, 0, 1, 0, 2)).hasMessage("share must be above 0% and at most 100%, not 0%");
        assertThatThrownBy(() -> make(8, Double.NaN, 1, 0, 2)).hasMessageEndingWith("not NaN%");
        assertThatThrownBy(() -> make(8, 1, 0, 0, 2)).hasMessage("time must be above 0s, not 0s");
        assertThatThrownBy(() -> make(8, 1, 1, 5, 2)).hasMessage("least must be at least 0 and below 5, not 5");
        assertThatThrownBy(() -> make(8, 1, 1, 0, 1)).hasMessage("most must be at least 2, not 1");
    }
}
