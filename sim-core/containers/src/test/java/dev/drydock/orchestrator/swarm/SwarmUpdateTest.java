package dev.drydock.orchestrator.swarm;

import static dev.drydock.orchestrator.swarm.SwarmHarness.MILLI;
import static dev.drydock.orchestrator.swarm.SwarmHarness.SECOND;
import static dev.drydock.orchestrator.swarm.SwarmHarness.container;
import static dev.drydock.orchestrator.swarm.SwarmHarness.failing;
import static dev.drydock.orchestrator.swarm.SwarmHarness.updating;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.FailureAction;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.SwarmTerms.Update;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Test cases of swarmkit's {@code update/updater_test.go} and {@code replicated/update_test.go}, and special cases.
 * Tasks are on no network, so that they are stopped at once.
 */
final class SwarmUpdateTest {
    private static final ContainerSpec OLD = container("web:1", 200 * MILLI, 100 * MILLI);
    private static final ContainerSpec NEW = container("web:2", 200 * MILLI, 100 * MILLI);
    private static final ContainerSpec BAD = failing("web:2", 200 * MILLI, 100 * MILLI, 0, 1);

    private static Update update(int parallelism, FailureAction action, double ratio, Order order) {
        return new Update(parallelism, 0, 5 * SECOND, action, ratio, order);
    }

    private static SwarmHarness harness(int replicas, ContainerSpec container, Update update, Update rollback) {
        SwarmTerms terms = new SwarmTerms(
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of(),
                SwarmTerms.Restart.DEFAULT,
                update,
                rollback,
                SwarmTerms.EndpointMode.VIP);
        return SwarmHarness.of(3, WorkloadSpec.of("web", replicas, container).under(terms.onBridge()))
                .settled();
    }

    private static SwarmHarness harness(int replicas, Update update) {
        return harness(replicas, OLD, update, Update.DEFAULT);
    }

    private static long slotsOf(SwarmHarness harness, long version) {
        return harness.swarm.tasks("web").stream()
                .filter(task -> task.version() == version)
                .map(Swarm.TaskView::name)
                .distinct()
                .count();
    }

    private static long wantedOf(SwarmHarness harness, long version) {
        return harness.swarm.tasks("web").stream()
                .filter(task -> task.version() == version && task.desired().compareTo(TaskState.RUNNING) <= 0)
                .count();
    }

    /** TestUpdater: every task is replaced, with any parallelism and order. */
    @ParameterizedTest
    @CsvSource({"0, STOP_FIRST", "1, STOP_FIRST", "2, STOP_FIRST", "7, STOP_FIRST", "1, START_FIRST", "0, START_FIRST"})
    void everyTaskBecomesTheNewOne(int parallelism, Order order) {
        SwarmHarness harness = harness(3, update(parallelism, FailureAction.PAUSE, 0, order));
        assertThat(harness.update("web", NEW, 60 * SECOND, RolloutStatus.COMPLETED))
                .isPositive();
        assertThat(wantedOf(harness, 0)).isZero();
        assertThat(wantedOf(harness, 1)).isEqualTo(3);
        assertThat(harness.swarm.available("web")).isEqualTo(3);
    }

    @Test
    void startFirstNeverLacksATask() {
        SwarmHarness harness = harness(3, update(1, FailureAction.PAUSE, 0, Order.START_FIRST));
        harness.swarm.change(new Change.Update("web", List.of(NEW)));
        int least = 3;
        int most = 0;
        for (int i = 0; i < 1000; i++) {
            harness.simulation.runFor(10 * MILLI);
            least = Math.min(least, harness.swarm.available("web"));
            most = Math.max(most, harness.swarm.available("web"));
        }
        assertThat(least).isEqualTo(3);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.COMPLETED);
    }

    /** TestUpdaterFailureAction. */
    @Test
    void pausesAndStaysSoUntilThereIsSomethingElse() {
        SwarmHarness harness = harness(
                3,
                OLD,
                new Update(1, 500 * MILLI, 500 * MILLI, FailureAction.PAUSE, 0, Order.STOP_FIRST),
                Update.DEFAULT);
        harness.update("web", BAD, 60 * SECOND, RolloutStatus.PAUSED);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.PAUSED);
        assertThat(wantedOf(harness, 0)).isEqualTo(2);
        assertThat(slotsOf(harness, 1)).isEqualTo(1);
        harness.swarm.change(new Change.Scale("web", 4));
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.swarm.rollout("web"))
                .as("another specification ends the pause")
                .isNotEqualTo(RolloutStatus.NONE);
    }

    @Test
    void continuesWithoutWatching() {
        SwarmHarness harness = harness(3, update(1, FailureAction.CONTINUE, 0, Order.STOP_FIRST));
        assertThat(harness.update("web", BAD, 60 * SECOND, RolloutStatus.COMPLETED))
                .isPositive();
        assertThat(slotsOf(harness, 1)).isEqualTo(3);
        assertThat(wantedOf(harness, 0)).isZero();
    }

    @Test
    void aTaskThatCompletesEarlyIsAFailureToo() {
        SwarmHarness harness = harness(3, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        ContainerSpec done = failing("web:2", 200 * MILLI, 100 * MILLI, SECOND, 0);
        assertThat(harness.update("web", done, 60 * SECOND, RolloutStatus.PAUSED))
                .isPositive();
    }

    @Test
    void aFailureAfterTheMonitoringPeriodDoesNotCount() {
        SwarmHarness harness = harness(1, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        ContainerSpec late = failing("web:2", 200 * MILLI, 100 * MILLI, 6 * SECOND, 1);
        assertThat(harness.update("web", late, 60 * SECOND, RolloutStatus.COMPLETED))
                .isPositive();
    }

    /** Until the last task is replaced, a failure only counts within the monitoring period, however long the delay. */
    @Test
    void aFailureBetweenMonitorAndDelayIsSeenAfterTheLastTask() {
        Update update = new Update(1, 10 * SECOND, 5 * SECOND, FailureAction.PAUSE, 0, Order.STOP_FIRST);
        SwarmHarness harness = harness(4, update);
        ContainerSpec late = failing("web:2", 200 * MILLI, 100 * MILLI, 7 * SECOND, 1);
        long took = harness.update("web", late, 90 * SECOND, RolloutStatus.PAUSED);
        assertThat(slotsOf(harness, 1)).isEqualTo(4);
        assertThat(took / 1e9).isBetween(40.0, 43.0);
    }

    /** With two at a time, both failures of the last of three rounds are seen. */
    @ParameterizedTest
    @CsvSource({"0.34, COMPLETED", "0.33, PAUSED"})
    void onlyTheLastRoundCountsWhereTheDelayIsLonger(double ratio, RolloutStatus status) {
        Update update = new Update(2, 10 * SECOND, 5 * SECOND, FailureAction.PAUSE, ratio, Order.STOP_FIRST);
        SwarmHarness harness = harness(6, update);
        ContainerSpec late = failing("web:2", 200 * MILLI, 100 * MILLI, 8 * SECOND, 1);
        assertThat(harness.update("web", late, 90 * SECOND, status)).isGreaterThan(30 * SECOND);
        assertThat(slotsOf(harness, 1)).isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"0.5, PAUSED", "0.49, PAUSED", "1, COMPLETED"})
    void theRatioIsStrict(double ratio, RolloutStatus status) {
        // All four fail, so that at a ratio of 0.5 the third does it, and at 1 none.
        SwarmHarness harness = harness(4, update(1, FailureAction.PAUSE, ratio, Order.STOP_FIRST));
        harness.update("web", BAD, 60 * SECOND, status);
        assertThat(harness.swarm.rollout("web")).isEqualTo(status);
        assertThat(slotsOf(harness, 1)).isEqualTo(ratio == 1 ? 4 : ratio == 0.5 ? 3 : 2);
    }

    /** testUpdaterRollback: three of four at a ratio of 0.4, because the third starts before the second fails. */
    @Test
    void rollsBack() {
        ContainerSpec bad = failing("web:2", 200 * MILLI, 100 * MILLI, 300 * MILLI, 1);
        SwarmHarness harness = harness(
                4,
                OLD,
                update(1, FailureAction.ROLLBACK, 0.4, Order.STOP_FIRST),
                update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        harness.update("web", bad, 120 * SECOND, RolloutStatus.ROLLBACK_STARTED);
        assertThat(slotsOf(harness, 1)).isEqualTo(3);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.ROLLBACK_COMPLETED);
        assertThat(wantedOf(harness, 0)).isEqualTo(4);
        assertThat(harness.swarm.available("web")).isEqualTo(4);
    }

    /** The rollback fails as well, because the old specification does not work either. */
    @Test
    void aRollbackThatFailsIsPaused() {
        SwarmHarness harness = failingBack(FailureAction.PAUSE);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.ROLLBACK_PAUSED);
    }

    @Test
    void aRollbackThatGoesOnInSpiteOfFailuresIsCompleted() {
        SwarmHarness harness = failingBack(FailureAction.CONTINUE);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.ROLLBACK_COMPLETED);
        assertThat(harness.when("web ROLLBACK_PAUSED")).isEqualTo(-1);
    }

    /**
     * A rollback that would have to be rolled back is paused, is still monitored, and finally reports a completed
     * update.
     */
    @Test
    void aRollbackIsNotRolledBack() {
        SwarmHarness harness = failingBack(FailureAction.ROLLBACK);
        assertThat(harness.when("web ROLLBACK_PAUSED")).isPositive();
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.COMPLETED);
    }

    private static SwarmHarness failingBack(FailureAction rollback) {
        ContainerSpec old = failing("web:1", 200 * MILLI, 100 * MILLI, 2 * SECOND, 1);
        SwarmHarness harness = harness(
                4,
                old,
                update(1, FailureAction.ROLLBACK, 0.4, Order.STOP_FIRST),
                update(1, rollback, 0, Order.STOP_FIRST));
        harness.update("web", BAD, 120 * SECOND, RolloutStatus.ROLLBACK_STARTED);
        return harness;
    }

    @Test
    void anOperatorRollsBackAndForth() {
        SwarmHarness harness = harness(2, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        harness.update("web", NEW, 60 * SECOND, RolloutStatus.COMPLETED);
        harness.swarm.change(new Change.Rollback("web"));
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.ROLLBACK_COMPLETED);
        assertThat(wantedOf(harness, 0)).isEqualTo(2);
        harness.swarm.change(new Change.Rollback("web"));
        harness.simulation.runFor(60 * SECOND);
        assertThat(wantedOf(harness, 1)).isEqualTo(2);
    }

    /**
     * The rollback uses the options of the specification that it restores: here all at once, while updates go one by
     * one.
     */
    @Test
    void aRollbackHasItsOwnPace() {
        Update slow = update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST);
        SwarmHarness harness = harness(6, OLD, slow, update(0, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        long there = harness.update("web", NEW, 60 * SECOND, RolloutStatus.COMPLETED);
        long from = harness.simulation.now();
        harness.swarm.change(new Change.Rollback("web"));
        harness.simulation.runFor(60 * SECOND);
        long back = harness.when("web ROLLBACK_COMPLETED") - from;
        assertThat((there - 5 * SECOND) / (back - 5 * SECOND)).isBetween(5L, 6L);
    }

    @Test
    void anotherUpdateTakesThePlaceOfOneThatGoesOn() {
        SwarmHarness harness = harness(4, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        harness.swarm.change(new Change.Update("web", List.of(NEW)));
        harness.simulation.runFor(SECOND);
        harness.swarm.change(new Change.Update("web", List.of(container("web:3", 200 * MILLI, 100 * MILLI))));
        harness.simulation.runFor(60 * SECOND);
        assertThat(wantedOf(harness, 2)).isEqualTo(4);
        assertThat(slotsOf(harness, 1)).isLessThan(4);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.COMPLETED);
    }

    @Test
    void theSameSpecificationReplacesNothing() {
        SwarmHarness harness = harness(3, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        harness.update("web", OLD, 60 * SECOND, RolloutStatus.COMPLETED);
        assertThat(slotsOf(harness, 1)).isZero();
        assertThat(wantedOf(harness, 0)).isEqualTo(3);
    }

    /** TestUpdaterTaskTimeout: an old task that does not stop holds the new one up for a minute. */
    @Test
    void anOldTaskThatDoesNotStopIsNotWaitedForForever() {
        ContainerSpec stubborn = new ContainerSpec(
                "web:1",
                OLD.image(),
                OLD.requests(),
                OLD.limits(),
                OLD.health(),
                OLD.startup(),
                OLD.readiness(),
                OLD.liveness(),
                300 * SECOND,
                OLD.restart(),
                container("web:1", 200 * MILLI, 200 * SECOND).behaviour());
        SwarmHarness harness =
                harness(1, stubborn, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST), Update.DEFAULT);
        long took = harness.update("web", NEW, 120 * SECOND, RolloutStatus.COMPLETED);
        assertThat(took / 1e9).isBetween(65.0, 66.0);
    }

    /** A task with a health check runs only once it is healthy, and the update waits for that. */
    @Test
    void anUpdateWaitsForHealth() {
        SwarmHarness harness = harness(2, update(1, FailureAction.PAUSE, 0, Order.STOP_FIRST));
        ContainerSpec checked = NEW.checked(new HealthCheck(0, 10 * SECOND, SECOND, 3, 1, 0, 5 * SECOND));
        long took = harness.update("web", checked, 120 * SECOND, RolloutStatus.COMPLETED);
        assertThat(took / 1e9).isBetween(25.0, 27.0);
    }

    @Test
    void aServiceThatWasNeverUpdatedHasNothingToGoBackTo() {
        SwarmHarness harness = harness(2, Update.DEFAULT);
        harness.swarm.change(new Change.Rollback("web"));
        harness.simulation.runFor(SECOND);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.NONE);
        assertThat(harness.when("web service does not have a previous spec")).isPositive();
        assertThat(updating(Update.DEFAULT).update()).isEqualTo(Update.DEFAULT);
    }
}
