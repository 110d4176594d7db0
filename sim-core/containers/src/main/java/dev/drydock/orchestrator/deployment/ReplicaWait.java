package dev.drydock.orchestrator.deployment;

import dev.drydock.protocol.text.TimeText;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.orchestration.WorkloadSpec;
import java.util.List;

/** Decides how long a trial waits for the replicas of its workloads to serve. */
final class ReplicaWait {
    /** The wait ends if no further replica comes to serve for this long: Kubernetes' default deadline for progress. */
    private static final long PATIENCE_NANOS = 600_000_000_000L;

    /** Containers that plan a slow start get twice that time. From an hour on, the scenario means that they never serve. */
    private static final long NEVER_NANOS = 3_600_000_000_000L;

    private final long patienceNanos;
    private final Simulation prelude;
    private final List<ReplicaMeter> meters;
    /** The sum over the workloads of the most replicas that have served at once. */
    private long reached;

    private long reachedAt;

    ReplicaWait(Simulation prelude, List<ReplicaMeter> meters, List<WorkloadSpec> workloads) {
        patienceNanos = workloads.stream()
                .flatMap(each -> each.containers().stream())
                .map(ContainerSpec::behaviour)
                .mapToLong(each -> (long) (each.start().mean() + each.ready().mean()))
                .filter(nanos -> nanos < NEVER_NANOS)
                .map(nanos -> 2 * nanos)
                .reduce(PATIENCE_NANOS, Math::max);
        this.prelude = prelude;
        this.meters = meters;
    }

    /** Returns true while replicas are missing and may still come. */
    boolean goesOn() {
        long now = meters.stream().mapToLong(ReplicaMeter::most).sum();
        if (now > reached) {
            reached = now;
            reachedAt = prelude.now();
        }
        return meters.stream().anyMatch(ReplicaMeter::isStarting) && prelude.now() - reachedAt < patienceNanos;
    }

    /** Names the workloads that were not serving when the wait ended. */
    List<String> inVain() {
        return meters.stream()
                .filter(ReplicaMeter::isStarting)
                .map(meter -> meter.shortage() + " after " + TimeText.seconds(prelude.now()))
                .toList();
    }
}
