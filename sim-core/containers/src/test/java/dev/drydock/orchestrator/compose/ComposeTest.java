package dev.drydock.orchestrator.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Dependency.Condition;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Services are started in dependency order, replaced all at once, and left to the engine. */
class ComposeTest extends OneMachine {
    @Test
    void aServiceStartsWhenWhatItDependsOnHasBeenStarted() {
        compose(service(ContainerSpec.of("web"), 2, on("db", Condition.STARTED)), service(ContainerSpec.of("db"), 1));
        simulation.runFor(5 * SECOND);
        assertThat(runningSinceMillis()).containsExactly(1000L, 1500L, 500L);
    }

    /**
     * The database runs at 0.5 s and its first check succeeds at 1.5 s; Compose checks every half second from 0.5 s on,
     * and finds it healthy at 1.5 s.
     */
    @Test
    void aServiceAsksEveryHalfSecondWhetherWhatItDependsOnIsHealthy() {
        compose(
                service(ContainerSpec.of("web"), 1, on("db", Condition.HEALTHY)),
                service(checked("db", Behaviour.USUAL), 1));
        simulation.runFor(5 * SECOND);
        assertThat(runningSinceMillis().get(1)).isEqualTo(500);
        assertThat(runningSinceMillis().get(0)).isBetween(2000L, 2500L);
    }

    @Test
    void aServiceStartsWhenWhatItDependsOnHasCompleted() {
        compose(
                service(ContainerSpec.of("web"), 1, on("migration", Condition.COMPLETED)),
                service(ContainerSpec.of("migration").behaving(exiting(0)), 1));
        simulation.runFor(5 * SECOND);
        assertThat(runningSinceMillis().get(0)).isBetween(2000L, 2500L);
    }

    @Test
    void whatDependsOnAFailureDoesNotStart() {
        Orchestrator compose = compose(
                service(ContainerSpec.of("web"), 1, on("app", Condition.STARTED)),
                service(ContainerSpec.of("app"), 1, on("migration", Condition.COMPLETED)),
                service(ContainerSpec.of("migration").behaving(exiting(3)), 1));
        simulation.runFor(5 * SECOND);
        assertThat(reports)
                .containsExactly(
                        "app: not started: migration did not complete successfully: exit 3",
                        "web: not started: app did not start");
        assertThat(compose.available("web")).isZero();
        assertThat(runningSinceMillis()).containsExactly(-1L, -1L, 500L);
    }

    @Test
    void whatDependsOnAnUnhealthyServiceDoesNotStart() {
        Behaviour slow = new Behaviour(
                Behaviour.USUAL.start(),
                Distribution.constant(60 * SECOND),
                Behaviour.USUAL.stop(),
                0,
                0,
                0,
                Optional.empty(),
                Optional.empty());
        compose(service(ContainerSpec.of("web"), 1, on("db", Condition.HEALTHY)), service(checked("db", slow), 1));
        simulation.runFor(10 * SECOND);
        assertThat(reports).containsExactly("web: not started: db is unhealthy");
    }

    @Test
    void anUpdateReplacesAllContainersAtOnceAndLeavesDependentsAlone() {
        Orchestrator compose = compose(
                service(ContainerSpec.of("web"), 1, on("db", Condition.STARTED)), service(ContainerSpec.of("db"), 2));
        List<Integer> sizes = new ArrayList<>();
        compose.route("db", replicas -> sizes.add(replicas.size()));
        simulation.runFor(5 * SECOND);
        Container web = docker.containers(0).getFirst();
        compose.change(new Change.Update("db", List.of(ContainerSpec.of("db2"))));
        assertThat(compose.rollout("db")).isEqualTo(RolloutStatus.UPDATING);
        simulation.runFor(5 * SECOND);
        assertThat(reports).containsExactly("db UPDATING", "db COMPLETED");
        assertThat(docker.containers(0)).hasSize(3).first().isSameAs(web);
        assertThat(web.runningSince()).isEqualTo(1500 * MILLI);
        // The old ones take 0.2 s to end, each new one 0.5 s to start.
        assertThat(runningSinceMillis()).containsExactly(1500L, 5700L, 6200L);
        assertThat(sizes).startsWith(0).contains(2, 0).endsWith(2);
        compose.change(new Change.Rollback("db"));
        simulation.runFor(5 * SECOND);
        assertThat(docker.containers(0).getLast().spec().name()).isEqualTo("db");
    }

    @Test
    void scalingStartsMoreAndRemovesTheHighestNumbers() {
        Orchestrator compose = compose(service(ContainerSpec.of("web"), 2));
        simulation.runFor(5 * SECOND);
        compose.change(new Change.Scale("web", 4));
        simulation.runFor(5 * SECOND);
        assertThat(compose.available("web")).isEqualTo(4);
        compose.change(new Change.Scale("web", 1));
        simulation.runFor(5 * SECOND);
        assertThat(docker.containers(0)).extracting(Container::id).containsExactly(0L);
    }

    @Test
    void namesResolveToUnhealthyContainersToo() {
        Behaviour deaf = new Behaviour(
                Behaviour.USUAL.start(),
                Distribution.constant(600 * SECOND),
                Behaviour.USUAL.stop(),
                0,
                0,
                0,
                Optional.empty(),
                Optional.empty());
        Orchestrator compose = compose(service(checked("web", deaf), 2));
        List<Integer> sizes = new ArrayList<>();
        compose.route("web", replicas -> sizes.add(replicas.size()));
        simulation.runFor(30 * SECOND);
        assertThat(docker.containers(0).getFirst().health()).isEqualTo(Container.Health.UNHEALTHY);
        assertThat(sizes).endsWith(2);
        assertThat(compose.available("web")).isZero();
    }

    @Test
    void refusesWhatItCannotRun() {
        WorkloadSpec a = service(ContainerSpec.of("a"), 1, on("b", Condition.STARTED));
        WorkloadSpec b = service(ContainerSpec.of("b"), 1, on("a", Condition.STARTED));
        assertThatThrownBy(() -> compose(a, b)).hasMessageContaining("a -> b -> a");
        assertThatThrownBy(() -> compose(a)).hasMessageContaining("depends on 'b'");
        Orchestrator compose = compose(service(ContainerSpec.of("web"), 1));
        assertThatThrownBy(() -> compose.change(new Change.Drain(0))).hasMessageContaining("cannot drain");
        assertThatThrownBy(() -> compose.wanted("wbe")).hasMessageContaining("the services are web");
    }
}
