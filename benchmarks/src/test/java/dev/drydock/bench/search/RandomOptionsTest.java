package dev.drydock.bench.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.testing.FixedSeeds;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A sample of {@link RandomOptions}: every protocol keeps its invariants and makes progress, whatever its options. */
@Tag("simulation")
class RandomOptionsTest {
    static List<String> protocols() {
        return RandomOptions.PROTOCOLS;
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void theSeedsOfTheBenchmarkDrawEveryValidPair(String protocol) {
        assertThat(RandomOptions.of(protocol).missingPairs(1, 10_000)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void underRandomFaults(String protocol) {
        assertThat(RandomOptions.of(protocol).failedTrials(1, FixedSeeds.ofCostlySearch(120)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("protocols")
    void underRandomSchedules(String protocol) {
        assertThat(RandomOptions.of(protocol).failedSearches(1, FixedSeeds.ofCostlySearch(24)))
                .isEmpty();
    }
}
