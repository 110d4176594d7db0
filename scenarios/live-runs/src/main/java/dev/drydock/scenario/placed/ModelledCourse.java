package dev.drydock.scenario.placed;

import dev.drydock.live.orchestration.ContainerEvent;
import dev.drydock.live.orchestration.ContainerEvent.What;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.UpdateProgress;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.sim.Entity;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One simulated trial of a deployment, recorded in the same form as events of a real engine. */
final class ModelledCourse extends Entity implements ContainerObserver, Course {
    private final Simulation simulation;
    private final DeploymentSpec spec;
    private final Orchestrator orchestrator;
    private final long stopLagNanos;
    private final List<ContainerEvent> moments = new ArrayList<>();
    private final List<UpdateProgress> progress = new ArrayList<>();
    private final Map<String, RolloutStatus> statuses = new LinkedHashMap<>();
    /**
     * Behaviour of the revisions of each container in the order in which they appeared, by its name, which is that of
     * its workload.
     */
    private final Map<String, List<Revision>> revisions = new LinkedHashMap<>();

    /** Identifies a revision. */
    private record Revision(String image, Behaviour behaviour) {
        static Revision of(ContainerSpec spec) {
            return new Revision(spec.image().name(), spec.behaviour());
        }
    }

    private ModelledCourse(DeploymentSpec spec, long stopLagNanos, Simulation simulation) {
        super(simulation);
        this.stopLagNanos = stopLagNanos;
        this.spec = spec;
        this.simulation = simulation;
        Machines machines = new Machines(spec.machines().machines());
        Docker engine = new Docker(simulation, machines, spec.machines().registry());
        engine.observeProcesses(this);
        this.orchestrator = spec.orchestrator().create(new World(simulation, machines, engine, this), spec.workloads());
    }

    /**
     * Returns one timeline for the start and one for each change, up to the next; times are relative to its beginning.
     *
     * @param spec with changes in the order of their times
     * @param stopLagNanos the part of each stop that passes before the process is signalled
     */
    static List<ContainerTimeline> of(DeploymentSpec spec, long stopLagNanos, long seed) {
        ModelledCourse course = new ModelledCourse(spec, stopLagNanos, new Simulation(seed));
        return course.run();
    }

    private List<ContainerTimeline> run() {
        orchestrator.start();
        List<Long> zeros = new ArrayList<>();
        zeros.add(0L);
        RandomStream random = new RandomStream(1);
        for (int i = 0; i < spec.changes().size(); i++) {
            long at = spec.changes().get(i).at().sample(random);
            if (at < spec.measure().durationNanos()) {
                simulation.schedule(this, at, 0, i);
                zeros.add(at);
            }
        }
        zeros.sort(null);
        simulation.runUntil(spec.measure().durationNanos());
        ContainerTimeline all = new ContainerTimeline(moments, progress);
        List<ContainerTimeline> parts = new ArrayList<>();
        for (int i = 0; i < zeros.size(); i++) {
            long end = i + 1 < zeros.size() ? zeros.get(i + 1) : Long.MAX_VALUE;
            parts.add(all.until(end - 1).since(zeros.get(i)));
        }
        return parts;
    }

    @Override
    protected void handle(int kind, long argument, Object payload) {
        orchestrator.change(spec.changes().get((int) argument).change());
    }

    private void tell(Container container, What what) {
        String workload = container.spec().name();
        List<Revision> known = revisions.computeIfAbsent(workload, name -> new ArrayList<>());
        Revision revision = Revision.of(container.spec());
        if (!known.contains(revision)) {
            known.add(revision);
        }
        int code = what == What.ENDED ? container.exitCode() : 0;
        moments.add(new ContainerEvent(
                simulation.now() + (what == What.STOPPING ? stopLagNanos : 0),
                what,
                workload,
                String.valueOf(container.id()),
                known.indexOf(revision) + 1,
                code));
    }

    @Override
    public void began(Container container) {
        tell(container, What.STARTED);
    }

    @Override
    public void answers(Container container, boolean now) {
        if (now) {
            tell(container, What.READY);
        }
    }

    @Override
    public void ends(Container container) {
        tell(container, What.STOPPING);
    }

    @Override
    public void ended(Container container) {
        tell(container, What.ENDED);
    }

    @Override
    public void rollout(String workload, RolloutStatus status) {
        if (statuses.put(workload, status) != status) {
            progress.add(new UpdateProgress(simulation.now(), workload, state(status), ""));
        }
    }

    private static UpdateProgress.State state(RolloutStatus status) {
        return switch (status) {
            case NONE -> UpdateProgress.State.NONE;
            case UPDATING, DEADLINE_EXCEEDED -> UpdateProgress.State.UPDATING;
            case COMPLETED -> UpdateProgress.State.COMPLETED;
            case PAUSED -> UpdateProgress.State.PAUSED;
            case ROLLBACK_STARTED -> UpdateProgress.State.ROLLBACK_STARTED;
            case ROLLBACK_COMPLETED -> UpdateProgress.State.ROLLBACK_COMPLETED;
            case ROLLBACK_PAUSED -> UpdateProgress.State.ROLLBACK_PAUSED;
        };
    }
}
