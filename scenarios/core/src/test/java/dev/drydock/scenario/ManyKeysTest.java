package dev.drydock.scenario;

import static dev.drydock.scenario.InlineTrials.trial;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.TrialRecord;
import org.junit.jupiter.api.Test;

/** Memory grows with the keys that are used, not with those that exist. */
class ManyKeysTest {
    @Test
    void aFewOperationsOnTwoBillionKeysRun() {
        TrialRecord record = trial("""
            duration: 2s
            nodes: { group: { protocol: raft, count: 3 } }
            workload: { arrivals: { poisson: 20/s }, keys: { uniform: 2000000000 } }
            """);
        assertThat(record.measures().get("throughput")).isGreaterThan(10);
    }
}
