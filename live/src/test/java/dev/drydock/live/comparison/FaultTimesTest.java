package dev.drydock.live.comparison;

import static dev.drydock.live.comparison.Runs.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.OldFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultTimesTest {
    @ParameterizedTest
    @ValueSource(strings = {"crash crash pause", "crash crash crash", "pause crash crash crash"})
    void faultsAreMatchedOnlyUpToOneThatALiveTrialLacks(String kinds) {
        List<String> planned = List.of(kinds.split(" ", -1));
        VariantRecord simulated = variant(bands(planned, 0));

        for (int lacking = 0; lacking <= planned.size(); lacking++) {
            List<FaultBand> live = new ArrayList<>(bands(planned, SECOND / 20));
            if (lacking < planned.size()) {
                live.remove(lacking);
            }

            assertThat(FaultTimes.of(variant(live), simulated, 60 * SECOND).getFirst())
                    .map(FaultTimes.AfterFault::what)
                    .isEqualTo(planned.subList(0, lacking));
        }
    }

    private static List<FaultBand> bands(List<String> kinds, long late) {
        return IntStream.range(0, kinds.size())
                .mapToObj(
                        i -> OldFaults.band(kinds.get(i) + " n1", 2L * i * SECOND + late, (2L * i + 1) * SECOND + late))
                .toList();
    }

    private static VariantRecord variant(List<FaultBand> faults) {
        List<TimelineEvent> timeline = List.of(new TimelineEvent(0, TimelineEvent.Kind.STARTED, "n1", 0, ""));
        TrialRecord trial =
                new TrialRecord(1, 1, "0", 1, 60 * SECOND, new TreeMap<>(), List.of(), timeline, faults, List.of());
        return new VariantRecord(
                new TreeMap<>(), "0", 1, List.of(), List.of(), List.of(), List.of(trial), new TreeMap<>());
    }
}
