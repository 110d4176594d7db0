package dev.drydock.orchestrator.swarm;

import static dev.drydock.orchestrator.swarm.SwarmHarness.MILLI;
import static dev.drydock.orchestrator.swarm.SwarmHarness.SECOND;
import static dev.drydock.orchestrator.swarm.SwarmHarness.container;
import static dev.drydock.orchestrator.swarm.SwarmHarness.failing;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.Condition;
import dev.drydock.sim.orchestration.SwarmTerms.Restart;
import dev.drydock.sim.orchestration.SwarmTerms.Update;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a new leader continues from the store (swarmkit's tests named {@code TestInitialization}). */
final class SwarmTakeoverTest {
    private static final ContainerSpec WEB = container("web:1", 200 * MILLI, 100 * MILLI);

    private static SwarmHarness harness(ContainerSpec container, Restart restart) {
        SwarmTerms terms = SwarmHarness.terms(List.of(), List.of(), 0, restart, Update.DEFAULT)
                .onBridge();
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 2, container).under(terms));
        harness.swarm.start();
        return harness;
    }

    private static void takeOver(SwarmHarness harness) {
        harness.swarm.deposed();
        harness.simulation.runFor(100 * MILLI);
        harness.swarm.elected();
    }

    @Test
    void whatIsUpToDateIsLeftAlone() {
        SwarmHarness harness = harness(WEB, Restart.DEFAULT);
        harness.simulation.runFor(10 * SECOND);
        List<Swarm.TaskView> before = harness.swarm.tasks("web");
        takeOver(harness);
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.swarm.tasks("web")).isEqualTo(before);
    }

    /** TestInitializationRestartHistory: three replacements in all, whichever leaders made them. */
    @Test
    void attemptsGoOnBeingCounted() {
        ContainerSpec fails = failing("web:1", 200 * MILLI, 100 * MILLI, SECOND, 1);
        SwarmHarness harness = harness(fails, new Restart(Condition.ANY, SECOND, 3, 0));
        harness.simulation.runFor(4 * SECOND);
        assertThat(harness.swarm.tasks("web")).hasSizeBetween(4, 6);
        takeOver(harness);
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.swarm.tasks("web")).hasSize(8);
    }

    /** TestInitializationFailedTasks: the delay counts from the failure, not from the change of leader. */
    @Test
    void startsThatWerePutOffComeInTime() {
        ContainerSpec fails = failing("web:1", 200 * MILLI, 100 * MILLI, 3 * SECOND, 1);
        SwarmHarness harness = harness(fails, new Restart(Condition.ANY, 10 * SECOND, 0, 0));
        harness.simulation.runFor(8 * SECOND);
        assertThat(harness.swarm.available("web")).isZero();
        takeOver(harness);
        harness.simulation.runFor(7 * SECOND);
        assertThat(harness.swarm.available("web")).isEqualTo(2);
    }

    @Test
    void anUpdateGoesOnUnderTheNextLeader() {
        SwarmHarness harness = harness(WEB, Restart.DEFAULT);
        harness.simulation.runFor(10 * SECOND);
        harness.swarm.change(new Change.Update("web", List.of(container("web:2", 200 * MILLI, 100 * MILLI))));
        harness.simulation.runFor(300 * MILLI);
        takeOver(harness);
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.swarm.rollout("web")).isEqualTo(RolloutStatus.COMPLETED);
        assertThat(harness.swarm.tasks("web"))
                .filteredOn(task -> task.desired() == TaskState.RUNNING)
                .hasSize(2)
                .allMatch(task -> task.version() == 1);
    }

    /** TestReplicatedScaleDown: keeps running tasks first, then those on nodes with few tasks, then low slots. */
    @Test
    void fewerReplicasKeepTheBestSlots() {
        SwarmService service = new SwarmService(
                "s", false, SwarmServiceSpec.of(6, TaskSpec.of(WEB, SwarmTerms.DEFAULT), SwarmTerms.DEFAULT));
        int[] nodes = {1, 2, 2, 3, 3, 3, -1};
        List<List<SwarmTask>> slots = new ArrayList<>();
        for (int slot = 1; slot <= nodes.length; slot++) {
            SwarmTask task = new SwarmTask(slot, service, slot, nodes[slot - 1], TaskState.RUNNING);
            task.observe(slot == 1 ? TaskState.STARTING : slot == 7 ? TaskState.NEW : TaskState.RUNNING, "", 0);
            slots.add(List.of(task));
        }
        List<Integer> kept = ReplicatedOrchestrator.byWorth(slots).stream()
                .map(slot -> slot.getFirst().slot)
                .toList();
        assertThat(kept.getLast()).isEqualTo(7);
        assertThat(kept.subList(0, 4)).containsExactlyInAnyOrder(1, 2, 3, 4);
        assertThat(kept.subList(0, 2)).containsExactly(2, 4);
    }
}
