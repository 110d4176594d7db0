package dev.drydock.scenario.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.drydock.live.plan.Delays;
import dev.drydock.sim.random.Distribution;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class QuantilesTest {
    private static final int POINTS = 100_000;

    static Stream<Distribution> distributions() {
        return Stream.of(
                Distribution.uniform(1_000, 9_000),
                Distribution.exponential(1e6),
                Distribution.lognormal(1e6, 100e6),
                Distribution.pareto(1e6, 2));
    }

    @ParameterizedTest
    @MethodSource("distributions")
    void aTableHasTheMeanOfItsDistribution(Distribution distribution) {
        Delays table = Quantiles.of(distribution);

        double mean = IntStream.range(0, POINTS)
                .mapToLong(point -> table.sample(() -> (point + 0.5) / POINTS))
                .average()
                .orElseThrow();

        assertThat(mean).isCloseTo(distribution.mean(), withinPercentage(5));
    }
}
