package dev.drydock.engine.balance;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each priority has 100 servers; the values follow from the formulas in Envoy's documentation. */
class PriorityLoadTest {

    private static int[] numbers(String text) {
        return Arrays.stream(text.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
    }

    @ParameterizedTest
    @CsvSource({
        "72 100, 0.5, 100 0, 0 0",
        "71 100, 0.5, 99 1, 0 0",
        "50 50, 0.5, 70 30, 0 0",
        "25 100, 0.5, 35 65, 0 0",
        "0 100, 0.5, 0 100, 0 0",
        "25 25 100, 0.5, 35 35 30, 0 0 0",
        "25 25, 0, 50 50, 0 0",
        "5 65, 0.5, 8 92, 1 0",
        "5 25, 0.5, 50 50, 1 1",
        "0 0, 0, 0 0, 0 0"
    })
    void dividesTrafficAndPanics(String healthy, double threshold, String percent, String panics) {
        int[] listed = new int[numbers(healthy).length];
        Arrays.fill(listed, 100);

        PriorityLoad load = new PriorityLoad(numbers(healthy), listed, 1.4, threshold);

        assertThat(IntStream.range(0, listed.length).map(load::percent).toArray())
                .isEqualTo(numbers(percent));
        assertThat(IntStream.range(0, listed.length)
                        .map(level -> load.panics(level) ? 1 : 0)
                        .toArray())
                .isEqualTo(numbers(panics));
    }
}
