package dev.drydock.protocol.balance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class LoadMeterTest {
    private static final long MILLISECOND = 1_000_000;

    /** Requests of 10 ms on every core, without a break. */
    @Test
    void theServiceTimeDoesNotDependOnTheNumberOfCores() {
        for (int cores : new int[] {1, 4}) {
            LoadMeter meter = new LoadMeter(cores, 1000 * MILLISECOND, 0);
            double area = 0;
            long now = 0;
            for (int round = 0; round < 1000; round++) {
                now += 10 * MILLISECOND;
                area += cores * 10.0 * MILLISECOND;
                for (int core = 0; core < cores; core++) {
                    meter.answers(cores, now - 10 * MILLISECOND, Ended.OK, area, now);
                }
            }
            Load load = meter.load(cores + 2, area, now);
            assertThat(load.serviceNanos()).isCloseTo(10.0 * MILLISECOND, within(0.1 * MILLISECOND));
            assertThat(load.utilisation()).isCloseTo(1, within(1e-9));
            assertThat(load.waiting()).isEqualTo(2);
            assertThat(meter.load(cores - 1, area, now).waiting()).isZero();
        }
    }

    @Test
    void aLoadThatOnlyNamesThroughputIsThatOfOneCore() {
        Load load = new Load(3, 0, 0.5, 100, 0);
        assertThat(load.serviceNanos()).isEqualTo(5.0 * MILLISECOND);
        assertThat(load.waiting()).isEqualTo(2);
        assertThat(new Load(0, 0, 0, 0, 0)).isEqualTo(new Load(0, 0, 0, 0, 0, 0, 0));
    }
}
