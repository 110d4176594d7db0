package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

class PercentilesTest {
    @Test
    void equalThoseOfTheHistogramInAnyOrder() {
        SplittableRandom random = new SplittableRandom(1);
        for (int count = 0; count <= 200; count++) {
            Histogram histogram = new Histogram(2);
            for (int i = 0; i < count; i++) {
                histogram.recordValue(count % 2 * 1001L + random.nextLong(1L << random.nextInt(40)));
            }
            Percentiles percentiles = new Percentiles(histogram);
            for (double each : new double[] {0, 0.1, 10, 50, 50, 25, 90, 99, 99.9, 100, 0}) {
                assertThat(percentiles.at(each)).isEqualTo(histogram.getValueAtPercentile(each));
            }
        }
    }
}
