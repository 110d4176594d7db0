package dev.drydock.orchestrator.deployment;

import dev.drydock.record.Ending;
import dev.drydock.sim.container.Container;
import dev.drydock.sim.container.ContainerObserver;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.machine.MachineObserver;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Watches the containers and machines of a deployment, to tell at the end of the load how its workloads are left. */
final class DeploymentEndings implements ContainerObserver, MachineObserver {
    private final World world;
    private final Docker engine;
    private final Orchestrator orchestrator;
    private final SortedMap<String, VersionWatch> versions = new TreeMap<>();
    private final boolean[] drained;

    /** Machines that a fault has crashed or cut off at some time. */
    private final boolean[] hit;

    private long lastMachineEvent;

    DeploymentEndings(World world, Docker engine, Orchestrator orchestrator, List<WorkloadSpec> workloads) {
        this.world = world;
        this.engine = engine;
        this.orchestrator = orchestrator;
        this.drained = new boolean[world.machines().size()];
        this.hit = new boolean[drained.length];
        workloads.forEach(each -> versions.put(each.name(), new VersionWatch(world, orchestrator, each)));
    }

    /** Notes a change before the orchestrator gets it. */
    void asked(Change change) {
        switch (change) {
            case Change.OfWorkload of -> versions.get(of.workload()).asked(change);
            case Change.OfMachine of -> {
                drained[of.machine()] = change instanceof Change.Drain;
                lastMachineEvent = world.simulation().now();
            }
        }
    }

    /** Notes that a container of a workload is stopped because of failed checks. */
    void killed(String workload) {
        versions.get(workload).killed();
    }

    @Override
    public void began(Container container) {
        versions.get(container.workload()).began(container);
    }

    @Override
    public void answers(Container container, boolean now) {
        versions.get(container.workload()).answers(container, now);
    }

    @Override
    public void ends(Container container) {
        versions.get(container.workload()).ends(container);
    }

    @Override
    public void ended(Container container) {
        versions.get(container.workload()).ended(container);
    }

    @Override
    public void crashed(int machine) {
        // A drained machine is switched off for its upgrade.
        hit[machine] |= !drained[machine];
    }

    @Override
    public void restored(int machine) {
        lastMachineEvent = world.simulation().now();
    }

    @Override
    public void cut(int machine, boolean off) {
        hit[machine] = true;
        lastMachineEvent = world.simulation().now();
    }

    /** True if the scenario accounts for the loss of what was on a machine: it is away, or a fault has hit it. */
    boolean explainsLoss(int machine) {
        return hit[machine] || isAway(machine);
    }

    /** True if a machine is off, cut off or drained, or the orchestrator has not yet noticed its return. */
    private boolean isAway(int machine) {
        return drained[machine] || isDown(machine);
    }

    private boolean isDown(int machine) {
        return !world.machines().isReachable(machine) || !orchestrator.isReady(machine);
    }

    /**
     * Returns how the workloads are left now.
     *
     * @param groupIsDown true if the scenario's group has no majority; the managers may be that group
     */
    List<Ending> now(List<ReplicaCounts> replicas, ChangeProgress changes, boolean groupIsDown) {
        boolean keptAway = groupIsDown || IntStream.range(0, drained.length).anyMatch(this::isAway);
        boolean onlyDrained =
                keptAway && !groupIsDown && IntStream.range(0, drained.length).noneMatch(this::isDown);
        Map<String, List<Container>> containers = new TreeMap<>();
        for (int machine = 0; machine < drained.length; machine++) {
            engine.containers(machine)
                    .forEach(each -> containers
                            .computeIfAbsent(each.workload(), name -> new ArrayList<>())
                            .add(each));
        }
        long now = world.simulation().now();
        List<Ending> all = new ArrayList<>();
        for (ReplicaCounts counts : replicas) {
            VersionWatch version = versions.get(counts.workload());
            version.followRollback();
            WorkloadEnding left = new WorkloadEnding(
                    version,
                    counts,
                    containers.getOrDefault(counts.workload(), List.of()),
                    orchestrator.obstacle(counts.workload()),
                    now,
                    now - Math.max(version.lastEvent(), lastMachineEvent),
                    keptAway,
                    onlyDrained);
            List<Ending> found = new ArrayList<>();
            left.crashLoop().ifPresent(found::add);
            found.addAll(changes.endings(counts.workload(), left));
            if (found.isEmpty() && counts.wasComplete()) {
                left.replicas().ifPresent(found::add);
            }
            all.addAll(found);
        }
        return all;
    }
}
