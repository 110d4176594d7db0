package dev.drydock.scenario.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Checks;
import dev.drydock.record.Verdict;
import dev.drydock.record.Verdict.Status;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.scenario.text.ScenarioText;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults count for the progress of shards as they do for that of one group. */
@Tag("simulation")
class ProgressOfShardsTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "18s", "19s", "20s"})
    void noFaultElsewhereLetsADeadShardPass(String lasting) {
        String elsewhere = lasting.isEmpty() ? "" : ", { at: 1s, slowDisk: m8, factor: 2, for: " + lasting + " }";

        assertThat(progress("""
                duration: 20s
                machines: { count: 8 }
                nodes: { group: { protocol: raft, count: 3, shards: 8 } }
                workload: { arrivals: { poisson: 20/s }, timeout: 200ms, giveUp: 200ms, keys: { uniform: 1000 } }
                faults: [{ at: 3s, corrupt: [m1, m2] }, { at: 4s, restart: [m1, m2] }%s]
                """.formatted(elsewhere))).isNotEqualTo(Status.HELD);
    }

    @Test
    void aRestartDisturbsUntilTheNodeRuns() {
        for (String shards : List.of("", ", shards: 2")) {
            assertThat(progress("""
                    duration: 10s
                    %s
                    nodes: { group: { protocol: raft, count: 3%s }, cpu: { start: 5200ms } }
                    workload: { arrivals: { poisson: 50/s }, timeout: 500ms, giveUp: 500ms }
                    faults: [{ at: 4s, crash: all, for: 1s }]
                    """.formatted(shards.isEmpty() ? "" : "machines: { count: 3 }", shards)))
                    .as(shards)
                    .isEqualTo(Status.UNDECIDED);
        }
    }

    @Test
    void manyLossesBeforeALateFaultAreNotCalledFew() {
        assertThat(verdict("""
                duration: 20s
                machines: { count: 8 }
                nodes: { group: { protocol: raft, count: 3, shards: 8 } }
                workload: { arrivals: { poisson: 20/s }, timeout: 200ms, giveUp: 200ms, keys: { uniform: 1000 } }
                faults: [{ at: 3s, corrupt: [m1, m2] }, { at: 4s, restart: [m1, m2] }, { at: 18s, slowDisk: m8, for: 1s }]
                """).detail()).contains("too few of them followed the last fault");
    }

    private static Status progress(String text) {
        return verdict(text).status();
    }

    private static Verdict verdict(String text) {
        ScenarioText scenario = new ScenarioText("shards.yaml", "scenario: Shards\nmeasure: { trials: 1 }\n" + text);
        return ScenarioRun.of(scenario, List.of(), Protocols.builtIn())
                .run()
                .variants()
                .getFirst()
                .trials()
                .getFirst()
                .verdicts()
                .stream()
                .filter(verdict -> verdict.name().equals(Checks.PROGRESS))
                .findFirst()
                .orElseThrow();
    }
}
