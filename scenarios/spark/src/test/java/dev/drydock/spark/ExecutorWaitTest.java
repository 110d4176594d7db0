package dev.drydock.spark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.EnvironmentException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExecutorWaitTest {
    private final List<String> notes = new ArrayList<>();
    private long now;

    private ExecutorWait waitFor(Duration limit) {
        return new ExecutorWait(limit, notes::add, () -> now);
    }

    private void at(long seconds, ExecutorWait wait) {
        now = Duration.ofSeconds(seconds).toNanos();
        wait.goOn("no executor");
    }

    @Test
    void saysOnceWhyItWaitsAndThenGivesUp() {
        ExecutorWait wait = waitFor(Duration.ofMinutes(1));
        at(100, wait);
        at(114, wait);
        assertThat(notes).isEmpty();
        at(115, wait);
        at(159, wait);
        assertThat(notes).containsExactly("Still waiting: no executor.");

        assertThatThrownBy(() -> at(160, wait))
                .isInstanceOf(EnvironmentException.class)
                .hasMessage("gave up after 60 s: no executor. To wait longer, raise spark.drydock.executorTimeout");
    }

    @Test
    void aLaterWaitBeginsAnew() {
        ExecutorWait wait = waitFor(Duration.ofMinutes(1));
        at(0, wait);
        at(59, wait);
        wait.over();
        at(1_000, wait);
        at(1_059, wait);

        assertThat(notes).hasSize(2);
    }

    @Test
    void zeroIsNoLimit() {
        ExecutorWait wait = waitFor(Duration.ZERO);
        at(0, wait);
        at(1_000_000, wait);

        assertThat(notes).hasSize(1);
    }
}
