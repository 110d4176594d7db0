package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.MILLI;
import static dev.drydock.orchestrator.kube.Cluster.SECOND;
import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.every;
import static dev.drydock.orchestrator.kube.Cluster.probed;
import static dev.drydock.orchestrator.kube.Cluster.rolling;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Routing of requests: delayed, and sometimes wrong. */
class EndpointsTest {
    private final List<Long> times = new ArrayList<>();
    private List<Container> routed = List.of();

    private Cluster cluster(int replicas) {
        return cluster(replicas, rolling(1, 0));
    }

    private Cluster cluster(int replicas, KubeTerms terms) {
        Cluster cluster = Cluster.of(
                3,
                workload(
                        "web",
                        Kind.REPLICATED,
                        replicas,
                        terms,
                        probed(container("v1", 500, 2000, 1000), null, every(1, 1), null)));
        cluster.kubernetes.route("web", replicas1 -> {
            routed = replicas1;
            times.add(cluster.simulation.now());
        });
        return cluster;
    }

    @Test
    void onlyReadyPodsAreRoutedTo() {
        Cluster cluster = cluster(3).runFor(2);
        assertThat(routed).isEmpty();
        cluster.runFor(5);
        assertThat(routed).hasSize(3).allMatch(Container::answers);
    }

    @Test
    void rulesChangeAtMostOnceASecond() {
        Cluster cluster = cluster(6).runFor(20);
        cluster.update("web", probed(container("v2", 500, 2000, 1000), null, every(1, 1), null));
        cluster.runFor(120);
        assertThat(times.size()).isGreaterThan(6);
        for (int i = 1; i < times.size(); i++) {
            assertThat(times.get(i) - times.get(i - 1)).isGreaterThanOrEqualTo(SECOND);
        }
        assertThat(routed).hasSize(6).allMatch(each -> each.spec().name().equals("v2"));
    }

    @Test
    void endingPodsLeaveSoonAfterTheyAreTold() {
        Cluster cluster = cluster(3).runFor(20);
        long from = cluster.simulation.now();
        cluster.kubernetes.change(new Change.Scale("web", 1));
        cluster.runFor(5);
        assertThat(routed).hasSize(1);
        assertThat(times.getLast() - from).isBetween(1L, 100 * MILLI);
    }

    @Test
    void theLastPodIsRoutedToUntilItNoLongerServes() {
        var hook = new TreeMap<>(Map.of("v1", new PodContainer(10 * SECOND)));
        KubeTerms terms =
                KubeTermsBuilder.builder(rolling(1, 0)).containers(hook).build();
        Cluster cluster = cluster(1, terms).runFor(20);
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(9);
        assertThat(routed).hasSize(1);
        cluster.runFor(4);
        assertThat(routed).isEmpty();
    }

    @Test
    void podsOfADeadNodeAreRoutedToUntilItIsMissed() {
        Cluster cluster = cluster(3).runFor(60);
        cluster.machines.crash(0);
        cluster.runFor(39);
        assertThat(routed).hasSize(3).anyMatch(each -> !each.answers());
        cluster.runFor(20);
        assertThat(routed).hasSize(2).allMatch(Container::answers);
    }
}
