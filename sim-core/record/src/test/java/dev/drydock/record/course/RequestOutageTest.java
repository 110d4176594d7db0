package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RequestOutageTest {
    private final RequestOutage outage = new RequestOutage(100, 1000);

    @Test
    void neitherTheWarmupNorIdleTimeCounts() {
        outage.began(0);
        outage.succeeded(130, false);
        outage.began(600);
        outage.succeeded(610, false);

        assertThat(outage.longest().nanos()).isEqualTo(30);
        assertThat(outage.longest().open()).isFalse();
    }

    @Test
    void lastsFromTheLastSuccessToTheEndOfTheLoad() {
        outage.began(200);
        outage.began(210);
        outage.succeeded(250, true);
        outage.began(700);
        outage.succeeded(1200, true);

        assertThat(outage.longest().nanos()).isEqualTo(750);
        assertThat(outage.longest().open()).isTrue();
    }
}
