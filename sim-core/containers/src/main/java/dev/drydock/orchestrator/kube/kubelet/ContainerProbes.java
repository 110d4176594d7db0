package dev.drydock.orchestrator.kube.kubelet;

import dev.drydock.sim.container.ContainerSpec;
import java.util.Optional;

/**
 * The probes of one container (kubernetes/kubernetes, pkg/kubelet/prober): the startup probe first, then readiness and
 * liveness. Without a readiness probe a container is ready as soon as it runs.
 */
final class ContainerProbes {
    static final ContainerProbes NONE = new ContainerProbes();

    private Optional<ContainerProbe> startup = Optional.empty();
    private Optional<ContainerProbe> readiness = Optional.empty();
    private Optional<ContainerProbe> liveness = Optional.empty();

    private ContainerProbes() {}

    static ContainerProbes of(ContainerSpec spec, ContainerRun run) {
        if (spec.startup().isEmpty()
                && spec.readiness().isEmpty()
                && spec.liveness().isEmpty()) {
            return NONE;
        }
        ContainerProbes probes = new ContainerProbes();
        probes.startup =
                spec.startup().map(check -> new ContainerProbe(ContainerProbe.Kind.STARTUP, check, run, probes));
        probes.readiness =
                spec.readiness().map(check -> new ContainerProbe(ContainerProbe.Kind.READINESS, check, run, probes));
        probes.liveness =
                spec.liveness().map(check -> new ContainerProbe(ContainerProbe.Kind.LIVENESS, check, run, probes));
        return probes;
    }

    boolean isReady() {
        return isStarted() && readiness.map(ContainerProbe::isGood).orElse(true);
    }

    boolean isStarted() {
        return startup.map(ContainerProbe::isGood).orElse(true);
    }

    /** Handles the start of a new process. */
    void running() {
        startup.ifPresent(ContainerProbe::begin);
        readiness.ifPresent(ContainerProbe::begin);
        liveness.ifPresent(ContainerProbe::begin);
    }

    /** Called when the kubelet determines the status: a container that is not ready is probed at once. */
    void seen() {
        readiness.ifPresent(ContainerProbe::askUnready);
    }
}
