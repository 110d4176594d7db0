package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.HdrHistogram.Histogram;

class LatencyFiguresTest {
    @Property(tries = 100)
    void theMeanIsThatOfTheLibrary(@ForAll @Size(max = 50) List<@LongRange(max = 100_000_000_000_000L) Long> times) {
        Histogram histogram = new Histogram(3);
        times.forEach(histogram::recordValue);
        Histogram sum = new Histogram(3);
        sum.add(histogram);

        assertThat(LatencyFigures.mean(histogram)).isEqualTo(histogram.getMean());
        assertThat(LatencyFigures.mean(sum)).isEqualTo(sum.getMean());
    }
}
