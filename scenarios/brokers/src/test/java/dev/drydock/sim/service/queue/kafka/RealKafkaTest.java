package dev.drydock.sim.service.queue.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The oracles against a real Kafka. */
@Tag("process")
@Execution(ExecutionMode.CONCURRENT)
class RealKafkaTest extends KafkaOracles {
    @TempDir
    private static Path folder;

    private static KafkaServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new KafkaServer(folder, SPEC);
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    RealGroup group(KafkaSpec spec) {
        return new RealGroup(server, spec);
    }

    @Test
    void namedKeysGoWhereTheModelSendsThem() {
        try (RealGroup group = group(SPEC.withPartitions(12))) {
            for (String key : List.of("user-1", "order-42", "a", "hello", "Zürich", "注文")) {
                assertThat(group.publish(key)).as(key).isEqualTo(Partitioner.of(key, 12));
            }
        }
    }

    /** Needs an idle machine. An answer that comes while the client is still in its poll saves the next one. */
    @Tag("timed")
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCooperativeRebalanceCostsABusyLeaderAsManyPollsAsInTheModel(boolean autoCommit) {
        int simulated = new SimulatedKafkaTest().pollsUntilANewcomerWorks(autoCommit);
        int measured = pollsUntilANewcomerWorks(autoCommit);
        System.out.println(
                "auto-commit " + autoCommit + ": " + simulated + " polls simulated, " + measured + " measured");
        assertThat(measured).isBetween(simulated - 2, simulated);
    }
}
