package dev.drydock.scenario.data;

import static dev.drydock.scenario.data.Reading.MS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CoarseClockTest {
    /** Results of k6 with these numbers of requests in consecutive seconds. */
    private static Reading k6(int... counts) {
        return Reading.of(IntStream.range(0, counts.length)
                .mapToObj(i -> ("http_req_duration," + (1709802900 + i) + ",20\n").repeat(counts[i]))
                .collect(Collectors.joining("", "metric_name,timestamp,metric_value\n", "")));
    }

    @Test
    void aSteadyRateIsSpreadEvenly() {
        Reading steady = k6(20, 20, 20);

        assertThat(steady.arrivals().atNanos())
                .isEqualTo(LongStream.range(0, 60).map(i -> i * 50 * MS).boxed().toList());
        assertThat(steady.notes()).contains("whole seconds", "evenly", "K6_CSV_TIME_FORMAT=unix_micro");
    }

    @Test
    void aChangingRateIsSpreadAtRandom() {
        Reading changing = k6(400, 430, 380, 410, 390);
        List<Long> at = changing.arrivals().atNanos();
        long close = IntStream.range(1, at.size())
                .filter(i -> at.get(i) - at.get(i - 1) < 2_500_000)
                .count();

        // 1 - 1/e of the gaps between independent arrivals are below their mean.
        assertThat((double) close / at.size()).isCloseTo(0.632, within(0.03));
        assertThat(at)
                .hasSize(2010)
                .isEqualTo(k6(400, 430, 380, 410, 390).arrivals().atNanos());
        assertThat(at.getLast()).isBetween(4_900 * MS, 5_000 * MS);
        assertThat(changing.notes()).contains("at random");
    }

    @Test
    void theUsersChoiceIsQuiet() {
        Reading bursts = k6(2, 1).spread(Spread.NONE);

        assertThat(bursts.arrivals().atNanos()).containsExactly(0L, 0L, 1_000 * MS);
        assertThat(bursts.notes()).isEmpty();
    }

    @Test
    void otherClocksAreRecognised() {
        Reading minutes = Reading.of("2024-03-07 09:15\n2024-03-07 09:16\n2024-03-07 09:17\n".repeat(2));
        Reading written = Reading.of("0s\n0s\n1s\n");
        Reading fine = Reading.of("time_ms\n3\n3\n17\n").spread(Spread.EVEN);

        assertThat(minutes.arrivals().atNanos()).contains(30_000 * MS, 150_000 * MS);
        assertThat(written.arrivals().atNanos()).containsExactly(0L, 0L, 1_000 * MS);
        assertThat(written.notes()).contains("come as one burst");
        assertThat(fine.arrivals().atNanos()).containsExactly(0L, 0L, 14 * MS);
        assertThat(fine.notes()).contains("has nothing to spread");
    }
}
