package dev.drydock.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SetbacksTest {
    private final Setbacks setbacks = new Setbacks(2_000_000_000);

    @Test
    void theyNameTheCauseOfATimeOut() {
        assertThat(setbacks.text()).isEmpty();
        setbacks.timedOut(2);
        assertThat(setbacks.text()).isEqualTo("n3 did not answer; the client tried again after its time-out of 2 s");
        setbacks.lost(false);
        assertThat(setbacks.text()).isEqualTo("a request was lost; the client tried again after its time-out of 2 s");
        setbacks.timedOut(0);
        setbacks.lost(true);
        assertThat(setbacks.text())
                .isEqualTo("2 messages were lost; the client tried again after its time-out of 2 s, 2 times");
    }

    @Test
    void theyAreThoseOfOneRequest() {
        setbacks.timedOut(2);
        setbacks.clear();
        setbacks.refused();
        setbacks.refused();
        assertThat(setbacks.text()).isEqualTo("no node accepted it at first; the client tried again 2 times");
    }
}
