package dev.drydock.scenario.placed;

import dev.drydock.live.orchestration.PlacementEngine.Capacity;
import dev.drydock.live.orchestration.StartCosts;
import dev.drydock.orchestrator.deployment.DeploymentSpec;
import dev.drydock.orchestrator.deployment.PlannedChange;
import dev.drydock.orchestrator.swarm.SwarmSpec;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.sim.container.Behaviour;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.HealthCheck;
import dev.drydock.sim.container.ImageSpec;
import dev.drydock.sim.machine.MachinesSpec;
import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.orchestration.SwarmTerms;
import dev.drydock.sim.orchestration.WorkloadSpec;
import dev.drydock.sim.random.Distribution;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adapts a deployment for comparison with a real engine: one machine of the engine's size, images that are present, and
 * the measured overhead of containers. The model creates containers in no time, so their creation is added to the
 * start. In an update that stops the old container first, the new one is created while the old one leaves the load
 * balancer and exits, so only the excess delays the start.
 */
final class OverheadModel {
    private static final long DISK_BYTES = 1L << 40;

    private final StartCosts costs;
    private final long stopLagNanos;
    private final Capacity capacity;

    /**
     * @param stopLagNanos additional time, compared with the model, until the orchestrator signals a process to stop
     */
    OverheadModel(StartCosts costs, long stopLagNanos, Capacity capacity) {
        this.costs = costs;
        this.stopLagNanos = stopLagNanos;
        this.capacity = capacity;
    }

    DeploymentSpec of(DeploymentSpec spec) {
        MachineSpec machine =
                MachineSpec.of("here", new Resources(capacity.cpuMillis(), capacity.memoryBytes(), DISK_BYTES));
        List<PlannedChange> changes = new ArrayList<>();
        for (PlannedChange planned : spec.changes()) {
            changes.add(new PlannedChange(planned.at(), change(planned.change(), spec)));
        }
        return new DeploymentSpec(
                MachinesSpec.of(List.of(machine)),
                spec.orchestrator(),
                spec.workloads().stream().map(each -> workload(spec, each)).toList(),
                changes,
                spec.measure());
    }

    private Change change(Change change, DeploymentSpec spec) {
        return switch (change) {
            case Change.Update(String name, var to) ->
                new Change.Update(name, containers(name, to, left(spec, terms(spec, name))));
            case Change.Redeploy redeploy -> new Change.Redeploy(workload(spec, redeploy.to()));
            default -> change;
        };
    }

    private static Optional<SwarmTerms> terms(DeploymentSpec spec, String workload) {
        return spec.workloads().stream()
                .filter(each -> each.name().equals(workload))
                .findFirst()
                .flatMap(WorkloadSpec::swarm);
    }

    /**
     * Time that remains of the old container's shutdown when the new one is created, without the time of the stop
     * itself; -1 if the old one keeps running.
     */
    private static long left(DeploymentSpec spec, Optional<SwarmTerms> terms) {
        if (terms.orElse(SwarmTerms.DEFAULT).update().order() == SwarmTerms.Order.START_FIRST) {
            return -1;
        }
        return spec.orchestrator().name().equals("swarm")
                ? SwarmSpec.DEFAULTS.stopDelay().toNanos()
                : 0;
    }

    private WorkloadSpec workload(DeploymentSpec spec, WorkloadSpec workload) {
        WorkloadSpec withOverhead =
                workload.revised(containers(workload.name(), workload.containers(), left(spec, workload.swarm())));
        return workload.swarm()
                .map(terms -> withOverhead.under(anywhere(terms)).publishing(List.of()))
                .orElse(withOverhead);
    }

    private static SwarmTerms anywhere(SwarmTerms terms) {
        return new SwarmTerms(
                List.of(),
                List.of(),
                0,
                List.of(),
                List.of(),
                terms.restart(),
                terms.update(),
                terms.rollback(),
                terms.endpointMode());
    }

    private List<ContainerSpec> containers(String workload, List<ContainerSpec> containers, long leftNanos) {
        return containers.stream()
                .map(each -> container(workload, each, leftNanos))
                .toList();
    }

    /** Names the container after its workload, which identifies it later. */
    private ContainerSpec container(String workload, ContainerSpec container, long leftNanos) {
        Behaviour was = container.behaviour();
        Distribution stop = was.stop().plus(StartCosts.median(costs.stop()) + stopLagNanos);
        long create = StartCosts.median(costs.create());
        long delays = leftNanos < 0 ? create : Math.max(0, create - leftNanos - (long) stop.mean());
        Behaviour withOverhead = new Behaviour(
                Distribution.empirical(costs.start().stream()
                                .mapToLong(Long::longValue)
                                .toArray())
                        .plus(delays),
                was.ready().plus(StartCosts.median(costs.boot())),
                stop,
                was.memoryBytes(),
                was.leakBytesPerSecond(),
                was.cpuMillis(),
                was.exits()
                        .map(exits ->
                                new Behaviour.Exits(exits.after().plus(StartCosts.median(costs.boot())), exits.code())),
                was.sickens());
        return new ContainerSpec(
                workload,
                ImageSpec.present(container.image().name()),
                container.requests(),
                container.limits(),
                container.health().map(OverheadModel::even),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                container.stopGraceNanos() + stopLagNanos,
                container.restart(),
                withOverhead);
    }

    private static HealthCheck even(HealthCheck check) {
        return new HealthCheck(
                check.delayNanos(),
                check.intervalNanos(),
                check.timeoutNanos(),
                check.retries(),
                check.successes(),
                check.startPeriodNanos(),
                check.intervalNanos());
    }
}
