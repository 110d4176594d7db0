package dev.drydock.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class CountdownTest {
    private static final long SECOND = 1_000_000_000;

    private final Countdown countdown = new Countdown();

    @Test
    void thereIsNoEstimateFromTheStartAlone() {
        assertThat(countdown.left()).isEmpty();
        countdown.note(5 * SECOND, 100);
        for (int done = 1; done <= 9; done++) {
            countdown.note(20 * SECOND + done, 100 - done);
        }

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
        assertThat(countdown.left()).isEmpty();
        countdown.note(5 * SECOND, 8);
        countdown.note(9 * SECOND, 6);

        assertThat(countdown.left()).contains(Duration.ofSeconds(12));
    }
}
