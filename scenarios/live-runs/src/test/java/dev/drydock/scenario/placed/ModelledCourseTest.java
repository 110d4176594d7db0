package dev.drydock.scenario.placed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.drydock.live.orchestration.ContainerEvent;
import dev.drydock.live.orchestration.ContainerEvent.What;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.PlacementEngine.Capacity;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.UpdateProgress.State;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The simulated course of an update, with the measured overhead of a machine. */
class ModelledCourseTest {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;

    private static List<ContainerTimeline> course(String update, String with, long stopLag) {
        LivePlacement placement = Placements.of("swarm", """
            containers:
              web: { replicas: 4, ready: 500ms, stop: 0s, update: { %s } }
            changes: [ { at: 1m, update: web, with: { %s } } ]
            """.formatted(update, with));
        StartCosts costs =
                new StartCosts(List.of(100 * MILLI), List.of(600 * MILLI), List.of(50 * MILLI), List.of(200 * MILLI));
        DeploymentSpec withOverhead =
                new OverheadModel(costs, stopLag, new Capacity("x", 4_000, 8L << 30)).of(placement.spec());
        return ModelledCourse.of(withOverhead, stopLag, 1);
    }

    @Test
    void anUpdateTakesCeilOfNByPTimesTAndTheDelayAndThenTheMonitor() {
        List<ContainerTimeline> parts =
                course("parallelism: 2, delay: 1s, monitor: 3s", "image: { name: next }", SECOND);
        assertThat(parts).hasSize(2);
        ContainerTimeline update = parts.get(1);
        assertThat(update.end().orElseThrow().state()).isEqualTo(State.COMPLETED);
        // For each replica 2 s outside the load balancer, 1 s + 200 ms to stop and 600 ms to start, and about 0.2 to
        // 0.5 s of delays in Swarm.
        assertThat(update.end().orElseThrow().nanos() / 1e9).isCloseTo(2 * (3.8 + 1) + 3 + 2 * 0.35, within(0.4));
        List<ContainerEvent> told = update.events().stream()
                .filter(each -> each.what() == What.STOPPING)
                .toList();
        assertThat(told).hasSize(4).allMatch(each -> each.revision() == 1);
        assertThat(told.getFirst().nanos()).isBetween(3 * SECOND, 3 * SECOND + 500 * MILLI);
        assertThat(update.events().stream().filter(each -> each.what() == What.STARTED))
                .hasSize(4)
                .allMatch(each -> each.revision() == 2);
    }

    @Test
    void readinessIsLateByTheBootOfTheStandIn() {
        ContainerTimeline start =
                course("parallelism: 1", "image: { name: next }", 0).getFirst();
        long started = first(start, What.STARTED);
        assertThat(first(start, What.READY) - started).isEqualTo(550 * MILLI);
    }

    private static long first(ContainerTimeline timeline, What what) {
        return timeline.events().stream()
                .filter(each -> each.what() == what)
                .mapToLong(ContainerEvent::nanos)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRollbackGoesBackToTheFirstRevision() {
        ContainerTimeline update = course(
                        "parallelism: 1, monitor: 4s, onFailure: rollback", "exits: { after: 1s, code: 1 }", 0)
                .get(1);
        assertThat(update.end().orElseThrow().state()).isEqualTo(State.ROLLBACK_COMPLETED);
        assertThat(update.events().stream()
                        .filter(each -> each.what() == What.STARTED)
                        .map(ContainerEvent::revision))
                .contains(1, 2);
    }

    @Test
    void aModelHoldsBesideItself() {
        ContainerTimeline update =
                course("parallelism: 2", "image: { name: next }", 0).get(1);
        TimelineComparison comparison = TimelineComparison.of("web", List.of(update, update), update);
        assertThat(comparison.holds()).isTrue();
        assertThat(comparison.holding()).isEqualTo(comparison.steps().size()).isPositive();
    }
}
