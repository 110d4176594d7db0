package dev.drydock.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.record.Checks;
import dev.drydock.record.TrialRecord;
import dev.drydock.record.Verdict;
import dev.drydock.scenario.load.ScenarioLoader;
import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.Setting;
import dev.drydock.sim.cluster.CapacityLaw;
import dev.drydock.sim.cluster.ClusterRun;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.node.SharedMachine;
import dev.drydock.sim.shard.ShardView;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shards that are each nearly idle, and together keep one resource of their machines busy. */
class SharedResourcesTest {
    private static final Protocols PROTOCOLS = Protocols.builtIn();
    private static final String STORE = """
            scenario: shards
            duration: 1s
            network: { latency: 200us }
            machines: { count: 3, cpu: 1 }
            nodes: { group: { protocol: raft, shards: 30 } }
            workload: { arrivals: { poisson: 1000/s }, operations: { write: 100% }, keys: { uniform: 3000 } }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes.cpu.perRequest=1800us                    | cores-shared
            nodes.disk={ sync: 800us, groupCommit: false } | disk
            nodes.disk.bandwidth=100KB/s                   | disk
            network.bandwidth=1500Kb/s                     | bandwidth
            """)
    void theWaitForNeighboursCountsForTheResource(String setting, String cause) {
        TrialRecord trial = Trials.run(trial(setting), 1, 1).record();

        assertThat(trial.times().getFirst().largest().cause().name()).isEqualTo(cause);
        // Whatever is not explained would be added to the round trip.
        assertThat(trial.times().getFirst().parts())
                .filteredOn(part -> part.cause().name().equals("replication"))
                .singleElement()
                .satisfies(part -> assertThat(part.meanNanos().orElseThrow()).isCloseTo(400_000, within(60_000.0)));
        assertThat(trial.verdicts())
                .anyMatch(verdict -> verdict.name().equals(Checks.CAPACITY) && verdict.status() == Verdict.Status.HELD);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes.cpu.perRequest=1ms     | nodes.cpu.perRequest=1050us                  | cores
            nodes.disk.sync=2ms          | nodes.disk={ sync: 2ms, groupCommit: false } | disk
            nodes.disk.bandwidth=200KB/s | nodes.disk.bandwidth=190KB/s                 | disk
            network.bandwidth=2000Kb/s   | network.bandwidth=1900Kb/s                   | card
            """)
    void aMachineThatIsFasterThanItsScenarioBreaksTheLaw(String actual, String claimed, String resource) {
        TrialRun run = Trials.of(trial(actual), 1, null);
        while (run.step() && run.now() < 500_000_000) {}
        ShardView view = ((ClusterRun<?, ?>) run.parts().getFirst()).shards().orElseThrow();
        SharedMachine machine = view.machine(1);
        long passed = machine.nodes().getFirst().waits().now();

        assertThat(judge(actual, machine, passed).status()).isEqualTo(Verdict.Status.HELD);
        assertThat(judge(claimed, machine, passed).detail()).startsWith("the " + resource + " of m2 did work");
        assertThat(judge(actual, machine, passed / 100).status()).isEqualTo(Verdict.Status.BROKEN);
    }

    private static Verdict judge(String setting, SharedMachine machine, long passed) {
        return CapacityLaw.ofMachines(trial(setting).cluster().orElseThrow(), List.of(machine), passed)
                .orElseThrow();
    }

    private static TrialSpec trial(String setting) {
        return new ScenarioLoader(PROTOCOLS)
                .load(new ScenarioText("test.yaml", STORE), List.of(Setting.parse(setting)))
                .scenario()
                .trial(PROTOCOLS);
    }
}
