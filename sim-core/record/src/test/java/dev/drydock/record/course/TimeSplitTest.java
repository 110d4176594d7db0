package dev.drydock.record.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.record.Cause;
import dev.drydock.record.Population;
import dev.drydock.record.TimeSpent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeSplitTest {
    private static final Cause QUEUE = new Cause("queue", "queue", "in the queue", "");
    private static final Cause WORK = new Cause("work", "work", "working", "");

    private final TimeSplit split = new TimeSplit();
    private int taken;

    /** Offers requests as pairs of waiting and work; each begins at its number. */
    private long[][] offer(int count, IntFunction<long[]> request) {
        long[][] all = IntStream.range(0, count).mapToObj(request).toArray(long[][]::new);
        for (int i = 0; i < count; i++) {
            if (split.takes(i, all[i][0] + all[i][1])) {
                taken++;
                split.add(0, all[i][0]);
                split.add(1, all[i][1]);
            }
        }
        return all;
    }

    private List<TimeSpent> result() {
        Recording recording = new Recording();
        split.record(new Population("api", "request"), "sojourn", List.of(QUEUE, WORK)::get, recording);
        return recording.times();
    }

    private static double mean(long[][] all, int part, double from, double until) {
        return Arrays.stream(all)
                .sorted(Comparator.comparingLong(each -> each[0] + each[1]))
                .skip((long) (from * all.length))
                .limit(Math.round((until - from) * all.length))
                .mapToLong(each -> each[part])
                .average()
                .orElseThrow();
    }

    @ParameterizedTest
    @Tag("simulation")
    @ValueSource(ints = {2_000, 200_000})
    void agreesWithSortingAllRequests(int count) {
        SplittableRandom random = new SplittableRandom(7);
        long[][] all = offer(count, i ->
                new long[] {random.nextInt(20) == 0 ? random.nextLong(50_000_000) : 0, random.nextLong(1, 2_000_000)});

        TimeSpent time = result().getFirst();

        assertThat(time.nanos(QUEUE, true)).isCloseTo(mean(all, 0, 0.99, 1), withinPercentage(2));
        assertThat(time.nanos(WORK, false)).isCloseTo(mean(all, 1, 0.45, 0.55), withinPercentage(5));
        for (TimeSpent.Band band : List.of(TimeSpent.Band.ALL, TimeSpent.Band.P90, TimeSpent.Band.P99)) {
            assertThat(time.nanos(band))
                    .as("%s", band)
                    .isCloseTo(
                            mean(all, 0, band.from, band.until) + mean(all, 1, band.from, band.until),
                            withinPercentage(5));
        }
        long[] example = all[(int) time.example().beganNanos()];
        assertThat(example[0]).isGreaterThan(38_000_000);
        assertThat(time.example().tookNanos()).isEqualTo(example[0] + example[1]);
    }

    @Test
    void aSlowStartDoesNotHideTheSlowestOfTheRest() {
        long[][] all = offer(500_000, i -> new long[] {i < 1_000 ? 900_000_000 : i % 50 == 0 ? 30_000_000 : 0, 1_000});

        assertThat(result().getFirst().nanos(QUEUE, true)).isCloseTo(mean(all, 0, 0.99, 1), withinPercentage(5));
    }

    @Test
    void takesFewOfManyEqualRequests() {
        offer(200_000, i -> new long[] {0, 5_000_000});

        assertThat(taken).isLessThan(10_000);
        assertThat(result().getFirst().parts()).singleElement().satisfies(part -> {
            assertThat(part.medianNanos()).isCloseTo(5e6, withinPercentage(1e-6));
            assertThat(part.slowestNanos()).isCloseTo(5e6, withinPercentage(1e-6));
        });
    }

    @Test
    void oneRequestIsTheMedianAndTheSlowest() {
        offer(1, i -> new long[] {Long.MAX_VALUE / 2, 3});

        assertThat(result().getFirst().medianNanos()).isCloseTo(Long.MAX_VALUE / 2.0, withinPercentage(1e-6));
    }

    @Test
    void requestsThatTakeNoTimeGiveNothing() {
        offer(10_000, i -> new long[] {0, 0});

        assertThat(result()).isEmpty();
    }
}
