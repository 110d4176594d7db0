package dev.drydock.orchestrator.swarm;

import static dev.drydock.orchestrator.swarm.SwarmHarness.MILLI;
import static dev.drydock.orchestrator.swarm.SwarmHarness.SECOND;
import static dev.drydock.orchestrator.swarm.SwarmHarness.container;
import static dev.drydock.orchestrator.swarm.SwarmHarness.failing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.Condition;
import dev.drydock.sim.orchestration.SwarmTerms.FailureAction;
import dev.drydock.sim.orchestration.SwarmTerms.Order;
import dev.drydock.sim.orchestration.SwarmTerms.Restart;
import dev.drydock.sim.orchestration.SwarmTerms.Update;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which tasks of a slot count when a service is scaled or updated (swarmkit, {@code restart.UpdatableTasksInSlot}). */
final class SwarmSlotsTest {
    private static final ContainerSpec WEB = container("web:1", 200 * MILLI, 100 * MILLI);
    private static final ContainerSpec FAILS = failing("web:1", 200 * MILLI, 100 * MILLI, SECOND, 1);
    private static final Restart TWICE = new Restart(Condition.ANY, 100 * MILLI, 2, 0);

    private static SwarmTerms terms(Restart restart, Update update) {
        return SwarmHarness.terms(List.of(), List.of(), 0, restart, update).onBridge();
    }

    private static List<String> slots(SwarmHarness harness, long version) {
        return harness.swarm.tasks("web").stream()
                .filter(task -> task.version() == version)
                .map(Swarm.TaskView::name)
                .distinct()
                .sorted()
                .toList();
    }

    @Test
    void scalingLeavesTasksAloneThatHaveUsedUpTheirAttempts() {
        WorkloadSpec web = WorkloadSpec.of("web", 2, FAILS).under(terms(TWICE, Update.DEFAULT));
        SwarmHarness harness = SwarmHarness.of(3, web).settled();
        assertThat(slots(harness, 0)).containsExactly("web.1", "web.2");
        harness.swarm.change(new Change.Scale("web", 3));
        harness.simulation.runFor(60 * SECOND);
        assertThat(slots(harness, 1)).containsExactly("web.3");
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.NONE);
    }

    @Test
    void anUpdateRevivesTasksThatHaveUsedUpTheirAttempts() {
        WorkloadSpec web = WorkloadSpec.of("web", 2, FAILS).under(terms(TWICE, Update.DEFAULT));
        SwarmHarness harness = SwarmHarness.of(3, web).settled();
        harness.update("web", container("web:2", 200 * MILLI, 100 * MILLI), 60 * SECOND, RolloutStatus.COMPLETED);
        assertThat(harness.swarm.available("web")).isEqualTo(2);
    }

    /**
     * Their tasks ended for good under the old specification; a rollback runs them again, whatever the restart
     * condition.
     */
    @Test
    void aRollbackFillsSlotsThatEndedForGood() {
        ContainerSpec once = failing("web:1", 200 * MILLI, 100 * MILLI, 20 * SECOND, 0);
        Restart never = new Restart(Condition.NONE, 100 * MILLI, 0, 0);
        Update back = new Update(1, 0, 3 * SECOND, FailureAction.ROLLBACK, 0.4, Order.STOP_FIRST);
        SwarmHarness harness = SwarmHarness.of(
                        3, WorkloadSpec.of("web", 4, once).under(terms(never, back)))
                .settled();
        assertThat(harness.swarm.available("web")).isZero();
        ContainerSpec bad = failing("web:2", 200 * MILLI, 100 * MILLI, 0, 1);
        long from = harness.simulation.now();
        harness.swarm.change(new Change.Update("web", List.of(bad)));
        harness.simulation.runFor(15 * SECOND);
        assertThat(harness.when("web ROLLBACK_STARTED")).isGreaterThan(from);
        assertThat(harness.swarm.available("web")).isEqualTo(4);
    }

    private static SwarmHarness redeployed(SwarmTerms before, SwarmTerms after, ContainerSpec to) {
        SwarmHarness harness =
                SwarmHarness.of(3, WorkloadSpec.of("web", 6, WEB).under(before)).settled();
        assertThat(harness.spread("web")).containsExactly(2, 2, 2);
        harness.swarm.change(new Change.Redeploy(WorkloadSpec.of("web", 6, to).under(after)));
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.swarm.available("web")).isEqualTo(6);
        return harness;
    }

    /** IsTaskDirty: if only the placement changes, tasks on nodes that still match are left alone. */
    @Test
    void aNewConstraintMovesOnlyTheTasksThatItForbids() {
        SwarmTerms before = terms(Restart.DEFAULT, Update.DEFAULT);
        SwarmTerms after = SwarmHarness.terms(
                        List.of("node.hostname != m3"), List.of("node.labels.zone"), 0, Restart.DEFAULT, Update.DEFAULT)
                .onBridge();
        SwarmHarness harness = redeployed(before, after, WEB);
        assertThat(slots(harness, 1)).hasSize(2);
        assertThat(harness.spread("web")).containsExactly(3, 3, 0);
    }

    @Test
    void aNewConstraintAndAnotherImageReplaceAll() {
        SwarmTerms after = SwarmHarness.terms(
                        List.of("node.hostname != m3"), List.of(), 0, Restart.DEFAULT, Update.DEFAULT)
                .onBridge();
        ContainerSpec next = container("web:2", 200 * MILLI, 100 * MILLI);
        assertThat(slots(redeployed(terms(Restart.DEFAULT, Update.DEFAULT), after, next), 1))
                .hasSize(6);
    }

    /** Update options belong to the service and not to its tasks. */
    @Test
    void anotherWayToUpdateReplacesNothing() {
        Update three = new Update(3, 0, 5 * SECOND, FailureAction.ROLLBACK, 0, Order.START_FIRST);
        SwarmHarness harness = redeployed(terms(Restart.DEFAULT, Update.DEFAULT), terms(Restart.DEFAULT, three), WEB);
        assertThat(slots(harness, 1)).isEmpty();
    }

    /** An old task that never found a node ends as soon as the scheduler looks at it again. */
    @Test
    void anUpdateDoesNotWaitForATaskThatWasPending() {
        ContainerSpec large = WEB.requesting(Resources.of(3000, 0));
        SwarmHarness harness = SwarmHarness.of(
                        1, WorkloadSpec.of("web", 2, large).under(terms(Restart.DEFAULT, Update.DEFAULT)))
                .settled();
        assertThat(harness.swarm.available("web")).isEqualTo(1);
        ContainerSpec small = container("web:2", 200 * MILLI, 100 * MILLI).requesting(Resources.of(500, 0));
        long took = harness.update("web", small, 120 * SECOND, RolloutStatus.COMPLETED);
        assertThat(took / 1e9).isBetween(5.5, 8.0);
        assertThat(harness.swarm.available("web")).isEqualTo(2);
    }

    /** While an update is paused, tasks of the old version are not placed, even if there is room. */
    @Test
    void aPendingTaskOfTheOldVersionIsNotTriedAgain() {
        ContainerSpec large = WEB.requesting(Resources.of(3000, 0));
        SwarmHarness harness = SwarmHarness.of(
                        3, WorkloadSpec.of("web", 4, large).under(terms(Restart.DEFAULT, Update.DEFAULT)))
                .settled();
        ContainerSpec bad = failing("web:2", 200 * MILLI, 100 * MILLI, 0, 1).requesting(Resources.of(10, 0));
        harness.update("web", bad, 30 * SECOND, RolloutStatus.PAUSED);
        assertThat(slots(harness, 1)).doesNotContain("web.4");
        assertThat(harness.swarm.tasks("web"))
                .filteredOn(task -> task.name().equals("web.4"))
                .singleElement()
                .satisfies(task -> assertThat(task.state()).isEqualTo(TaskState.PENDING));
    }

    /**
     * Tasks of removed slots are deleted with the next change of the service; their containers are stopped gracefully.
     */
    @Test
    void containersOfForgottenTasksAreStoppedAndNotKilled() {
        ContainerSpec slow = container("web:1", 200 * MILLI, 5 * SECOND);
        SwarmHarness harness =
                SwarmHarness.of(1, WorkloadSpec.of("web", 3, slow)).settled();
        List<Container> there = harness.engine.containers(0);
        harness.swarm.change(new Change.Scale("web", 2));
        harness.simulation.runFor(SECOND);
        harness.swarm.change(new Change.Update("web", List.of(container("web:2", 200 * MILLI, 5 * SECOND))));
        harness.simulation.runFor(5 * SECOND);
        assertThat(harness.swarm.tasks("web").stream().map(Swarm.TaskView::name).distinct())
                .hasSize(2);
        assertThat(there).anyMatch(each -> each.state() == Container.State.STOPPING);
        harness.simulation.runFor(30 * SECOND);
        assertThat(there).allMatch(each -> each.exitCode() == 0);
        assertThat(harness.engine.containers(0).stream().filter(each -> each.state() == Container.State.RUNNING))
                .hasSize(2);
    }

    /** As many tasks are kept as a new leader needs to count attempts, beyond the usual history. */
    @Test
    void historyIsAsLongAsTheAttempts() {
        Restart often = new Restart(Condition.ANY, 100 * MILLI, 9, 0);
        SwarmHarness harness = SwarmHarness.of(
                        1, WorkloadSpec.of("web", 1, FAILS).under(terms(often, Update.DEFAULT)))
                .settled();
        assertThat(harness.swarm.tasks("web")).hasSize(10);
    }
}
