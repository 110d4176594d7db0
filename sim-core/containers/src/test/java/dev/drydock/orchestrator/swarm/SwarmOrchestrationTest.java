package dev.drydock.orchestrator.swarm;

import static dev.drydock.orchestrator.swarm.SwarmHarness.MILLI;
import static dev.drydock.orchestrator.swarm.SwarmHarness.SECOND;
import static dev.drydock.orchestrator.swarm.SwarmHarness.container;
import static dev.drydock.orchestrator.swarm.SwarmHarness.failing;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Decision;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.SwarmTerms.Condition;
import dev.drydock.sim.orchestration.SwarmTerms.Restart;
import dev.drydock.sim.orchestration.SwarmTerms.Update;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Test cases of swarmkit for restarts, drains, replicated and global services, and its task reaper. */
final class SwarmOrchestrationTest {
    private static final ContainerSpec WEB = container("web:1", 200 * MILLI, 100 * MILLI);

    private static SwarmTerms restarting(Restart restart) {
        return SwarmHarness.terms(List.of(), List.of(), 0, restart, Update.DEFAULT);
    }

    private static WorkloadSpec global(String name, SwarmTerms terms) {
        return new WorkloadSpec(
                name,
                WorkloadSpec.Kind.GLOBAL,
                0,
                List.of(WEB),
                List.of(),
                new TreeMap<>(),
                List.of(),
                Optional.of(terms),
                Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "ANY, 0, true",
        "ANY, 1, true",
        "ON_FAILURE, 0, false",
        "ON_FAILURE, 1, true",
        "NONE, 0, false",
        "NONE, 1, false"
    })
    void tasksAreReplacedAsTheConditionSays(Condition condition, int code, boolean replaced) {
        Restart restart = new Restart(condition, 5 * SECOND, 0, 0);
        SwarmHarness harness = SwarmHarness.of(
                2, WorkloadSpec.of("job", 1, failing("job", 0, 0, SECOND, code)).under(restarting(restart)));
        harness.swarm.start();
        harness.simulation.runFor(5 * SECOND);
        assertThat(harness.swarm.tasks("job")).hasSize(replaced ? 2 : 1);
        TaskState ended = code == 0 ? TaskState.COMPLETE : TaskState.FAILED;
        assertThat(harness.swarm.tasks("job").getFirst().state()).isEqualTo(ended);
    }

    /** The delay is constant: every cycle takes the run, the delay and the start. */
    @Test
    void theRestartDelayDoesNotGrow() {
        SwarmHarness harness = SwarmHarness.of(1, WorkloadSpec.of("job", 1, failing("job", 0, 0, 0, 1)));
        harness.swarm.start();
        harness.simulation.runFor(100 * SECOND);
        List<Long> begun = harness.decisions.stream().map(Decision::timeNanos).toList();
        for (int i = 2; i < begun.size(); i++) {
            assertThat((begun.get(i) - begun.get(i - 1)) / 1e9).isBetween(5.0, 5.4);
        }
        assertThat(begun).hasSizeGreaterThan(15);
    }

    /** TestOrchestratorRestartMaxAttempts: exactly two replacements. */
    @Test
    void attemptsAreLimited() {
        Restart restart = new Restart(Condition.ANY, 100 * MILLI, 2, 0);
        SwarmHarness harness = SwarmHarness.of(
                1,
                WorkloadSpec.of("job", 1, failing("job", 0, 0, 500 * MILLI, 1)).under(restarting(restart)));
        harness.settled();
        assertThat(harness.swarm.tasks("job")).hasSize(3);
        assertThat(harness.swarm.available("job")).isZero();
    }

    /** TestOrchestratorRestartWindow: attempts count only within the window. */
    @Test
    void attemptsOutsideTheWindowDoNotCount() {
        Restart narrow = new Restart(Condition.ANY, 100 * MILLI, 1, 3 * SECOND);
        SwarmHarness slow = SwarmHarness.of(
                        1,
                        WorkloadSpec.of("job", 1, failing("job", 0, 0, 4 * SECOND, 1))
                                .under(restarting(narrow)))
                .settled();
        assertThat(slow.decisions).hasSizeGreaterThan(10);
        SwarmHarness fast = SwarmHarness.of(
                        1,
                        WorkloadSpec.of("job", 1, failing("job", 0, 0, SECOND, 1))
                                .under(restarting(narrow)))
                .settled();
        assertThat(fast.swarm.tasks("job")).hasSize(2);
    }

    /** TestTaskHistory. */
    @Test
    void fiveTasksOfASlotAreRemembered() {
        Restart restart = new Restart(Condition.ANY, 100 * MILLI, 0, 0);
        SwarmHarness harness = SwarmHarness.of(
                        2,
                        WorkloadSpec.of("job", 2, failing("job", 0, 0, SECOND, 1))
                                .under(restarting(restart)))
                .settled();
        assertThat(harness.decisions).hasSizeGreaterThan(60);
        assertThat(harness.swarm.tasks("job")).hasSizeBetween(10, 14);
    }

    @Test
    void scalesUpIntoFreeSlotsAndDownFromTheMostCrowdedNodes() {
        SwarmHarness harness =
                SwarmHarness.of(3, WorkloadSpec.of("web", 4, WEB)).settled();
        harness.swarm.change(new Change.Scale("web", 7));
        harness.simulation.runFor(10 * SECOND);
        assertThat(harness.spread("web").stream().sorted().toList()).containsExactly(2, 2, 3);
        harness.swarm.change(new Change.Scale("web", 3));
        harness.simulation.runFor(10 * SECOND);
        assertThat(harness.spread("web")).containsExactly(1, 1, 1);
        assertThat(harness.swarm.tasks("web")).hasSize(3);
        harness.swarm.change(new Change.Scale("web", 0));
        harness.simulation.runFor(10 * SECOND);
        assertThat(harness.swarm.tasks("web")).isEmpty();
    }

    /** TestDrain: tasks move to other nodes without the restart delay, and do not return. */
    @Test
    void aDrainedNodeIsLeftAtOnceAndForGood() {
        SwarmHarness harness = SwarmHarness.of(2, WorkloadSpec.of("web", 4, WEB), global("agent", SwarmTerms.DEFAULT))
                .settled();
        harness.swarm.change(new Change.Drain(0));
        harness.simulation.runFor(3 * SECOND);
        assertThat(harness.spread("web")).containsExactly(0, 4);
        assertThat(harness.spread("agent")).containsExactly(0, 1);
        assertThat(harness.swarm.wanted("agent")).isEqualTo(1);
        harness.swarm.change(new Change.Activate(0));
        harness.simulation.runFor(60 * SECOND);
        assertThat(harness.spread("web")).containsExactly(0, 4);
        assertThat(harness.spread("agent")).containsExactly(1, 1);
    }

    @Test
    void aGlobalServiceIsOnEveryNodeThatItsConstraintsAllow() {
        SwarmTerms terms =
                SwarmHarness.terms(List.of("node.hostname != m2"), List.of(), 0, Restart.DEFAULT, Update.DEFAULT);
        SwarmHarness harness = SwarmHarness.of(3, global("agent", terms)).settled();
        assertThat(harness.spread("agent")).containsExactly(1, 0, 1);
        assertThat(harness.swarm.wanted("agent")).isEqualTo(2);
        harness.machines.crash(2);
        harness.simulation.runFor(30 * SECOND);
        assertThat(harness.swarm.wanted("agent")).isEqualTo(1);
        harness.machines.restore(2);
        harness.simulation.runFor(30 * SECOND);
        assertThat(harness.spread("agent")).containsExactly(1, 0, 1);
    }

    @Test
    void aGlobalServiceIsUpdatedNodeByNode() {
        SwarmHarness harness =
                SwarmHarness.of(3, global("agent", SwarmTerms.DEFAULT)).settled();
        long took = harness.update(
                "agent",
                container("agent:2", 200 * MILLI, 100 * MILLI),
                60 * SECOND,
                dev.drydock.sim.orchestration.RolloutStatus.COMPLETED);
        assertThat(took / 1e9).isBetween(11.9, 13.0);
        assertThat(harness.spread("agent")).containsExactly(1, 1, 1);
        assertThat(harness.swarm.tasks("agent"))
                .filteredOn(task -> task.desired() == TaskState.RUNNING)
                .allMatch(task -> task.version() == 1);
    }

    @Test
    void whatDoesNotFitIsPendingUntilThereIsRoom() {
        ContainerSpec large = WEB.requesting(Resources.of(3000, 0));
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 3, large)).settled();
        assertThat(harness.swarm.available("web")).isEqualTo(2);
        assertThat(harness.swarm.tasks("web"))
                .filteredOn(task -> task.state() == TaskState.PENDING)
                .singleElement()
                .satisfies(task ->
                        assertThat(task.message()).isEqualTo("no suitable node (insufficient resources on 2 nodes)"));
        Decision pending = harness.decisions.getLast();
        assertThat(pending.machine()).isEmpty();
        assertThat(pending.looks()).allMatch(look -> look.refusedBy().equals("insufficient resources on 1 node"));
        harness.swarm.change(new Change.Scale("web", 2));
        harness.simulation.runFor(5 * SECOND);
        assertThat(harness.swarm.tasks("web")).allMatch(task -> task.state() == TaskState.RUNNING);
    }

    /**
     * A machine that returns before it is detected as down: its tasks have failed, and are replaced after the delay.
     */
    @Test
    void aQuickRebootIsSeenByTheTasksThatEnded() {
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 4, WEB)).settled();
        harness.machines.crash(0);
        harness.simulation.runFor(2 * SECOND);
        assertThat(harness.swarm.available("web")).isEqualTo(4);
        harness.machines.restore(0);
        harness.simulation.runFor(SECOND);
        assertThat(harness.when("m1 down")).isEqualTo(-1);
        assertThat(harness.swarm.available("web")).isEqualTo(2);
        assertThat(harness.swarm.tasks("web"))
                .filteredOn(task -> task.state() == TaskState.FAILED)
                .hasSize(2)
                .allMatch(task -> task.message().equals("task: non-zero exit (255)"));
        harness.simulation.runFor(6 * SECOND);
        assertThat(harness.swarm.available("web")).isEqualTo(4);
    }

    /** A disconnected machine keeps running its tasks; when it is back it has to stop them. */
    @Test
    void aCutMachineRunsOnUntilItIsToldToStop() {
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 4, WEB)).settled();
        List<List<Container>> routes = new ArrayList<>();
        harness.swarm.route("web", routes::add);
        List<Container> running = new ArrayList<>();
        harness.machines.cut(0, true);
        harness.simulation.runFor(40 * SECOND);
        assertThat(harness.spread("web")).containsExactly(0, 4);
        assertThat(routes.getLast()).hasSize(4).allMatch(container -> container.machine() == 1);
        routes.forEach(each ->
                each.stream().filter(container -> container.machine() == 0).forEach(running::add));
        assertThat(running).allMatch(container -> container.state() == Container.State.RUNNING);
        harness.machines.cut(0, false);
        harness.simulation.runFor(40 * SECOND);
        assertThat(running).noneMatch(container -> container.state() == Container.State.RUNNING);
        assertThat(harness.spread("web")).containsExactly(0, 4);
        assertThat(routes.getLast()).hasSize(4).allMatch(container -> container.machine() == 1);
    }

    @Test
    void tasksOfALongLostNodeAreOrphaned() {
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 2, WEB)).settled();
        harness.machines.crash(0);
        harness.simulation.runFor(23 * 3600 * SECOND);
        assertThat(harness.swarm.tasks("web"))
                .anyMatch(task -> task.machine() == 0 && task.state() == TaskState.RUNNING);
        harness.simulation.runFor(2 * 3600 * SECOND);
        assertThat(harness.swarm.tasks("web"))
                .filteredOn(task -> task.machine() == 0)
                .isNotEmpty()
                .allMatch(task -> task.state() == TaskState.ORPHANED);
    }

    /** Requests still reach a task that is being stopped until the nodes have learned of it. */
    @Test
    void routesFollowTasksLate() {
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 2, WEB)).settled();
        List<String> routed = new ArrayList<>();
        harness.swarm.route(
                "web",
                replicas -> routed.add(replicas.size() + " "
                        + replicas.stream().filter(Container::answers).count()));
        harness.swarm.change(new Change.Scale("web", 3));
        harness.simulation.runFor(5 * SECOND);
        assertThat(routed).last().isEqualTo("3 3");
        harness.swarm.change(new Change.Scale("web", 1));
        harness.simulation.runFor(140 * MILLI);
        assertThat(routed).last().isEqualTo("3 3");
        harness.simulation.runFor(5 * SECOND);
        assertThat(routed).last().isEqualTo("1 1");
    }

    /** A task serves for two seconds after its removal from the load balancer, so that no request is refused. */
    @Test
    void aTaskServesOnAfterItHasLeftTheLoadBalancer() {
        SwarmHarness harness =
                SwarmHarness.of(2, WorkloadSpec.of("web", 2, WEB)).settled();
        List<Container> known = new ArrayList<>();
        List<Long> changes = new ArrayList<>();
        harness.swarm.route("web", replicas -> {
            known.removeAll(replicas);
            changes.add(harness.simulation.now());
            assertThat(known).allMatch(container -> container.state() == Container.State.RUNNING);
            known.clear();
            known.addAll(replicas);
        });
        harness.swarm.change(new Change.Scale("web", 4));
        harness.simulation.runFor(5 * SECOND);
        long asked = harness.simulation.now();
        harness.swarm.change(new Change.Scale("web", 1));
        harness.simulation.runFor(2 * SECOND);
        assertThat(harness.engine.containers(0)).allMatch(each -> each.state() == Container.State.RUNNING);
        assertThat(changes.getLast()).isBetween(asked, asked + 500 * MILLI);
        harness.simulation.runFor(SECOND);
        assertThat(harness.swarm.tasks("web")).hasSize(1);
    }

    /** A task that exits with 0 on SIGTERM is complete, so that the condition on-failure does not restart it. */
    @ParameterizedTest
    @CsvSource({"50, ON_FAILURE, false", "50, ANY, true", "5000, ON_FAILURE, true"})
    void theExitCodeOfAnUnhealthyTaskDecides(long stopMillis, Condition condition, boolean replaced) {
        Behaviour sickens = new Behaviour(
                Distribution.constant(0),
                Distribution.constant(0),
                Distribution.constant(stopMillis * MILLI),
                0,
                0,
                0,
                Optional.empty(),
                Optional.of(new Behaviour.Sickens(Distribution.constant(5 * SECOND), Optional.empty())));
        ContainerSpec sick = ContainerSpec.of("web")
                .behaving(sickens)
                .checked(new HealthCheck(0, SECOND, SECOND, 2, 1, 0, SECOND))
                .graced(SECOND);
        Restart restart = new Restart(condition, 5 * SECOND, 0, 0);
        SwarmHarness harness =
                SwarmHarness.of(1, WorkloadSpec.of("web", 1, sick).under(restarting(restart)));
        harness.swarm.start();
        harness.simulation.runFor(14 * SECOND);
        Swarm.TaskView first = harness.swarm.tasks("web").getFirst();
        assertThat(first.state()).isEqualTo(stopMillis < 1000 ? TaskState.COMPLETE : TaskState.FAILED);
        assertThat(first.message())
                .isEqualTo(stopMillis < 1000 ? "finished" : "task: non-zero exit (137): unhealthy container");
        assertThat(harness.swarm.tasks("web")).hasSize(replaced ? 2 : 1);
    }

    @Test
    void whatCannotBeReadIsRefused() {
        SwarmTerms terms =
                SwarmHarness.terms(List.of("node.role is manager"), List.of(), 0, Restart.DEFAULT, Update.DEFAULT);
        assertThatThrownBy(
                        () -> SwarmHarness.of(1, WorkloadSpec.of("web", 1, WEB).under(terms)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("a constraint must look like");
        SwarmHarness harness = SwarmHarness.of(1, WorkloadSpec.of("web", 1, WEB));
        assertThatThrownBy(() -> harness.swarm.change(new Change.Scale("wep", 2)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("there is no workload wep");
    }

    @Test
    void theSameSeedIsTheSameRun() {
        List<String> first = new ArrayList<>();
        List<String> second = new ArrayList<>();
        for (List<String> reports : List.of(first, second)) {
            SwarmHarness harness = new SwarmHarness(
                            5, SwarmHarness.alike(5), SwarmSpec.DEFAULTS, WorkloadSpec.of("web", 13, WEB))
                    .settled();
            harness.machines.crash(3);
            harness.simulation.runFor(60 * SECOND);
            harness.reports.forEach(each -> reports.add(each.toString()));
            harness.swarm.tasks("web").forEach(each -> reports.add(each.toString()));
            reports.add(String.valueOf(harness.simulation.events()));
        }
        assertThat(first).isEqualTo(second).isNotEmpty();
    }
}
