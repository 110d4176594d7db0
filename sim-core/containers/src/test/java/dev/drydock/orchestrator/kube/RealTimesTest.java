package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.SECOND;
import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.probed;
import static dev.drydock.orchestrator.kube.Cluster.rolling;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rate limits and probes take as long as in Kubernetes 1.34. */
class RealTimesTest {
    private static final ContainerSpec OLD = container("old", 5_000, 0, 100);

    /** A real control plane took 31 s. */
    @Test
    void replacing300PodsAtOnceTakesHalfAMinute() {
        Cluster cluster = Cluster.of(20, workload("web", Kind.REPLICATED, 300, rolling(300, 0), OLD))
                .runFor(60);
        cluster.update("web", container("new", 5_000, 0, 100));
        assertThat(cluster.runFor(60).when("COMPLETED", 60 * SECOND)).isBetween(87 * SECOND, 92 * SECOND);
    }

    @Test
    void everyControllerCreates30PodsAtOnceAndThen20ASecond() {
        KubeTerms parallel = Cluster.terms(KubeTerms.Rollout.DEFAULT, 0, 600, true);
        for (Kind kind : List.of(Kind.REPLICATED, Kind.STATEFUL, Kind.GLOBAL)) {
            Cluster cluster = Cluster.of(60, workload("web", kind, 60, parallel, OLD));
            assertThat(cluster.runFor(1).active("web")).hasSize(49);
            assertThat(cluster.runFor(10).active("web")).hasSize(60);
        }
    }

    /** A real kubelet took 6 to 16 s. */
    @Test
    void threeSuccessesTakeOnePeriodBecauseANewContainerIsProbedTwice() {
        HealthCheck thrice = new HealthCheck(0, 10 * SECOND, SECOND, 3, 3, 0, 10 * SECOND);
        Cluster cluster = Cluster.of(
                1,
                workload(
                        "web",
                        Kind.REPLICATED,
                        1,
                        KubeTerms.DEFAULT,
                        probed(container("web", 100, 0, 100), null, thrice, null)));
        assertThat(cluster.runFor(11).ready("web")).isZero();
        assertThat(cluster.runFor(2).ready("web")).isOne();
    }
}
