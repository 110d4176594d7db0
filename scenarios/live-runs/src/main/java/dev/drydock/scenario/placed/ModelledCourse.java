package dev.drydock.scenario.placed;

import dev.drydock.live.orchestration.ContainerEvent;
import dev.drydock.live.orchestration.ContainerEvent.What;
import dev.drydock.live.orchestration.ContainerTimeline;
import dev.drydock.live.orchestration.UpdateProgress;
import dev.drydock.orchestrator.deployment.DeploymentObserver;
import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.PlannedChange;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.measure.MeasureSpec;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One simulated trial of a deployment, recorded in the same form as events of a real engine. */
final class ModelledCourse implements DeploymentObserver {
    private final TrialRun trial;
    private final long stopLagNanos;
    private final List<ContainerEvent> moments = new ArrayList<>();
    private final List<UpdateProgress> progress = new ArrayList<>();
    private final List<Long> zeros = new ArrayList<>(List.of(0L));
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

    private ModelledCourse(TrialRun trial, long stopLagNanos) {
        this.trial = trial;
        this.stopLagNanos = stopLagNanos;
    }

    /**
     * Returns one timeline for the start and one for each change, up to the next; times are relative to its beginning.
     *
     * @param spec with changes in the order of their times
     * @param stopLagNanos the part of each stop that passes before the process is signalled
     */
    static List<ContainerTimeline> of(DeploymentSpec spec, long stopLagNanos, long seed) {
        // As on the real engine, the start is cold, and the changes come at the same times in every trial.
        RandomStream random = new RandomStream(1);
        List<PlannedChange> changes = spec.changes().stream()
                .map(each -> new PlannedChange(Distribution.constant(each.at().sample(random)), each.change()))
                .toList();
        MeasureSpec cold = MeasureSpec.lasting(spec.measure().durationNanos());
        DeploymentSpec fixed =
                new DeploymentSpec(spec.machines(), spec.orchestrator(), spec.workloads(), changes, cold);
        TrialRun trial = Trials.of(new TrialSpec(Optional.empty(), Optional.empty(), Optional.of(fixed)), seed, null);
        ModelledCourse course = new ModelledCourse(trial, stopLagNanos);
        DeploymentRun.in(trial).observe(course);
        trial.run(seed, 1, () -> false);
        return course.timelines();
    }

    private List<ContainerTimeline> timelines() {
        ContainerTimeline all = new ContainerTimeline(moments, progress);
        List<ContainerTimeline> parts = new ArrayList<>();
        for (int i = 0; i < zeros.size(); i++) {
            long end = i + 1 < zeros.size() ? zeros.get(i + 1) : Long.MAX_VALUE;
            parts.add(all.until(end - 1).since(zeros.get(i)));
        }
        return parts;
    }

    @Override
    public void asked() {
        zeros.add(trial.now());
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
                trial.now() + (what == What.STOPPING ? stopLagNanos : 0),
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
        progress.add(new UpdateProgress(trial.now(), workload, state(status), ""));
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
