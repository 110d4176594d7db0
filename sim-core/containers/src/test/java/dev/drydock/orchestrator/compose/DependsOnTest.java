package dev.drydock.orchestrator.compose;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.Container.State;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.RestartPolicy;
import dev.drydock.sim.container.RestartPolicy.Mode;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.Dependency.Condition;
import dev.drydock.sim.orchestration.Orchestrator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dependencies whose containers restart, fail or are replaced (docker/compose, pkg/compose). */
class DependsOnTest extends OneMachine {
    private static final RestartPolicy ALWAYS = new RestartPolicy(Mode.ALWAYS, 0);

    private Container web() {
        return docker.containers(0).getFirst();
    }

    /** A container that restarts has not exited, so the condition can never hold. */
    @Test
    void aServiceThatAlwaysRestartsNeverCompletes() {
        compose(
                service(ContainerSpec.of("web"), 1, on("migration", Condition.COMPLETED)),
                service(ContainerSpec.of("migration").behaving(exiting(0)).restarting(ALWAYS), 1));
        simulation.runFor(600 * SECOND);
        assertThat(reports).isEmpty();
        assertThat(web().state()).isEqualTo(State.CREATED);
    }

    @Test
    void aRestartThatNoQuestionHitsGoesUnnoticed() {
        // It runs from 0.5 s on, fails at 1.5 s, and restarts within the half second between two checks.
        compose(
                service(ContainerSpec.of("web"), 1, on("db", Condition.COMPLETED)),
                service(
                        ContainerSpec.of("db").behaving(exiting(1)).restarting(new RestartPolicy(Mode.ON_FAILURE, 1)),
                        1));
        simulation.runFor(2 * SECOND);
        assertThat(reports).isEmpty();
        simulation.runFor(3 * SECOND);
        assertThat(reports).containsExactly("web: not started: db did not complete successfully: exit 1");
    }

    /** The engine calls a container unhealthy while it waits to be restarted. */
    @Test
    void aQuestionDuringARestartFindsTheServiceUnhealthy() {
        compose(
                service(ContainerSpec.of("web"), 1, on("db", Condition.HEALTHY)),
                service(checked("db", exiting(1)).restarting(ALWAYS), 1));
        simulation.runFor(30 * SECOND);
        assertThat(reports).containsExactly("web: not started: db is unhealthy: it was restarting when Compose asked");
    }

    @Test
    void aServiceWithoutAHealthCheckIsNeverHealthy() {
        compose(service(ContainerSpec.of("web"), 1, on("db", Condition.HEALTHY)), service(ContainerSpec.of("db"), 1));
        simulation.runFor(5 * SECOND);
        assertThat(reports).containsExactly("web: not started: db has no health check");
    }

    @Test
    void theFirstReplicaThatHasExitedDecidesWhetherAServiceHasCompleted() {
        // They run at 0.5 and 1 s; the first one is killed by hand with code 137 before the second one exits with 0.
        compose(
                service(ContainerSpec.of("web"), 1, on("job", Condition.COMPLETED)),
                service(ContainerSpec.of("job").behaving(exiting(0)), 2));
        simulation.runFor(1100 * MILLI);
        docker.kill(docker.containers(0).get(1));
        simulation.runFor(5 * SECOND);
        assertThat(reports).containsExactly("web: not started: job did not complete successfully: exit 137");
    }

    @Test
    void aConditionThatHasHeldOnceIsNotAskedAboutAgain() {
        compose(
                service(ContainerSpec.of("web"), 1, on("db", Condition.HEALTHY), on("job", Condition.COMPLETED)),
                service(checked("db", Behaviour.USUAL), 1),
                service(ContainerSpec.of("job").behaving(exiting(0)), 1, on("slow", Condition.COMPLETED)),
                service(ContainerSpec.of("slow").behaving(exiting(0)), 1));
        simulation.runFor(30 * SECOND);
        assertThat(web().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void anOptionalDependencyThatFailsIsSkipped() {
        compose(
                service(ContainerSpec.of("web"), 1, new Dependency("job", Condition.COMPLETED, false)),
                service(ContainerSpec.of("job").behaving(exiting(3)), 1));
        simulation.runFor(5 * SECOND);
        assertThat(reports).isEmpty();
        assertThat(web().state()).isEqualTo(State.RUNNING);
    }

    @Test
    void noReplicasAreNotWaitedFor() {
        compose(
                service(ContainerSpec.of("web"), 1, on("job", Condition.COMPLETED)),
                service(ContainerSpec.of("job"), 0));
        simulation.runFor(5 * SECOND);
        assertThat(web().state()).isEqualTo(State.RUNNING);
    }

    /** {@code restart: true}: web is stopped before db is replaced, and starts when the new db is healthy. */
    @Test
    void aDependentThatRestartsIsDownWhileItsDependencyIsReplaced() {
        Dependency restarts = new Dependency("db", Condition.HEALTHY, true, true);
        Orchestrator compose = compose(
                service(ContainerSpec.of("web"), 1, restarts),
                service(ContainerSpec.of("other"), 1, on("db", Condition.HEALTHY)),
                service(checked("db", Behaviour.USUAL), 1));
        simulation.runFor(10 * SECOND);
        Container old = docker.containers(0).get(2);
        long before = web().runningSince();
        long other = docker.containers(0).get(1).runningSince();
        compose.change(new Change.Update("db", List.of(checked("db", Behaviour.USUAL))));
        assertThat(web().state()).isEqualTo(State.STOPPING);
        assertThat(old.state()).isEqualTo(State.RUNNING);
        simulation.runFor(10 * SECOND);
        Container fresh = docker.containers(0).getLast();
        assertThat(old.state()).isEqualTo(State.GONE);
        assertThat(web().runningSince()).isGreaterThan(before).isGreaterThan(fresh.runningSince() + SECOND);
        assertThat(docker.containers(0).get(1).runningSince()).isEqualTo(other);
        assertThat(reports).containsExactly("db UPDATING", "db COMPLETED");
    }

    /** No event after the end of the update would make Compose check again. */
    @Test
    void aDependentThatRestartsStartsWithoutAHealthCheck() {
        Orchestrator compose = compose(
                service(ContainerSpec.of("web"), 1, new Dependency("db", Condition.STARTED, true, true)),
                service(ContainerSpec.of("db"), 1));
        simulation.runFor(10 * SECOND);
        compose.change(new Change.Update("db", List.of(ContainerSpec.of("db"))));
        simulation.runFor(10 * SECOND);
        assertThat(web().state()).isEqualTo(State.RUNNING);
    }

    /** A migration that has exited successfully is complete: no replica of it is wanted. */
    @Test
    void whatHasCompletedIsNoLongerWanted() {
        Orchestrator compose = compose(
                service(ContainerSpec.of("web"), 1, on("job", Condition.COMPLETED)),
                service(ContainerSpec.of("job").behaving(exiting(0)), 1),
                service(ContainerSpec.of("broken").behaving(exiting(1)), 1));
        simulation.runFor(SECOND);
        assertThat(compose.wanted("job")).isEqualTo(1);
        simulation.runFor(9 * SECOND);
        assertThat(compose.wanted("job")).isZero();
        assertThat(compose.wanted("broken")).isEqualTo(1);
        assertThat(compose.wanted("web")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDependentThatIsUpdatedTooWaitsForItsNewDependency(boolean dependencyFirst) {
        Orchestrator compose = compose(
                service(ContainerSpec.of("web"), 1, on("db", Condition.HEALTHY)),
                service(checked("db", Behaviour.USUAL), 1));
        simulation.runFor(10 * SECOND);
        List<Change> changes = List.of(
                new Change.Update("db", List.of(checked("db", Behaviour.USUAL))),
                new Change.Update("web", List.of(ContainerSpec.of("web"))));

        (dependencyFirst ? changes : changes.reversed()).forEach(compose::change);
        simulation.runFor(10 * SECOND);

        Container db = docker.containers(0).get(dependencyFirst ? 0 : 1);
        Container web = docker.containers(0).get(dependencyFirst ? 1 : 0);
        assertThat(web.runningSince()).isGreaterThan(db.runningSince() + SECOND);
        assertThat(reports).endsWith("db COMPLETED", "web COMPLETED");
    }
}
