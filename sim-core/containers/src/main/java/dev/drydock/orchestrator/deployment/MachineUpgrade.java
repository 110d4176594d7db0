package dev.drydock.orchestrator.deployment;

import dev.drydock.engine.Life.Hold;
import dev.drydock.protocol.text.TimeText;
import dev.drydock.record.course.Periods;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.random.RandomStream;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;

/**
 * Upgrades machines as an operator would, checking once a second: a machine is drained, switched off once it is empty,
 * and activated again when it is back and ready.
 */
final class MachineUpgrade extends Entity {
    private static final int BEGIN = 0;
    private static final int LOOK = 1;
    private static final int RETURN = 2;
    private static final long SECOND = 1_000_000_000L;

    private final PlannedUpgrade plan;
    private final Simulation simulation;
    private final Machines machines;
    private final Orchestrator orchestrator;
    private final Consumer<Change> operator;
    private final DeploymentCourse course;
    private final IntUnaryOperator left;
    private final RandomStream random;
    private final Periods held;
    private final SortedMap<Integer, Step> steps = new TreeMap<>();
    private final SortedMap<Integer, Obstacle> obstacles = new TreeMap<>();
    private int begun;
    private int done;
    private long since = -1;
    private long lasted = -1;

    private enum Step {
        DRAINING("being drained"),
        AWAY("away"),
        RETURNING("not ready yet");

        private final String word;

        Step(String word) {
            this.word = word;
        }
    }

    /**
     * @param operator passes changes to the orchestrator
     * @param left returns the number of containers on a drained machine
     */
    MachineUpgrade(
            PlannedUpgrade plan,
            Simulation simulation,
            Machines machines,
            Orchestrator orchestrator,
            Consumer<Change> operator,
            DeploymentCourse course,
            IntUnaryOperator left) {
        super(simulation);
        this.plan = plan;
        this.simulation = simulation;
        this.machines = machines;
        this.orchestrator = orchestrator;
        this.operator = operator;
        this.course = course;
        this.left = left;
        this.held = new Periods(course.window());
        this.random = simulation.stream("deployment/upgrades");
    }

    void start() {
        simulation.schedule(this, plan.at().sample(random), BEGIN, 0);
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        if (kind == RETURN) {
            machines.hold((int) argument, Hold.DOWN, this, false);
            steps.put((int) argument, Step.RETURNING);
            return;
        }
        if (kind == BEGIN) {
            since = simulation.now();
            course.asked(text());
        }
        for (int machine : List.copyOf(steps.keySet())) {
            update(machine);
        }
        while (begun < plan.machines().size() && steps.size() < plan.atOnce()) {
            int next = plan.machines().get(begun++);
            steps.put(next, Step.DRAINING);
            operator.accept(new Change.Drain(next));
        }
        if (done < plan.machines().size()) {
            simulation.schedule(this, SECOND, LOOK, 0);
        } else {
            lasted = simulation.now() - since;
            course.upgraded(text(), since);
        }
    }

    private void update(int machine) {
        switch (steps.get(machine)) {
            case DRAINING -> {
                if (left.applyAsInt(machine) == 0 && machines.isReachable(machine)) {
                    steps.put(machine, Step.AWAY);
                    obstacles.remove(machine);
                    course.upgrades(machine);
                    machines.hold(machine, Hold.DOWN, this, true);
                    simulation.schedule(this, plan.takes().sample(random), RETURN, machine);
                } else {
                    orchestrator.obstacle(machine).ifPresent(found -> hold(machine, found));
                }
            }
            case RETURNING -> {
                if (machines.isReachable(machine) && orchestrator.isReady(machine)) {
                    steps.remove(machine);
                    done++;
                    operator.accept(new Change.Activate(machine));
                }
            }
            case AWAY -> {}
        }
    }

    private void hold(int machine, Obstacle found) {
        long nextLook = simulation.now() + SECOND;
        if (nextLook < course.window().endNanos()) {
            held.add(simulation.now(), nextLook);
        } else {
            held.addOpen(simulation.now());
        }
        if (!found.equals(obstacles.put(machine, found))) {
            course.machine(machine, "its drain is held up: " + found.reason());
        }
    }

    private String text() {
        int count = plan.machines().size();
        return "upgrade "
                + (count == 1 ? machines.spec(plan.machines().getFirst()).name() : count + " machines");
    }

    /** Returns the duration so far or, once finished, in all; negative before the start. */
    long lasted() {
        return since < 0 || lasted >= 0 ? lasted : simulation.now() - since;
    }

    boolean isOver() {
        return lasted >= 0;
    }

    /** Returns the periods in which drains of machines were blocked. */
    Periods held() {
        return held;
    }

    /** Describes how far the upgrade got and what blocks it; empty if it is finished. */
    Optional<String> missing() {
        if (isOver()) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder(text());
        if (since < 0) {
            return Optional.of(text.append(" was not started").toString());
        }
        text.append(" at ").append(TimeText.seconds(since)).append(" did not finish during the trial: ");
        text.append(done == 0 ? "none" : Integer.toString(done)).append(done > 1 ? " are done" : " is done");
        steps.forEach((machine, step) -> {
            text.append(", ")
                    .append(machines.spec(machine).name())
                    .append(" is ")
                    .append(step.word);
            Obstacle obstacle = obstacles.get(machine);
            if (obstacle != null) {
                text.append(" (").append(obstacle).append(')');
            }
        });
        return Optional.of(text.toString());
    }
}
