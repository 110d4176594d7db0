package dev.drydock.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.record.Checks;
import dev.drydock.record.Verdict;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.disk.DiskSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.network.NetworkSpec;
import dev.drydock.sim.node.CpuSpec;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.trace.Tracing;
import dev.drydock.sim.workload.ArrivalSpec;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes that are faster than their scenario says must break the law. */
class CapacityLawTest {
    @ParameterizedTest
    @CsvSource({
        "110, 1000, 1000, 1000, CPU",
        "100, 1200, 1000, 1000, disk",
        "100, 1000, 500, 1000, disk",
        "100, 1000, 1000, 900, card"
    })
    void aResourceThatIsTooFastIsFound(
            long message, long sync, long diskKilobytes, long cardKilobits, String resource) {
        ClusterSpec actual = spec(100, 1000, 1000, 1000);
        Simulation simulation = new Simulation(1);
        Tracing tracing = new Tracing(simulation, null);
        ClusterRun<?, ?> run = ClusterRun.of(actual, simulation, tracing, null);
        assertThat(new TrialRun(simulation, tracing, actual.measure(), List.of(run))
                        .run(1, 1, () -> false)
                        .record()
                        .verdicts())
                .anyMatch(verdict -> verdict.name().equals(Checks.CAPACITY) && verdict.status() == Verdict.Status.HELD);

        long passed = run.nodes().getFirst().waits().now();
        Verdict verdict = CapacityLaw.verdict(
                        spec(message, sync, diskKilobytes, cardKilobits), run.nodes(), run.network(), passed)
                .orElseThrow();
        assertThat(verdict.status()).isEqualTo(Verdict.Status.BROKEN);
        assertThat(verdict.detail()).startsWith("the " + resource + " of n");
        assertThat(CapacityLaw.verdict(actual, run.nodes(), run.network(), passed / 1000)
                        .orElseThrow()
                        .status())
                .isEqualTo(Verdict.Status.BROKEN);
    }

    private static ClusterSpec spec(long message, long sync, long diskKilobytes, long cardKilobits) {
        ClusterSpec plain = Clusters.of(Primary.careful(), new ArrivalSpec.Poisson(200), Clusters.SECOND);
        NetworkSpec free = plain.network();
        NetworkSpec network = new NetworkSpec(
                free.topology(),
                free.links(),
                free.jitter(),
                OptionalLong.of(1000 * cardKilobits),
                free.loss(),
                free.duplicate(),
                free.reorder(),
                free.ordered(),
                free.connections());
        CpuSpec cpu = new CpuSpec(micros(message), micros(message));
        DiskSpec disk = new DiskSpec(
                Optional.empty(), micros(sync), OptionalLong.of(1000 * diskKilobytes), OptionalLong.empty());
        return new ClusterSpec(
                plain.group(),
                network,
                disk,
                cpu,
                plain.clock(),
                plain.workload(),
                plain.faults(),
                plain.operator(),
                plain.measure());
    }

    private static Optional<Distribution> micros(long time) {
        return Optional.of(Distribution.constant(1000 * time));
    }
}
