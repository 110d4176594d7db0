package dev.drydock.orchestrator.swarm;

import static dev.drydock.orchestrator.swarm.SwarmHarness.MILLI;
import static dev.drydock.orchestrator.swarm.SwarmHarness.SECOND;
import static dev.drydock.orchestrator.swarm.SwarmHarness.container;
import static dev.drydock.orchestrator.swarm.SwarmHarness.failing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms.Condition;
import dev.drydock.sim.orchestration.SwarmTerms.FailureAction;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.SwarmTerms.Restart;
import dev.drydock.sim.orchestration.SwarmTerms.Update;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A service that is stuck reports the reason and a command that helps. */
final class SwarmObstaclesTest {
    private static final ContainerSpec WEB = container("web:1", 200 * MILLI, 100 * MILLI);
    private static final ContainerSpec NEXT = container("web:2", 200 * MILLI, 100 * MILLI);
    private static final Update START_FIRST = new Update(1, 0, 5 * SECOND, FailureAction.PAUSE, 0, Order.START_FIRST);

    private static SwarmHarness harness(
            int replicas, ContainerSpec container, int maxReplicas, Restart restart, Update update) {
        return SwarmHarness.of(
                        3,
                        WorkloadSpec.of("web", replicas, container)
                                .under(SwarmHarness.terms(List.of(), List.of(), maxReplicas, restart, update)))
                .settled();
    }

    private static Obstacle obstacle(SwarmHarness harness) {
        return harness.swarm.obstacle("web").orElseThrow();
    }

    @Test
    void thereIsNoneWhereAllIsWell() {
        SwarmHarness harness = harness(3, WEB, 0, Restart.DEFAULT, Update.DEFAULT);
        assertThat(harness.swarm.obstacle("web")).isEmpty();
        harness.update("web", NEXT, 60 * SECOND, RolloutStatus.COMPLETED);
        assertThat(harness.swarm.obstacle("web")).isEmpty();
    }

    /** The new task may not be on the same node as the old one, which stays until the new one runs. */
    @Test
    void startingFirstNeedsRoomForBoth() {
        SwarmHarness harness = harness(3, WEB, 1, Restart.DEFAULT, START_FIRST);
        harness.swarm.change(new Change.Update("web", List.of(NEXT)));
        harness.simulation.runFor(600 * SECOND);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.UPDATING);
        assertThat(harness.swarm.available("web")).isEqualTo(3);
        assertThat(obstacle(harness))
                .isEqualTo(new Obstacle(
                        "task web.1 is pending: no suitable node (max replicas per node limit exceed), because the old"
                                + " one stays until the new one runs (start-first)",
                        "docker service update --update-order stop-first web"));
        assertThat(harness.when("web task web.1 is pending: no suitable node")).isPositive();
    }

    @Test
    void aLimitPerNodeThatIsTooLowIsNamedWithTheOneThatIsNeeded() {
        SwarmHarness harness = harness(7, WEB, 2, Restart.DEFAULT, Update.DEFAULT);
        assertThat(harness.swarm.available("web")).isEqualTo(6);
        assertThat(obstacle(harness).command()).isEqualTo("docker service update --replicas-max-per-node 3 web");
    }

    @Test
    void aDrainedNodeCouldHelp() {
        SwarmHarness harness = harness(3, WEB.requesting(Resources.of(3000, 0)), 0, Restart.DEFAULT, Update.DEFAULT);
        harness.swarm.change(new Change.Drain(1));
        harness.simulation.runFor(30 * SECOND);
        assertThat(obstacle(harness).reason()).contains("insufficient resources on 2 nodes");
        assertThat(obstacle(harness).command()).isEqualTo("docker node update --availability active m2");
    }

    @Test
    void aPausedUpdateNamesTheTaskThatEnded() {
        SwarmHarness harness = harness(3, WEB, 0, Restart.DEFAULT, Update.DEFAULT);
        ContainerSpec bad = failing("web:2", 200 * MILLI, 100 * MILLI, SECOND, 3);
        harness.update("web", bad, 20 * SECOND, RolloutStatus.PAUSED);
        assertThat(obstacle(harness).reason())
                .matches("the update is paused after task web\\.\\d ended: task: non-zero exit \\(3\\)");
        assertThat(obstacle(harness).command()).isEqualTo("docker service rollback web");
    }

    @Test
    void attemptsThatAreUsedUpNeedAnUpdateByForce() {
        ContainerSpec fails = failing("web:1", 200 * MILLI, 100 * MILLI, SECOND, 1);
        SwarmHarness harness = harness(1, fails, 0, new Restart(Condition.ANY, SECOND, 2, 0), Update.DEFAULT);
        assertThat(obstacle(harness))
                .isEqualTo(new Obstacle(
                        "task web.1 has used up its restart attempts: task: non-zero exit (1)",
                        "docker service update --force web"));
        assertThat(harness.when("web task web.1 has used up its restart attempts"))
                .isPositive();
        SwarmHarness done = harness(
                1,
                failing("web:1", 0, 0, SECOND, 0),
                0,
                new Restart(Condition.ON_FAILURE, SECOND, 2, 0),
                Update.DEFAULT);
        assertThat(obstacle(done).reason())
                .isEqualTo("task web.1 is not replaced under its restart condition: finished");
    }

    @Test
    void aTaskThatKeepsEndingOrIsNeverHealthySaysSo() {
        ContainerSpec fails = failing("web:1", 200 * MILLI, 100 * MILLI, SECOND, 1);
        assertThat(obstacle(harness(1, fails, 0, Restart.DEFAULT, Update.DEFAULT))
                        .command())
                .isEqualTo("docker service logs web");
        ContainerSpec slow = WEB.checked(new HealthCheck(0, 3600 * SECOND, SECOND, 3, 1, 0, 3600 * SECOND));
        assertThat(obstacle(harness(1, slow, 0, Restart.DEFAULT, Update.DEFAULT))
                        .reason())
                .isEqualTo("task web.1 has started but is not healthy yet");
    }

    @Test
    void withoutALeaderNothingIsDecided() {
        SwarmHarness harness = harness(1, WEB, 0, Restart.DEFAULT, Update.DEFAULT);
        harness.swarm.deposed();
        assertThat(obstacle(harness).command()).isEqualTo("docker node ls");
    }
}
