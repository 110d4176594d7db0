package dev.drydock.scenario;

import dev.drydock.orchestrator.kube.Derivation;
import dev.drydock.protocol.About;
import dev.drydock.protocol.About.Unit;
import dev.drydock.protocol.Range;
import dev.drydock.sim.container.ContainerSpec;
import dev.drydock.sim.container.ContainerSpecBuilder;
import dev.drydock.sim.container.HealthCheck;
import java.util.Optional;

/** Probes of a workload in a scenario. Empty settings keep the value of the manifest, or Kubernetes' default. */
public record ProbeValues(
        @About(
                value = "Kubernetes: holds back the other probes until it passes; none removes it.",
                example = "{ period: 2s, failureThreshold: 30 }")
        Optional<Probe> startup,

        @About(
                value = "Kubernetes: a pod that fails it gets no requests; none removes it.",
                example = "{ period: 5s, timeout: 1s, successThreshold: 1 }")
        Optional<Probe> readiness,

        @About(
                value = "Kubernetes: a container that fails it is restarted; none removes it.",
                example = "{ initialDelay: 10s, failureThreshold: 6, queued: false }")
        Optional<Probe> liveness,

        @About(
                value =
                        "Whether probes and Docker's health check wait in the server's queue; false if they have a port"
                                + " or a thread of their own. Default: true, unless they only open a connection or look at a file.",
                example = "false")
        Optional<Boolean> queued) {

    /**
     * One probe.
     *
     * @param settings empty for no probe
     */
    public record Probe(Optional<Settings> settings) {}

    /** Settings of a probe, named as in Kubernetes. */
    public record Settings(
            @About(
                    value = "Time from the start of the process until the first probe.",
                    example = "10s",
                    unit = Unit.NANOS)
            @Range(min = 0)
            Optional<Long> initialDelay,

            @About(value = "Time between probes. Default: 10s.", example = "5s", unit = Unit.NANOS) @Range(above = 0)
            Optional<Long> period,

            @About(value = "How long a probe waits for its answer. Default: 1s.", example = "3s", unit = Unit.NANOS)
            @Range(above = 0)
            Optional<Long> timeout,

            @About(value = "Failures in a row after which it has failed. Default: 3.", example = "6") @Range(min = 1)
            Optional<Integer> failureThreshold,

            @About(value = "For readiness: successes in a row after which it has passed. Default: 1.", example = "1")
            @Range(min = 1)
            Optional<Integer> successThreshold,

            @About(value = "Whether this probe waits in the server's queue.", example = "false")
            Optional<Boolean> queued,

            @About(
                    value =
                            "Whether it fails while something in ready.needs is missing. Default: true for readiness, and"
                                    + " for probes that make the same request.",
                    example = "true")
            Optional<Boolean> deep) {

        private HealthCheck on(HealthCheck was) {
            long interval = period.orElse(was.intervalNanos());
            return new HealthCheck(
                    initialDelay.orElse(was.delayNanos()),
                    interval,
                    timeout.orElse(was.timeoutNanos()),
                    failureThreshold.orElse(was.retries()),
                    successThreshold.orElse(was.successes()),
                    0,
                    interval,
                    queued.orElse(was.queued()),
                    deep.orElse(was.deep()));
        }
    }

    /** @throws IllegalArgumentException with a sentence for the user */
    public ProbeValues {
        requireOneSuccess("startup", startup);
        requireOneSuccess("liveness", liveness);
    }

    private static void requireOneSuccess(String name, Optional<Probe> probe) {
        int successes = probe.flatMap(Probe::settings)
                .flatMap(Settings::successThreshold)
                .orElse(1);
        if (successes != 1) {
            throw new IllegalArgumentException(
                    name + ".successThreshold must be 1, as in Kubernetes, not " + successes + ": remove it");
        }
    }

    /** Returns a container with these settings in place of its own. */
    ContainerSpec on(ContainerSpec before) {
        return ContainerSpecBuilder.builder(before)
                .health(before.health().map(this::inQueue))
                .startup(on(startup, before.startup(), before.startup(), false))
                .readiness(on(readiness, before.readiness(), Derivation.readiness(before), true))
                .liveness(on(liveness, before.liveness(), Derivation.liveness(before), false))
                .build();
    }

    /**
     * @param own the probe of the container
     * @param inEffect the same, or else the one that is derived from its health check
     * @param deep for a new probe
     */
    private Optional<HealthCheck> on(
            Optional<Probe> given, Optional<HealthCheck> own, Optional<HealthCheck> inEffect, boolean deep) {
        if (given.isEmpty()) {
            return own.map(this::inQueue);
        }
        HealthCheck was = inQueue(inEffect.orElse(HealthCheck.KUBERNETES.answered(true, deep)));
        return given.get().settings().map(settings -> settings.on(was));
    }

    private HealthCheck inQueue(HealthCheck check) {
        return check.answered(queued.orElse(check.queued()), check.deep());
    }
}
