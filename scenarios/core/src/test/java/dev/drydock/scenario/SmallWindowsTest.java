package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.RunRecord;
import dev.drydock.record.VariantRecord;
import dev.drydock.scenario.run.ScenarioRun;
import dev.drydock.verdict.Variants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmallWindowsTest {
    @Test
    @Tag("simulation")
    void aWindowOfBytesBelowOneMessageGetsAWarningWhoseAdviceHolds() {
        String scenario = """
                duration: 2s
                measure: { trials: 1, warmup: 1s }
                network: { latency: 25ms }
                nodes: { group: { protocol: raft }, raft: { maxInflightBytes: 100000 } }
                workload: { operations: { write: 100% }, valueSize: 10KB, arrivals: { closed: { clients: 50 } } }
                """;
        ScenarioRun advised =
                ScenarioRun.of(InlineTrials.text(scenario.replace("100000", "100000, maxBytesPerAppend: 11000")));

        assertThat(ScenarioRun.of(InlineTrials.text(scenario))
                        .loaded()
                        .remarks()
                        .toString())
                .contains("maxBytesPerAppend");
        assertThat(advised.loaded().remarks()).isEmpty();
        assertThat(throughput(advised.run().variants().getFirst())).isBetween(180.0, 220.0);
    }

    @ParameterizedTest
    @Tag("simulation")
    @CsvSource({"raft, maxInflightAppends, maxEntriesPerAppend", "multi-paxos, maxInflightAccepts, maxValuesPerMessage"
    })
    void oneBatchTravelsInEachRoundTripWhateverTheHeartbeat(String protocol, String window, String batch) {
        RunRecord run = ScenarioRun.of(InlineTrials.text("""
                duration: 1500ms
                measure: { trials: 1, warmup: 500ms }
                network: { latency: 10ms }
                nodes: { group: { protocol: %1$s }, %1$s: { %2$s: 1, %3$s: 10 } }
                workload: { operations: { write: 100%% }, keys: { conflicts: 0%% }, arrivals: { closed: { clients: 64 } } }
                sweep: { nodes.%1$s.heartbeat: [10ms, 30ms, 50ms] }
                """.formatted(protocol, window, batch)))
                .run();

        assertThat(run.variants())
                .hasSize(3)
                .allSatisfy(variant -> assertThat(throughput(variant)).isBetween(490.0, 510.0));
    }

    private static double throughput(VariantRecord variant) {
        return Variants.summary(variant, "throughput").orElseThrow().mean().value();
    }
}
