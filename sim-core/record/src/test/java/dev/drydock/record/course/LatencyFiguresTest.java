package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.HdrHistogram.Histogram;

class LatencyFiguresTest {
    @Property(tries = 100)
    void onlyPercentilesBetweenTheExtremesAreRounded(
            @ForAll @Size(min = 1, max = 50) List<@LongRange(max = 100_000_000_000_000L) Long> times) {
        List<QuickHistogram> parts = List.of(new QuickHistogram(3), new QuickHistogram(3), new QuickHistogram(3));
        times.forEach(time -> parts.get((int) (time % 3)).record(time));
        Histogram sum = new Histogram(3);
        times.forEach(sum::recordValue);
        Map<String, Double> measures = new TreeMap<>();

        LatencyFigures.measure("all", List.of("mean", "p50", "max"), parts, measures);

        List<Long> sorted = times.stream().sorted().toList();
        boolean medianIsLeast = sorted.get((times.size() - 1) / 2).equals(sorted.getFirst());
        assertThat(measures)
                .containsEntry(
                        "all.mean",
                        times.stream().mapToLong(time -> time).average().orElseThrow())
                .containsEntry("all.p50", (double)
                        (medianIsLeast ? sorted.getFirst() : Math.min(sum.getValueAtPercentile(50), sorted.getLast())))
                .containsEntry("all.max", (double) sorted.getLast());
    }
}
