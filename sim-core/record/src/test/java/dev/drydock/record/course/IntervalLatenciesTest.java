package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class IntervalLatenciesTest {
    @Test
    void equalsAHistogramWithFewLatenciesAndWithMany() {
        SplittableRandom random = new SplittableRandom(1);
        IntervalLatencies latencies = new IntervalLatencies();
        for (int round = 0; round <= 300; round++) {
            for (int count : new int[] {round, 300 - round}) {
                Histogram plain = new Histogram(2);
                for (int i = 0; i < count; i++) {
                    long nanos = random.nextLong(1L << random.nextInt(40));
                    latencies.record(nanos);
                    plain.recordValue(nanos);
                }
                assertThat(latencies.count()).isEqualTo(count);
                assertThat(latencies.percentile(50)).isEqualTo(plain.getValueAtPercentile(50));
                assertThat(latencies.percentile(99)).isEqualTo(plain.getValueAtPercentile(99));
                assertThat(latencies.percentile(100)).isEqualTo(plain.getMaxValue());
                latencies.clear();
            }
        }
    }

    @Test
    void refusesANegativeTime() {
        assertThatIllegalArgumentException().isThrownBy(() -> new IntervalLatencies().record(-1));
    }
}
