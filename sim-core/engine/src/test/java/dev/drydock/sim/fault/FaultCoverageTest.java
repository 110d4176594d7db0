package dev.drydock.sim.fault;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.course.Miss;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults that start later than planned, as they do in a live run on a busy machine. */
class FaultCoverageTest {
    private static final long SECOND = 1_000_000_000;
    private static final long END = 10 * SECOND;
    private static final NodeSelector ALL = new NodeSelector.All();
    private static final FaultSpec ROLLING = new FaultSpec.RollingRestart(
            ALL, 5 * SECOND, Distribution.constant(2 * SECOND), Distribution.constant(SECOND));

    static Stream<FaultSpec> faults() {
        Fault crash = new Fault.Crash(ALL, false);
        return Stream.of(
                new FaultSpec.Once(Distribution.constant(5 * SECOND), Optional.empty(), crash),
                new FaultSpec.Once(Distribution.uniform(4 * SECOND, 6 * SECOND), Optional.empty(), crash),
                ROLLING);
    }

    @ParameterizedTest
    @MethodSource("faults")
    void aFaultCountsOnlyIfItBeginsDuringTheLoad(FaultSpec fault) {
        FaultCoverage late = new FaultCoverage(List.of(fault), END);
        late.began(0, END, true);
        assertThat(late.missing())
                .map(Miss::text)
                .singleElement()
                .asString()
                .endsWith("was delayed until after the load");

        FaultCoverage inTime = new FaultCoverage(List.of(fault), END);
        inTime.began(0, END - 1, true);
        assertThat(inTime.missing()).isEmpty();
    }

    @Test
    void aRollingRestartLacksTheNodesThatItReachesAfterTheLoad() {
        FaultCoverage coverage = new FaultCoverage(List.of(ROLLING), END);
        coverage.rolled(0, 5 * SECOND, 1);
        coverage.rolled(0, END, 0);

        assertThat(coverage.missing())
                .map(Miss::text)
                .singleElement()
                .asString()
                .contains("had not come to 1 node");
    }
}
