package dev.drydock.orchestrator.deployment;

import dev.drydock.orchestrator.placement.MisfitReason;
import dev.drydock.protocol.placement.MachineSpec;
import dev.drydock.protocol.placement.Resources;
import dev.drydock.record.Cause;
import dev.drydock.record.cause.CommonKind;
import dev.drydock.record.cause.ReplicaKind;
import dev.drydock.record.cause.Term;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.orchestration.Orchestrator;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** Finds out whether requests find no replica of a workload because none can be scheduled, and why. */
final class Unscheduled {
    /** The least time between two questions to the orchestrator. */
    private static final long LOOK_NANOS = 100_000_000L;

    private final Simulation simulation;
    private final DeploymentSpec deployment;
    private final Orchestrator orchestrator;
    private final String workload;

    private long nextLook;
    private boolean holds;
    /** Made once; null until then. */
    private Cause cause;

    Unscheduled(Simulation simulation, DeploymentSpec deployment, Orchestrator orchestrator, String workload) {
        this.simulation = simulation;
        this.deployment = deployment;
        this.orchestrator = orchestrator;
        this.workload = workload;
    }

    /** Returns the cause; null unless the scheduler has refused all replicas. */
    Cause now() {
        if (simulation.now() >= nextLook) {
            nextLook = simulation.now() + LOOK_NANOS;
            Optional<Resources> requests = orchestrator.unscheduled(workload);
            holds = requests.isPresent();
            if (holds && cause == null) {
                cause = Cause.of(ReplicaKind.UNSCHEDULED
                        .of(isOfPods() ? "pod" : "container", workload)
                        .with(why(requests.get())));
            }
        }
        return holds ? cause : null;
    }

    private Term why(Resources requests) {
        Resources largest = deployment.machines().machines().stream()
                .map(MachineSpec::capacity)
                .reduce(Resources.NONE, Resources::max);
        if (requests.cpuMillis() > largest.cpuMillis()) {
            return tooLarge(
                    "cpu",
                    ReplicaKind.CORES.of(requests.cpuMillis() / 1e3),
                    isLimit(requests, Resources::cpuMillis),
                    largest.cpuMillis() / 1e3);
        } else if (requests.memoryBytes() > largest.memoryBytes()) {
            return tooLarge(
                    "memory",
                    MisfitReason.bytes(requests.memoryBytes()),
                    isLimit(requests, Resources::memoryBytes),
                    MisfitReason.bytes(largest.memoryBytes()));
        }
        return orchestrator
                .obstacle(workload)
                .map(found -> CommonKind.COLON.of(Term.quote(found.reason())))
                .orElse(Term.NOTHING);
    }

    /** Returns true if Kubernetes may have taken the request from a limit. */
    private boolean isLimit(Resources requests, ToLongFunction<Resources> amount) {
        return isOfPods()
                && deployment
                        .definitions(workload)
                        .flatMap(each -> deployment.revisions(each).stream())
                        .anyMatch(containers ->
                                amount.applyAsLong(containers.getFirst().limits()) == amount.applyAsLong(requests));
    }

    private static Term tooLarge(String key, Object request, boolean isLimit, Object largest) {
        return ReplicaKind.TOO_LARGE.of(request, isLimit ? ReplicaKind.AS_LIMIT.of(key) : Term.NOTHING, largest, key);
    }

    private boolean isOfPods() {
        return orchestrator.proxySyncNanos().isPresent();
    }
}
