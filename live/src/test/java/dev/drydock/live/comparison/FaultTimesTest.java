package dev.drydock.live.comparison;

import static dev.drydock.live.comparison.Runs.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Disruption;
import dev.drydock.record.FaultBand;
import dev.drydock.record.TimelineEvent;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.files.OldFaults;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FaultTimesTest {
    @ParameterizedTest
    @ValueSource(strings = {"crash crash pause", "crash crash crash", "pause crash crash crash"})
    void faultsAreMatchedOnlyUpToOneThatATrialLacks(String kinds) {
        List<String> planned = List.of(kinds.split(" ", -1));
        for (int lacking = 0; lacking <= planned.size(); lacking++) {
            for (List<Integer> trials : List.of(List.of(0), List.of(0, 1), List.of(2), List.of(2, 3))) {
                List<List<FaultBand>> bands = new ArrayList<>();
                for (int trial = 0; trial < 4; trial++) {
                    bands.add(new ArrayList<>(bands(planned, trial < 2 ? 0 : SECOND / 5)));
                    if (trials.contains(trial) && lacking < planned.size()) {
                        bands.getLast().remove(lacking);
                    }
                }
                VariantRecord simulated = variant(bands.get(0), bands.get(1));
                List<List<FaultTimes.AfterFault>> all = Stream.of(simulated, variant(bands.get(2), bands.get(3)))
                        .flatMap(run -> FaultTimes.of(run, simulated, 60 * SECOND).stream())
                        .toList();

                assertThat(IntStream.range(0, 9).takeWhile(number -> FaultTimes.isSame(all, number)))
                        .as("fault %d is missing from trials %s", lacking, trials)
                        .hasSize(lacking);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"crash clock, 1", "clock crash, 0"})
    void faultsAreComparedOnlyIfAllTrialsHaveTheSame(String ofSecondTrial, int compared) {
        List<FaultBand> usual = bands(List.of("crash", "clock"), SECOND);
        VariantRecord simulated = variant(usual, bands(List.of(ofSecondTrial.split(" ", -1)), SECOND));

        assertThat(new ComparedMeasures(
                                simulated, variant(usual), List.of(), Tolerances.DEFAULT, 0.95, false, 0, 60 * SECOND)
                        .faults())
                .hasSize(compared);
    }

    @Test
    void aFaultThatMissesOneOfItsNodesDoesNotAbsorbTheNext() {
        List<FaultBand> planned = new ArrayList<>(bands(List.of("crash", "crash", "crash"), 0));
        VariantRecord live = variant(bands(List.of("crash", "crash", "crash"), SECOND / 20));
        planned.add(planned.get(1));

        assertThat(FaultTimes.of(live, variant(planned), 60 * SECOND).getFirst())
                .hasSize(3);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, SECOND / 20, SECOND / 2})
    void aHaltBelongsToTheFaultThatCausesIt(long delay) {
        List<List<String>> node = List.of(List.of("n1"));
        VariantRecord run = variant(List.of(
                new FaultBand("full disk n1", SECOND - delay, 9 * SECOND, Disruption.ofNodes("full disk", node)),
                new FaultBand("halt n1", SECOND, 9 * SECOND, Disruption.ofNodes(Disruption.HALT, node))));

        assertThat(FaultTimes.of(run, run, 60 * SECOND).getFirst())
                .containsExactly(new FaultTimes.AfterFault("full disk", SECOND - delay, 59 * SECOND, false));
    }

    private static List<FaultBand> bands(List<String> kinds, long late) {
        return IntStream.range(0, kinds.size())
                .mapToObj(
                        i -> OldFaults.band(kinds.get(i) + " n1", 2L * i * SECOND + late, (2L * i + 1) * SECOND + late))
                .toList();
    }

    private static VariantRecord variant(List<FaultBand> faults) {
        return variant(faults, faults);
    }

    /** Returns two trials that lose their leader after a second. */
    private static VariantRecord variant(List<FaultBand> first, List<FaultBand> second) {
        List<TimelineEvent> timeline = List.of(
                new TimelineEvent(0, TimelineEvent.Kind.STARTED, "n1", 0, ""),
                new TimelineEvent(1, TimelineEvent.Kind.LEADER, "n1", 1, ""),
                new TimelineEvent(SECOND, TimelineEvent.Kind.CRASHED, "n1", 0, ""));
        List<TrialRecord> trials = IntStream.of(1, 2)
                .mapToObj(seed -> new TrialRecord(
                        seed,
                        seed,
                        "0",
                        1,
                        60 * SECOND,
                        new TreeMap<>(),
                        List.of(),
                        timeline,
                        seed == 1 ? first : second,
                        List.of()))
                .toList();
        return new VariantRecord(new TreeMap<>(), "0", 2, List.of(), List.of(), List.of(), trials, new TreeMap<>());
    }
}
