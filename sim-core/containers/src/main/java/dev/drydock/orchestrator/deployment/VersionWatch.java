package dev.drydock.orchestrator.deployment;

import dev.drydock.record.course.CrashSeries;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Follows which version of a workload is deployed, and how its containers fail. It receives the events of those containers only. */
final class VersionWatch implements ContainerObserver {
    private final World world;
    private final Orchestrator orchestrator;
    private final WorkloadSpec first;

    /** Ids of containers that got the stop signal, and of those that run but stopped answering. Never iterated. */
    private final Set<Long> stopped = new HashSet<>();

    private final Set<Long> hung = new HashSet<>();

    private WorkloadSpec current;
    private WorkloadSpec previous;
    private boolean updated;
    private boolean crashedBefore;
    private CrashSeries crashes = new CrashSeries();
    private CrashSeries undone = new CrashSeries();

    /** Containers with a higher id are of the current version. */
    private long oldUpTo = -1;

    private long highestId = -1;
    private long lastEvent;

    /** The failures that a scenario gives to a container. */
    private record Fate(Optional<Behaviour.Exits> exits, Optional<Behaviour.Sickens> hangs, long leak) {
        static Fate of(ContainerSpec container) {
            Behaviour behaviour = container.behaviour();
            return new Fate(
                    behaviour.exits(),
                    behaviour.sickens().filter(sickens -> sickens.lasting().isEmpty()),
                    behaviour.leakBytesPerSecond());
        }

        boolean isAny() {
            return exits.isPresent() || hangs.isPresent() || leak > 0;
        }
    }

    VersionWatch(World world, Orchestrator orchestrator, WorkloadSpec workload) {
        this.world = world;
        this.orchestrator = orchestrator;
        this.first = workload;
        this.current = workload;
        this.previous = workload;
    }

    /** Notes a change of the workload that an operator asks for. */
    void asked(Change change) {
        lastEvent = world.simulation().now();
        if (change instanceof Change.Update update) {
            deploy(current.revised(update.containers()), true);
        } else if (change instanceof Change.Redeploy redeploy) {
            deploy(redeploy.to(), true);
        } else if (change instanceof Change.Rollback) {
            deploy(previous, false);
        }
    }

    private void deploy(WorkloadSpec next, boolean isUpdate) {
        crashedBefore |= !updated && crashes.count() > 0;
        undone = crashes;
        crashes = new CrashSeries();
        oldUpTo = highestId;
        previous = current;
        current = next;
        updated = isUpdate;
    }

    /** Notes a rollback that the orchestrator has begun by itself. */
    void followRollback() {
        RolloutStatus status = orchestrator.rollout(first.name());
        if (updated
                && (status == RolloutStatus.ROLLBACK_STARTED
                        || status == RolloutStatus.ROLLBACK_COMPLETED
                        || status == RolloutStatus.ROLLBACK_PAUSED)) {
            deploy(previous, false);
        }
    }

    @Override
    public void began(Container container) {
        followRollback();
        highestId = Math.max(highestId, container.id());
        lastEvent = world.simulation().now();
    }

    @Override
    public void answers(Container container, boolean now) {
        lastEvent = world.simulation().now();
        if (now) {
            hung.remove(container.id());
        } else if (container.state() == Container.State.RUNNING) {
            hung.add(container.id());
        }
    }

    @Override
    public void ends(Container container) {
        stopped.add(container.id());
    }

    @Override
    public void ended(Container container) {
        lastEvent = world.simulation().now();
        hung.remove(container.id());
        boolean byItself = !stopped.remove(container.id())
                && container.state() == Container.State.EXITED
                && world.machines().isUp(container.machine());
        if (byItself && container.id() > oldUpTo && !isMeantToEnd(container)) {
            crashes.add(
                    lastEvent,
                    container.oomKilled()
                            ? "a container was killed for its memory"
                            : "a container ended with code " + container.exitCode());
        }
    }

    /** True for a job or an init container that has succeeded. */
    private boolean isMeantToEnd(Container container) {
        return container.exitCode() == 0
                && (isJob()
                        || current.containers().stream()
                                .noneMatch(each ->
                                        each.name().equals(container.spec().name())));
    }

    /** True if the workload ends successfully by itself, and always has. */
    boolean isJob() {
        return first.containers()
                .getFirst()
                .behaviour()
                .exits()
                .filter(exits -> exits.code() == 0)
                .isPresent();
    }

    /** Notes that a container is stopped because of failed checks. */
    void killed() {
        crashes.add(world.simulation().now(), "a container was killed because its checks failed");
    }

    WorkloadSpec current() {
        return current;
    }

    /** Returns the crashes of the current version. */
    CrashSeries crashes() {
        return crashes;
    }

    /** Returns the crashes of the version before it. */
    CrashSeries undone() {
        return undone;
    }

    /** True if the container runs, has answered, and no longer does. */
    boolean hangs(Container container) {
        return hung.contains(container.id());
    }

    /** True if the scenario lets every container of the current version exit, hang for good or leak. */
    boolean isDoomed() {
        return !isJob() && !fates(current).isEmpty();
    }

    /** True if failures came with an update: the version before it did not crash, and was not set to fail alike. */
    boolean isUpdateToBlame() {
        return updated
                && !crashedBefore
                && (fates(first).isEmpty() || !fates(first).equals(fates(current)));
    }

    private static List<Fate> fates(WorkloadSpec version) {
        return version.containers().stream().map(Fate::of).filter(Fate::isAny).toList();
    }

    /** Returns when a change was last asked for, or a container last started, ended or began to answer. */
    long lastEvent() {
        return lastEvent;
    }
}
