package dev.drydock.scenario.placed.rollout;

import dev.drydock.manifest.rollout.Growth.Shortfall;
import dev.drydock.orchestrator.kube.Kubernetes;
import dev.drydock.orchestrator.kube.api.Pod;
import dev.drydock.scenario.placed.rollout.ChangeCourse.Outcome;
import dev.drydock.scenario.placed.rollout.PodTally.Stage;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Cgroups;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Obstacle;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.orchestration.Worlds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One simulated trial of a change. */
final class ModelledChange implements Course {
    private static final long LOOK_NANOS = Duration.ofMillis(100).toNanos();

    /** More than the longest wait of a controller between two attempts. */
    private static final long RETRY_NANOS = Duration.ofMinutes(20).toNanos();

    private final ClusterChange change;
    private final Simulation simulation;
    private final Kubernetes cluster;
    private final PodTally tally;
    private final long patienceNanos;
    private final Set<String> everywhere;
    private final Set<String> late = new HashSet<>();
    private List<String> wholeBefore = List.of();
    private boolean crashes;

    ModelledChange(ClusterChange change, long seed) {
        this.change = change;
        simulation = new Simulation(seed);
        tally = new PodTally(change.workloads());
        patienceNanos = RETRY_NANOS + change.longestTurnNanos();
        everywhere = change.workloads().stream()
                .filter(each -> each.kind() == WorkloadSpec.Kind.GLOBAL)
                .map(WorkloadSpec::name)
                .collect(Collectors.toSet());
        World world = Worlds.of(simulation, change.machines(), Cgroups.KUBERNETES, this);
        cluster = (Kubernetes) change.orchestrator().create(world, change.workloads());
        cluster.observe(this::count);
    }

    /** Deploys, makes the change, and follows it for at most this time. */
    ChangeCourse run(long limitNanos) {
        cluster.startAtOnce();
        runUntil(() -> change.workloads().stream().allMatch(each -> isWhole(each.name())), Long.MAX_VALUE);
        simulation.runFor(ClusterChange.START.toNanos());
        tally.begin(simulation.now());
        late.clear();
        wholeBefore = change.workloads().stream()
                .map(WorkloadSpec::name)
                .filter(this::isWhole)
                .toList();
        if (change.refusal().isPresent()) {
            return tally.course(
                    Outcome.REFUSED, OptionalLong.empty(), change.refusal().get());
        }
        change.changes().forEach(cluster::change);
        boolean inTime = runUntil(() -> crashes || isLate() || isDone(), limitNanos);
        if (crashes) {
            return tally.course(Outcome.CRASHING, OptionalLong.empty(), "");
        }
        if (isLate() || !isDone()) {
            return tally.course(inTime ? Outcome.STUCK : Outcome.UNDECIDED, OptionalLong.empty(), obstacle());
        }
        long done = simulation.now();
        runUntil(() -> tally.notBack().isEmpty(), Long.MAX_VALUE);
        return tally.course(
                Outcome.DONE,
                OptionalLong.of(done),
                obstacle(tally.notBack().stream()).orElse(""));
    }

    /** Runs on after the change, and returns a workload that has lost pods for good, as by preemption. */
    Optional<Shortfall> displaced() {
        runUntil(() -> wholeBefore.stream().allMatch(this::isWhole), Long.MAX_VALUE);
        return wholeBefore.stream()
                .filter(each -> !isWhole(each))
                .findFirst()
                .map(each -> new Shortfall(
                        each,
                        cluster.available(each),
                        cluster.wanted(each),
                        obstacle(Stream.of(each)).orElse("")));
    }

    /** Runs until the condition holds or progress has ended; returns false if the time is up before. */
    private boolean runUntil(BooleanSupplier condition, long limitNanos) {
        long from = simulation.now();
        while (!condition.getAsBoolean() && simulation.now() - tally.lastProgress() < patienceNanos) {
            if (simulation.now() - from >= limitNanos) {
                return false;
            }
            simulation.runUntil(Math.max(
                    simulation.now() + LOOK_NANOS, simulation.nextTime().orElse(0)));
        }
        return true;
    }

    private boolean isWhole(String workload) {
        return cluster.available(workload) == cluster.wanted(workload);
    }

    private boolean isLate() {
        return change.changed().anyMatch(late::contains);
    }

    private boolean isDone() {
        return tally.isDrained()
                && change.changed().allMatch(each -> !cluster.rollout(each).isUnderWay() && isWhole(each));
    }

    private String obstacle() {
        return change.drained()
                .flatMap(machine -> cluster.obstacle(machine))
                .map(Obstacle::reason)
                .or(() -> obstacle(change.changed()))
                .orElse(isLate() ? "it exceeded its progress deadline" : "");
    }

    private Optional<String> obstacle(Stream<String> workloads) {
        return workloads
                .flatMap(each -> cluster.obstacle(each).stream())
                .map(Obstacle::reason)
                .findFirst();
    }

    private void count(Pod pod) {
        Stage stage = Stage.of(pod.isRemoved(), pod.isEnding(), pod.isReady());
        boolean mustLeave = change.drained().equals(Optional.of(pod.machine())) && !everywhere.contains(pod.workload());
        tally.pod(simulation.now(), pod.workload(), Long.toString(pod.uid()), stage, mustLeave);
        crashes |= stage == Stage.READY && pod.revision() > 1 && change.breaks(pod.workload());
    }

    @Override
    public void resized(String workload, int revision, int replicas) {
        tally.resized(workload, revision > 1, replicas);
    }

    @Override
    public void rollout(String workload, RolloutStatus status) {
        if (status == RolloutStatus.DEADLINE_EXCEEDED) {
            late.add(workload);
        }
    }
}
