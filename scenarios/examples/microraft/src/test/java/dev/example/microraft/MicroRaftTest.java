package dev.example.microraft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Checks;
import dev.drydock.record.VariantRecord;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.testing.FixedSeeds;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the simulator finds in MicroRaft 0.7, and what it must not find. */
class MicroRaftTest {
    private static final int MANY = FixedSeeds.ofLongSearch(150, 30);
    private static final String NO_SNAPSHOTS = "nodes.microraft.snapshotEvery=50000";
    private static final String ALL_FAULTS =
            "faults=[{ random: [crash, partition, pause], every: 1s, lasting: 1s..3s, from: 1s, until: 10s }]";

    private static VariantRecord run(String... settings) {
        return ScenarioRun.of(ScenarioText.read(Path.of("catches-up.yaml")), settings)
                .run()
                .variants()
                .getFirst();
    }

    private static Verdict check(VariantRecord run, String name) {
        return run.verdicts().stream()
                .filter(verdict -> verdict.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aNodeStaysAtItsSnapshotAndTheSeedRepeatsIt() {
        VariantRecord run = run("measure.trials=2");

        assertThat(check(run, Checks.CATCHES_UP).detail())
                .startsWith("failed in 1 of 2 trials, first in trial 2")
                .contains("n3 has been at 'index 10' since 10.350 s, but n1 and n2 are at 'index 13'");
        assertThat(check(run, Checks.LINEARIZABLE).status()).isEqualTo(Status.HELD);
        assertThat(check(run, Checks.REPEATABLE).status()).isEqualTo(Status.HELD);
    }

    @Test
    void withoutSnapshotsNodesRecoverFromCrashesAndCatchUp() {
        VariantRecord run = run(NO_SNAPSHOTS, ALL_FAULTS, "measure.trials=3");

        assertThat(check(run, Checks.CATCHES_UP).status()).isEqualTo(Status.HELD);
        assertThat(check(run, Checks.LINEARIZABLE).status()).isEqualTo(Status.HELD);
    }

    @Test
    void nodesRecoverFromTheirSnapshots() {
        VariantRecord run = run(
                "faults=[{ at: 6s, crash: all, for: 1s }]", "workload.arrivals={ poisson: 10/s }", "measure.trials=2");

        assertThat(check(run, Checks.LINEARIZABLE).status()).isEqualTo(Status.HELD);
        assertThat(check(run, Checks.PROGRESS).status()).isEqualTo(Status.HELD);
    }

    @Test
    @Tag("long")
    void itBreaksCatchesUpInAtLeastOneTrialOfTenButIsLinearizable() {
        VariantRecord run = run("measure.trials=" + MANY);

        assertThat(check(run, Checks.CATCHES_UP).status()).isEqualTo(Status.BROKEN);
        assertThat(Integer.parseInt(
                        check(run, Checks.CATCHES_UP).detail().replaceFirst("failed in (\\d+) of .*", "$1")))
                .isBetween(MANY / 10, MANY * 2 / 3 - 1);
        assertThat(check(run, Checks.LINEARIZABLE).status()).isEqualTo(Status.HELD);
    }

    @Test
    @Tag("long")
    void theLawGivesNoFalseAlarmWithoutSnapshots() {
        assertThat(check(run(NO_SNAPSHOTS, "measure.trials=" + MANY), Checks.CATCHES_UP)
                        .status())
                .isEqualTo(Status.HELD);
        assertThat(check(run(NO_SNAPSHOTS, ALL_FAULTS, "measure.trials=" + MANY), Checks.CATCHES_UP)
                        .status())
                .isEqualTo(Status.HELD);
    }
}
