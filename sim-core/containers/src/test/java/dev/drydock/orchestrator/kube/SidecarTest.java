package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.SECOND;
import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.ending;
import static dev.drydock.orchestrator.kube.Cluster.every;
import static dev.drydock.orchestrator.kube.Cluster.probed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Init containers that keep running beside the others. */
class SidecarTest {
    private static final List<ContainerSpec> INIT =
            List.of(ending("fetch", 100, 2000, 0), ending("migrate", 100, 2000, 0));

    /** Returns a pod with the containers fetch, proxy (a sidecar), migrate, logs (another) and web, in this order. */
    private static Cluster cluster(ContainerSpec proxy, ContainerSpec web, long hookSeconds) {
        var known = new TreeMap<>(
                Map.of("proxy", new PodContainer(hookSeconds * SECOND).after(1), "logs", PodContainer.USUAL.after(2)));
        KubeTerms terms =
                KubeTermsBuilder.builder(KubeTerms.DEFAULT).containers(known).build();
        WorkloadSpec pod = new WorkloadSpec(
                "web",
                Kind.REPLICATED,
                1,
                List.of(web, proxy, container("logs", 100, 0, 100)),
                INIT,
                new TreeMap<>(),
                List.of(),
                Optional.empty(),
                Optional.of(terms));
        return Cluster.of(1, pod);
    }

    private static State state(Cluster cluster, String name) {
        return cluster.engine.all.stream()
                .filter(each -> each.spec().name().equals(name))
                .reduce((before, last) -> last)
                .map(Container::state)
                .orElse(State.GONE);
    }

    @Test
    void startsInItsTurnAndGoesOn() {
        Cluster cluster = cluster(container("proxy", 100, 0, 100), container("web", 100, 0, 100), 0)
                .runFor(20);
        assertThat(cluster.engine.all)
                .extracting(each -> each.spec().name())
                .containsExactly("fetch", "proxy", "migrate", "logs", "web");
        assertThat(cluster.ready("web")).isOne();
        assertThat(cluster.active("web").getFirst().status().containers())
                .extracting(each -> each.spec().name())
                .containsExactly("web", "proxy", "logs");
    }

    @Test
    void whatComesAfterWaitsForItsStartupProbe() {
        ContainerSpec slow = probed(container("proxy", 100, 8000, 100), every(1, 30), null, null);
        Cluster cluster = cluster(slow, container("web", 100, 0, 100), 0).runFor(9);
        assertThat(cluster.engine.all).hasSize(2);
        cluster.runFor(15);
        assertThat(cluster.ready("web")).isOne();
    }

    @Test
    void isRestartedWithoutTheOthersAndHoldsReadinessBack() {
        Cluster cluster = cluster(ending("proxy", 100, 15_000, 0), container("web", 100, 0, 100), 0)
                .runFor(19);
        assertThat(cluster.engine.all).hasSize(6);
        assertThat(cluster.engine.all.getLast().spec().name()).isEqualTo("proxy");
        assertThat(state(cluster, "web")).isEqualTo(State.RUNNING);
    }

    @Test
    void endsAfterTheOthersAndTheLastFirst() {
        Cluster cluster = cluster(container("proxy", 100, 0, 100), container("web", 100, 0, 5000), 2)
                .runFor(20);
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(4);
        assertThat(List.of(state(cluster, "web"), state(cluster, "proxy"), state(cluster, "logs")))
                .containsExactly(State.STOPPING, State.RUNNING, State.RUNNING);
        cluster.runFor(4);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
        assertThat(cluster.engine.all).allMatch(each -> each.exitCode() == 0);
    }

    @Test
    void waitsNoLongerThanTheGrace() {
        Cluster cluster = cluster(container("proxy", 100, 0, 100), container("web", 100, 0, 3_600_000), 0)
                .runFor(20);
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(29);
        assertThat(state(cluster, "proxy")).isEqualTo(State.RUNNING);
        cluster.runFor(5);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
    }
}
