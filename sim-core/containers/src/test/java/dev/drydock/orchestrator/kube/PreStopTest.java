package dev.drydock.orchestrator.kube;

import static dev.drydock.orchestrator.kube.Cluster.MILLI;
import static dev.drydock.orchestrator.kube.Cluster.SECOND;
import static dev.drydock.orchestrator.kube.Cluster.container;
import static dev.drydock.orchestrator.kube.Cluster.every;
import static dev.drydock.orchestrator.kube.Cluster.probed;
import static dev.drydock.orchestrator.kube.Cluster.rolling;
import static dev.drydock.orchestrator.kube.Cluster.workload;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.orchestrator.kube.kubelet.Shutdown;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.KubeTerms;
import dev.drydock.sim.orchestration.KubeTerms.PodContainer;
import dev.drydock.sim.orchestration.KubeTermsBuilder;
import dev.drydock.sim.orchestration.PodResources;
import dev.drydock.sim.orchestration.WorkloadSpec.Kind;
import dev.drydock.sim.random.Distribution;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The preStop hook, and how containers with one are stopped. */
class PreStopTest {
    private static final long NEVER = 3_600_000;

    private static KubeTerms hooked(long graceSeconds, Map<String, Long> seconds) {
        var containers = new TreeMap<String, PodContainer>();
        seconds.forEach((name, each) -> containers.put(name, new PodContainer(each * SECOND)));
        return KubeTermsBuilder.builder(rolling(1, 0))
                .graceNanos(graceSeconds * SECOND)
                .containers(containers)
                .build();
    }

    private static Cluster one(KubeTerms terms, ContainerSpec... containers) {
        return Cluster.of(2, workload("web", Kind.REPLICATED, 1, terms, containers))
                .runFor(10);
    }

    private static State state(Cluster cluster, int container) {
        return cluster.engine.all.get(container).state();
    }

    @ParameterizedTest
    @CsvSource({
        "0, 30, 0, 30", // the whole grace is for the process
        "10000, 30, 10000, 20",
        "5900, 30, 5900, 25", // what the hook took counts in whole seconds
        "29500, 30, 29500, 2", // never less than 2 s
        "40000, 30, 30000, 2", // a hook is given up with the grace
        "0, 1, 0, 2",
        "5000, 0, 0, 2" // without any grace there is no hook
    })
    void theGraceIncludesTheHook(long hookMillis, long graceSeconds, long signalMillis, long leftSeconds) {
        Shutdown times = Shutdown.of(hookMillis * MILLI, graceSeconds * SECOND);
        assertThat(times.hookNanos()).isEqualTo(signalMillis * MILLI);
        assertThat(times.graceNanos()).isEqualTo(leftSeconds * SECOND);
    }

    @Test
    void aContainerServesUntilItsHookIsOver() {
        Cluster cluster = one(hooked(30, Map.of("web", 10L)), container("web", 100, 0, 1000));
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(9);
        assertThat(cluster.engine.all).singleElement().matches(Container::answers);
        assertThat(state(cluster, 0)).isEqualTo(State.RUNNING);
        cluster.simulation.runFor(1500 * MILLI);
        assertThat(state(cluster, 0)).isEqualTo(State.STOPPING);
        cluster.runFor(2);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
    }

    @Test
    void aProcessThatDoesNotEndIsKilledWithTheRestOfTheGrace() {
        Cluster cluster = one(hooked(15, Map.of("web", 10L)), container("web", 100, 0, NEVER));
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(14);
        assertThat(state(cluster, 0)).isEqualTo(State.STOPPING);
        cluster.runFor(2);
        assertThat(cluster.engine.all.getFirst().exitCode()).isEqualTo(137);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
    }

    @Test
    void aHookLongerThanTheGraceLeavesTwoSeconds() {
        Cluster cluster = one(hooked(5, Map.of("web", 60L)), container("web", 100, 0, 1900));
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(6);
        assertThat(state(cluster, 0)).isEqualTo(State.STOPPING);
        cluster.runFor(2);
        assertThat(cluster.engine.all.getFirst().exitCode()).isZero();
        assertThat(cluster.when("is given up after the grace of 5s", 0)).isPositive();
    }

    @Test
    void eachContainerHasItsOwnHookAndThePodEndsWithTheLast() {
        Cluster cluster = one(
                hooked(30, Map.of("web", 10L, "proxy", 4L)),
                container("web", 100, 0, 500),
                container("proxy", 100, 0, 500),
                container("logs", 100, 0, 500));
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(2);
        assertThat(List.of(state(cluster, 0), state(cluster, 1), state(cluster, 2)))
                .containsExactly(State.RUNNING, State.RUNNING, State.EXITED);
        cluster.runFor(4);
        assertThat(state(cluster, 1)).isEqualTo(State.EXITED);
        assertThat(state(cluster, 0)).isEqualTo(State.RUNNING);
        assertThat(cluster.kubernetes.pods("web")).hasSize(1);
        cluster.runFor(7);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
    }

    @Test
    void drainsAndUpdatesRunTheHookToo() {
        Cluster cluster = one(hooked(30, Map.of("web", 10L)), container("web", 100, 0, 100));
        int machine = cluster.active("web").getFirst().machine();
        cluster.kubernetes.change(new Change.Drain(machine));
        cluster.runFor(8);
        assertThat(state(cluster, 0)).isEqualTo(State.RUNNING);
        cluster.runFor(10);
        assertThat(state(cluster, 0)).isEqualTo(State.GONE);
        cluster.update("web", container("web", 200, 0, 100));
        cluster.runFor(10);
        assertThat(state(cluster, 1)).isEqualTo(State.RUNNING);
        cluster.runFor(10);
        assertThat(state(cluster, 1)).isEqualTo(State.GONE);
    }

    @Test
    void aFailedLivenessProbeRunsTheHookToo() {
        Behaviour sick = Cluster.behaviour(
                100,
                0,
                100,
                Optional.empty(),
                Optional.of(new Behaviour.Sickens(Distribution.constant(12 * SECOND), Optional.empty())));
        Cluster cluster = one(
                hooked(30, Map.of("web", 10L)),
                probed(ContainerSpec.of("web").behaving(sick), null, null, every(1, 2)));
        cluster.runFor(10);
        assertThat(cluster.when("Liveness probe failed 2 times", 0)).isBetween(14 * SECOND, 17 * SECOND);
        assertThat(state(cluster, 0)).isEqualTo(State.RUNNING);
        assertThat(cluster.engine.all).hasSize(1);
        cluster.runFor(8);
        assertThat(cluster.engine.all).hasSize(2);
        assertThat(state(cluster, 1)).isEqualTo(State.RUNNING);
    }

    @Test
    void aProbeMayHaveAGraceOfItsOwn() {
        Behaviour hangs = Cluster.behaviour(
                100,
                0,
                NEVER,
                Optional.empty(),
                Optional.of(new Behaviour.Sickens(Distribution.constant(12 * SECOND), Optional.empty())));
        for (long grace : List.of(3L, 60L)) {
            PodContainer known = new PodContainer(
                    0, -1, Optional.empty(), Optional.of(grace * SECOND), Optional.empty(), PodResources.NONE);
            KubeTerms terms = KubeTermsBuilder.builder(rolling(1, 0))
                    .containers(new TreeMap<>(Map.of("web", known)))
                    .build();
            Cluster cluster = one(terms, probed(ContainerSpec.of("web").behaving(hangs), null, null, every(1, 1)));
            cluster.runFor(grace + 1);
            assertThat(cluster.engine.all).as("SIGTERM came after 13 to 15 s").hasSize(1);
            cluster.runFor(6);
            assertThat(cluster.engine.all).hasSize(2);
        }
    }

    @Test
    void aContainerThatEndsByItselfEndsItsHook() {
        Cluster cluster = one(hooked(30, Map.of("web", 20L)), Cluster.ending("web", 100, 12_000, 0));
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(4);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
    }

    @Test
    void aMachineThatCrashesEndsItAll() {
        Cluster cluster = one(hooked(30, Map.of("web", 10L)), container("web", 100, 0, 100));
        cluster.kubernetes.change(new Change.Scale("web", 0));
        cluster.runFor(2);
        int machine = cluster.engine.all.getFirst().machine();
        cluster.machines.crash(machine);
        cluster.runFor(1);
        cluster.machines.restore(machine);
        cluster.runFor(15);
        assertThat(cluster.kubernetes.pods("web")).isEmpty();
        assertThat(cluster.engine.all).hasSize(1);
    }
}
