package dev.drydock.scenario.placed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drydock.live.fleet.FleetException;
import dev.drydock.live.fleet.docker.DockerRuns;
import dev.drydock.live.orchestration.TimelineComparison;
import dev.drydock.live.orchestration.UpdateProgress.State;
import dev.drydock.live.orchestration.docker.DockerPlacement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs updates on a real Swarm, and a Compose project on a real engine. The result must match the model, and the
 * duration must be at least the time that Swarm itself waits; there is no upper limit, because a busy machine may take
 * longer.
 */
@Tag("docker")
class PlacedRunDockerTest {
    private static final long SECOND = 1_000_000_000L;

    private static PlacedOutcome outcome(String orchestrator, String rest) {
        String run = "test-" + ProcessHandle.current().pid() + "-" + System.nanoTime();
        DockerPlacement engine;
        try {
            engine = DockerPlacement.connect(run, text -> {});
        } catch (FleetException e) {
            assumeTrue(false, e.getMessage());
            throw e;
        }
        try (engine) {
            return new PlacedRun(engine, Placements.of(orchestrator, rest), text -> {}).run(1, 3);
        } finally {
            try (DockerRuns runs = DockerRuns.connect()) {
                assertThat(runs.all()).noneMatch(each -> each.name().equals(run));
            }
        }
    }

    private static TimelineComparison update(PlacedOutcome outcome) {
        return outcome.parts().get(1).services().getFirst();
    }

    @Test
    void aRollingUpdateCompletes() {
        TimelineComparison update = update(outcome("swarm", """
                containers:
                  web: { replicas: 2, ready: 0s, stop: 0s, update: { parallelism: 1, delay: 1s, monitor: 2s } }
                changes: [ { at: 1m, update: web } ]
                """));
        assertThat(update.measured()).contains(State.COMPLETED).isEqualTo(update.predicted());
        assertThat(update.total().measured().orElseThrow()).isGreaterThan(2 * SECOND + 2 * SECOND);
        assertThat(update.steps())
                .filteredOn(step -> step.measured().isPresent())
                .hasSizeGreaterThanOrEqualTo(8);
    }

    @Test
    void anUpdateToABrokenRevisionIsPaused() {
        TimelineComparison update = update(outcome("swarm", """
                containers:
                  web: { replicas: 2, ready: 0s, stop: 0s, update: { parallelism: 1, monitor: 30s, onFailure: pause } }
                changes: [ { at: 1m, update: web, with: { exits: { after: 200ms, code: 1 } } } ]
                """));
        assertThat(update.measured()).contains(State.PAUSED).isEqualTo(update.predicted());
    }

    @Test
    void aComposeSetStartsInOrder() {
        PlacedOutcome outcome = outcome("compose", """
                containers:
                  web: { ready: 0s, dependsOn: [ { on: db, condition: healthy } ] }
                  db: { ready: 500ms, health: { interval: 1s } }
                """);
        assertThat(outcome.measured().getFirst().of("web").events().getFirst().nanos())
                .isNotNegative();
        long dbReady = outcome.measured().getFirst().of("db").events().stream()
                .filter(each -> each.what() == dev.drydock.live.orchestration.ContainerEvent.What.READY)
                .findFirst()
                .orElseThrow()
                .nanos();
        long webStarted = outcome.measured().getFirst().of("web").events().stream()
                .filter(each -> each.what() == dev.drydock.live.orchestration.ContainerEvent.What.STARTED)
                .findFirst()
                .orElseThrow()
                .nanos();
        assertThat(webStarted).isGreaterThan(dbReady);
    }
}
