package dev.drydock.engine.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeClockTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void isAheadAndDrifts() {
        NodeClock clock = new NodeClock(0, 0);
        clock.set(new NodeClock.Setting(5 * SECOND, 5 * SECOND + 300, 100));
        assertThat(clock.read(5 * SECOND)).isEqualTo(5 * SECOND + 300);
        assertThat(clock.read(6 * SECOND)).isEqualTo(6 * SECOND + 300 + 100_000);
    }

    @Test
    void keepsWhatItHadWhenItJumpsOrItsDriftChanges() {
        NodeClock clock = new NodeClock(0, 250_000);
        clock.jump(SECOND, -SECOND);
        assertThat(clock.read(SECOND)).isEqualTo(SECOND / 4);
        clock.drift(SECOND, 0);
        assertThat(clock.read(3 * SECOND)).isEqualTo(2 * SECOND + SECOND / 4);
        NodeClock nextLife = new NodeClock(0, 0);
        nextLife.set(clock.setting());
        assertThat(nextLife.read(3 * SECOND)).isEqualTo(2 * SECOND + SECOND / 4);
    }

    @Test
    void aFastClockShortensWhatItMeasures() {
        assertThat(new NodeClock(0, 250_000).trueNanos(1_000)).isEqualTo(800);
        assertThat(new NodeClock(7, 0).trueNanos(1_000)).isEqualTo(1_000);
    }
}
