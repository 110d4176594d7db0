package dev.drydock.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CountdownTest {
    private static final long SECOND = 1_000_000_000;

    private final Countdown countdown = new Countdown();

    @Test
    void thereIsNoEstimateBeforeAnythingHasEnded() {
        assertThat(countdown.left()).isEmpty();
        countdown.note(5 * SECOND, 100);

        assertThat(countdown.left()).isEmpty();
    }

    @Test
    void aSlowStartIsForgotten() {
        countdown.note(0, 1_000);
        for (int done = 1; done <= 200; done++) {
            countdown.note((done + 9L * Math.min(done, 3)) * SECOND, 1_000 - done);
        }

        assertThat(countdown.left()).contains(Duration.ofSeconds(800));
    }

    @Test
    void aFurtherRoundStartsANewEstimate() {
        countdown.note(0, 1);
        countdown.note(SECOND, 0);
        assertThat(countdown.isRunning()).isFalse();
        countdown.note(SECOND, 10);
        countdown.note(3 * SECOND, 9);

        assertThat(countdown.left()).contains(Duration.ofSeconds(18));
    }
}
