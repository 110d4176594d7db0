package dev.drydock.sim.service.queue.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The oracles against the model. */
class SimulatedKafkaTest extends KafkaOracles {
    @Override
    ScriptedGroup group(KafkaSpec spec) {
        return new ModelGroup(spec);
    }

    @ParameterizedTest
    @CsvSource({"true, 6", "false, 4"})
    void aCooperativeRebalanceCostsABusyLeaderSeveralPolls(boolean autoCommit, int polls) {
        assertThat(pollsUntilANewcomerWorks(autoCommit)).isEqualTo(polls);
    }
}
