package dev.drydock.live.comparison;

import static dev.drydock.live.comparison.Runs.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.live.outcome.MachineUse;
import dev.drydock.record.LiveRecord;
import dev.drydock.record.LiveRecord.Kind;
import dev.drydock.record.LiveRecord.Sampled;
import dev.drydock.record.LiveRecord.Usage;
import dev.drydock.record.course.Window;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BusyMachineTest {
    private static final Window WINDOW = new Window(5 * SECOND, 15 * SECOND, SECOND);
    private static final MachineUse UNKNOWN = new MachineUse(OptionalDouble.empty(), Set.of());
    private static final List<Usage> CALM = List.of(used(5, 0, 0), used(15, 4, 0));
    private static final List<Usage> THROTTLED = List.of(used(5, 0, 0), used(15, 4, 5));

    @Test
    void aCalmMachineHasNoNote() {
        assertThat(note(trial(CALM, new MachineUse(OptionalDouble.of(0.2), Set.of()))))
                .isEmpty();
        assertThat(note(trial(List.of(), UNKNOWN))).isEmpty();
    }

    @Test
    void startingAndTheTestOfDurabilityDoNotCount() {
        List<Usage> usage = List.of(used(-5, 0, 0), used(5, 40, 9), used(15, 44, 9), used(25, 84, 19));
        assertThat(note(trial(usage, UNKNOWN))).isEmpty();
    }

    @Test
    void theRunsOwnProcessesCanBeTooMany() {
        assertThat(note(trial(List.of(used(5, 0, 0), used(15, 38, 0)), UNKNOWN)).orElseThrow())
                .startsWith("The machine was too busy for this run")
                .contains("95 % busy, 95 % with the run's own processes")
                .endsWith("run it again with less load, fewer nodes, a longer warm-up or more CPUs.");
    }

    @Test
    void otherProgramsAreNamedAsTheCause() {
        assertThat(note(trial(CALM, new MachineUse(OptionalDouble.of(0.99), Set.of())))
                        .orElseThrow())
                .contains("its CPUs were 99 % busy, only 10 % with the run's own processes")
                .endsWith("stop the other programs, and run it again.");
    }

    @Test
    void aLimitIsTooTightUnlessTheScenarioAskedForIt() {
        assertThat(note(trial(THROTTLED, UNKNOWN)).orElseThrow())
                .contains("n1 was throttled by its CPU limit for 50 % of the time", "--cpus");
        assertThat(note(trial(THROTTLED, new MachineUse(OptionalDouble.empty(), Set.of("n1")))))
                .isEmpty();
    }

    @Test
    void oneBadTrialAmongManyIsNotAveragedAway() {
        BusyMachine bad = late(40_000_000, 50e6);
        assertThat(note(trial(CALM, UNKNOWN), bad, trial(CALM, UNKNOWN)).orElseThrow())
                .startsWith("The machine was too busy for 1 of 3 trials")
                .contains("the load generator started 10 % of the operations more than 36.0 ms late");
    }

    @Test
    void latenessCountsIfItIsLargeBesideTheLatencyOrAStall() {
        assertThat(note(late(8_000_000, 50e6))).isEmpty();
        assertThat(note(late(8_000_000, 10e6))).isPresent();
        assertThat(note(late(1_000_000, 1e6))).isEmpty();
        assertThat(note(late(200_000_000, 5e9)).orElseThrow()).contains("started 1 % of the operations");
    }

    /** A trial whose lateness is uniform up to a maximum. */
    private static BusyMachine late(long maxNanos, double medianNanos) {
        List<Sampled> late = List.of(new Sampled(Kind.LATE, "load", 100, List.of(0L, maxNanos)));
        return new BusyMachine(new LiveRecord("", List.of(), late, CALM, List.of()), UNKNOWN, WINDOW, medianNanos, 4);
    }

    private static Optional<String> note(BusyMachine... trials) {
        return BusyMachine.note(List.of(trials));
    }

    private static BusyMachine trial(List<Usage> usage, MachineUse use) {
        return new BusyMachine(new LiveRecord("", List.of(), List.of(), usage, List.of()), use, WINDOW, 50e6, 4);
    }

    /** All in seconds. */
    private static Usage used(long time, long processor, long throttled) {
        return new Usage(time * SECOND, "n1", processor * SECOND, throttled * SECOND, 0, 0, 0);
    }
}
