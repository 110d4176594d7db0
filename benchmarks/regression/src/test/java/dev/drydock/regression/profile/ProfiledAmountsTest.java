package dev.drydock.regression.profile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.regression.ProcessTurn;
import dev.drydock.regression.history.ResultJson;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** The amounts that a profile distributes among methods. */
class ProfiledAmountsTest {
    private static ProfiledProcess process(double... costs) {
        List<Sample> samples = Collections.nCopies(10, new Sample(Instant.EPOCH, List.of(), 1, ""));
        return new ProfiledProcess(
                DoubleStream.of(costs)
                        .mapToObj(cost -> new ProcessTurn(0, false, 1000, cost, cost, cost, Map.of()))
                        .toList(),
                new Recording(samples, samples));
    }

    private static Map<ProfiledCost, Double> worse(String counts) {
        return Reasons.worse(
                ResultJson.read(("{'benchmark':'a','old':'a','new':'b','verdict':'slower','change':0.1," + counts + "}")
                        .replace('\'', '"')));
    }

    @Test
    void rareCostsAreIncluded() {
        assertThat(ProfiledCost.values())
                .extracting(cost -> process(100, 100, 1000).perOperation(cost))
                .containsOnly(400.0);
    }

    @Test
    void aTurnWithoutBytesLeavesTheOthers() {
        ProfiledProcess process = process(100, Double.NaN, 100);
        Attribution attribution = new Attribution(KnownCode.around("a", Set.of()));

        assertThat(process.perOperation(ProfiledCost.BYTES)).isEqualTo(100);
        assertThat(process.profile(ProfiledCost.BYTES, attribution, 100).samples())
                .isEqualTo(10);
    }

    @Test
    void timeWithoutSamplesIsNotExplained() {
        assertThat(process(300).sampledTime(process(100), 100)).isEqualTo(100);
        assertThat(process(200).sampledTime(process(100, 100), 100)).isEqualTo(200);
    }

    @Test
    void samplesOfBytesAreScaledOnlyALittle() {
        assertThat(List.of(0.001, 0.011, 1.0))
                .extracting(measured -> process(measured).sampledBytes())
                .containsExactly(0.001, 0.011, 0.01);
        assertThat(List.of(0.001, 0.009, 1.0))
                .extracting(measured -> process(measured).hasUnmeasuredBytes())
                .containsExactly(true, false, false);
    }

    @Test
    void aRunGrowsWithItsEvents() {
        assertThat(worse("'counts':{'events':{'old':5,'new':10}}")).containsEntry(ProfiledCost.TIME, 2.2);
    }

    @Test
    void theBytesOfTheMeasurementAreNotProfiled() {
        assertThat(worse("'bytes':{'old':0.001,'new':0.002}")).containsOnlyKeys(ProfiledCost.TIME);
    }
}
