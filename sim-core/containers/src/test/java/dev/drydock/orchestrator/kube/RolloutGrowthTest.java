package dev.drydock.orchestrator.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The work of a rollout grows no faster than its replicas. */
class RolloutGrowthTest {

    @Test
    void tenTimesThePodsTakeAtMostTwelveTimesTheEvents() {
        // Both are large enough to meet the rate limit.
        assertThat(events(1000)).isLessThan(12 * events(100));
    }

    private static long events(int replicas) {
        KubeTerms terms = KubeTermsBuilder.builder(KubeTerms.DEFAULT)
                .minReadyNanos(5 * Cluster.SECOND)
                .build();
        WorkloadSpec web = WorkloadSpec.of("web", replicas, Cluster.container("web", 500, 500, 200))
                .under(terms);
        Cluster cluster = Cluster.of(replicas / 10, web).runFor(60);
        cluster.kubernetes.change(new Change.Update("web", List.of(Cluster.container("next", 500, 500, 200))));
        cluster.runFor(150);
        assertThat(cluster.kubernetes.rollout("web")).isEqualTo(RolloutStatus.COMPLETED);
        return cluster.simulation.events();
    }
}
