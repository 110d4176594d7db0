package dev.drydock.orchestrator.compose;

import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.Docker;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.machine.Machines;
import dev.drydock.sim.machine.RegistrySpec;
import dev.drydock.sim.orchestration.Course;
import dev.drydock.sim.orchestration.Dependency;
import dev.drydock.sim.orchestration.Dependency.Condition;
import dev.drydock.sim.orchestration.Orchestrator;
import dev.drydock.sim.orchestration.RolloutStatus;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.orchestration.World;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** A machine with Docker, and a record of what Compose reports. */
abstract class OneMachine implements Course {
    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000_000_000L;

    final Simulation simulation = new Simulation(1);
    final Machines machines = new Machines(List.of(MachineSpec.of("m1", Resources.of(4000, 8L << 30))));
    final Docker docker = new Docker(simulation, machines, RegistrySpec.UNLIMITED);
    final List<String> reports = new ArrayList<>();

    @Override
    public void remark(String workload, String text) {
        reports.add(workload + ": " + text);
    }

    @Override
    public void rollout(String workload, RolloutStatus status) {
        reports.add(workload + " " + status);
    }

    final Orchestrator compose(WorkloadSpec... workloads) {
        Orchestrator compose =
                new Compose(new World(simulation, machines, docker, this), List.of(workloads), ComposeOptions.DEFAULT);
        compose.start();
        return compose;
    }

    static Behaviour exiting(int code) {
        Behaviour usual = Behaviour.USUAL;
        return new Behaviour(
                usual.start(),
                usual.ready(),
                usual.stop(),
                0,
                0,
                0,
                Optional.of(new Behaviour.Exits(Distribution.constant(SECOND), code)),
                Optional.empty());
    }

    /** A container with a health check every second. */
    static ContainerSpec checked(String name, Behaviour behaviour) {
        return ContainerSpec.of(name).behaving(behaviour).checked(new HealthCheck(0, SECOND, SECOND, 2, 1, 0, SECOND));
    }

    static WorkloadSpec service(ContainerSpec container, int replicas, Dependency... on) {
        return new WorkloadSpec(
                container.name(),
                WorkloadSpec.Kind.REPLICATED,
                replicas,
                List.of(container),
                List.of(),
                new TreeMap<>(),
                Arrays.asList(on),
                Optional.empty(),
                Optional.empty());
    }

    static Dependency on(String name, Condition condition) {
        return new Dependency(name, condition, true);
    }

    final List<Long> runningSinceMillis() {
        return docker.containers(0).stream()
                .map(container -> container.runningSince() < 0 ? -1 : container.runningSince() / MILLI)
                .toList();
    }
}
