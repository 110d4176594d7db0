package dev.drydock.scenario.placed.rollout;

import dev.drydock.orchestrator.deployment.DeploymentObserver;
import dev.drydock.orchestrator.deployment.DeploymentRun;
import dev.drydock.orchestrator.kube.Kubernetes;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.record.Ending;
import dev.drydock.record.TrialOutcome;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.PodTally.Stage;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.verdict.UpdateVerdict;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Counts the pods of an ordinary trial, up to the moment at which {@link RealChange} would stop counting. */
final class ModelledChange implements DeploymentObserver {
    private final ClusterChange change;
    private final TrialRun trial;
    private final Kubernetes cluster;
    private final PodTally tally;
    private final Set<Long> readyNewPods = new HashSet<>();
    private final Set<String> relapsed = new HashSet<>();
    private int asked;
    private OptionalLong done = OptionalLong.empty();
    private ChangeCourse course;

    /**
     * The facts of a trial.
     *
     * @param course done or stuck, as far as the controllers can tell
     * @param relapsed workloads with a new pod that was ready, and then was not
     */
    record ObservedTrial(TrialOutcome outcome, ChangeCourse course, Set<String> relapsed) {
        /** Returns the course with what the verdict has against it. Only a change that was seen to finish is done. */
        ChangeCourse under(UpdateVerdict verdict) {
            if (crashing(verdict).isPresent()) {
                return course.ending(Outcome.CRASHING, "");
            }
            if (verdict.late().isPresent()
                    || verdict.failure()
                            .filter(each -> each.state().isFailedUpdate())
                            .isPresent()) {
                return course.ending(Outcome.STUCK, course.reason());
            }
            return verdict.open().isPresent() ? course.ending(Outcome.UNDECIDED, course.reason()) : course;
        }

        /** Returns the workload whose new pods fail the change after they were ready. */
        Optional<String> crashing(UpdateVerdict verdict) {
            return verdict.failure().filter(Ending::fails).map(Ending::subject).filter(relapsed::contains);
        }
    }

    ModelledChange(ClusterChange change, TrialRun trial) {
        this.change = change;
        this.trial = trial;
        tally = new PodTally(change.workloads());
        DeploymentRun deployment = DeploymentRun.in(trial);
        cluster = (Kubernetes) deployment.orchestrator();
        cluster.observe(this::count);
        deployment.observe(this);
        deployment.world().simulation().afterEachEvent((target, kind) -> look());
    }

    ObservedTrial run(long seed, int number) {
        TrialOutcome outcome = trial.run(seed, number, () -> false);
        if (asked == 0) {
            tally.begin(trial.now());
            done = OptionalLong.of(trial.now());
        }
        end("");
        return new ObservedTrial(outcome, course, relapsed);
    }

    @Override
    public void asked() {
        if (asked++ == 0) {
            tally.begin(trial.now());
        }
    }

    private void look() {
        if (course == null && asked > 0 && asked == change.changes().size()) {
            done = done.isEmpty() && isDone() ? OptionalLong.of(trial.now()) : done;
            if (done.isPresent() && tally.notBack().isEmpty()) {
                end("");
            }
        }
    }

    private boolean isDone() {
        return tally.isDrained()
                && change.changed()
                        .allMatch(each ->
                                !cluster.rollout(each).isUnderWay() && cluster.available(each) == cluster.wanted(each));
    }

    private void end(String otherwise) {
        if (course == null) {
            course = tally.course(
                    done.isPresent() ? Outcome.DONE : Outcome.STUCK,
                    done,
                    obstacle().map(Obstacle::reason).orElse(otherwise));
        }
    }

    private Optional<Obstacle> obstacle() {
        Stream<String> waiting = done.isPresent() ? tally.notBack().stream() : change.changed();
        return change.drained()
                .flatMap(machine -> cluster.obstacle(machine))
                .or(() ->
                        waiting.flatMap(each -> cluster.obstacle(each).stream()).findFirst());
    }

    private void count(Pod pod) {
        Stage stage = Stage.of(pod.isRemoved(), pod.isEnding(), pod.isReady());
        boolean mustLeave = change.drained().equals(Optional.of(pod.machine()))
                && change.version(pod.workload(), false).kind() != WorkloadSpec.Kind.GLOBAL;
        tally.pod(trial.now(), pod.workload(), Long.toString(pod.uid()), stage, mustLeave);
        if (stage == Stage.READY && pod.revision() > 1) {
            readyNewPods.add(pod.uid());
        } else if (stage == Stage.UNREADY && readyNewPods.contains(pod.uid())) {
            relapsed.add(pod.workload());
        }
    }

    @Override
    public void resized(String workload, int revision, int replicas) {
        tally.resized(workload, revision > 1, replicas);
    }

    @Override
    public void rollout(String workload, RolloutStatus status) {
        if (status == RolloutStatus.DEADLINE_EXCEEDED
                && asked > 0
                && change.changed().anyMatch(workload::equals)) {
            end("it exceeded its progress deadline");
        }
    }
}
