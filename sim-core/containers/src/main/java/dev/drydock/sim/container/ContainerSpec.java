package dev.drydock.sim.container;

import dev.drydock.protocol.placement.Resources;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Specification of one container.
 *
 * @param requests resources reserved for it
 * @param limits most it may use; a limit of 0 is none
 * @param health Docker's health check; empty without one
 * @param startup Kubernetes' startup probe; until it succeeds the others wait
 * @param readiness Kubernetes' readiness probe; without one a container is ready as soon as it runs
 * @param liveness Kubernetes' liveness probe; an unhealthy container is restarted
 * @param stopGraceNanos from the stop signal until it is killed
 * @param restart restarts by the engine itself; orchestrators other than Compose have rules of their own
 */
@RecordBuilder
@RecordBuilder.Options(enableWither = false)
public record ContainerSpec(
        String name,
        ImageSpec image,
        Resources requests,
        Resources limits,
        Optional<HealthCheck> health,
        Optional<HealthCheck> startup,
        Optional<HealthCheck> readiness,
        Optional<HealthCheck> liveness,
        long stopGraceNanos,
        RestartPolicy restart,
        Behaviour behaviour) {
    /** Docker's default, 10 s. Kubernetes' is 30 s. */
    public static final long DOCKER_GRACE_NANOS = 10_000_000_000L;

    /** A container without requests, limits and checks, whose image is on every machine. */
    public static ContainerSpec of(String name) {
        return new ContainerSpec(
                name,
                ImageSpec.present(name),
                Resources.NONE,
                Resources.NONE,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                DOCKER_GRACE_NANOS,
                RestartPolicy.NO,
                Behaviour.USUAL);
    }

    /** Returns its health check and its probes. */
    public List<HealthCheck> checks() {
        return Stream.of(health, startup, readiness, liveness)
                .flatMap(Optional::stream)
                .toList();
    }

    /** True if it has needs, and a check that fails without them. */
    public boolean waitsForOthers() {
        return !behaviour.needs().isEmpty() && checks().stream().anyMatch(HealthCheck::deep);
    }

    public ContainerSpec requesting(Resources what) {
        return ContainerSpecBuilder.builder(this).requests(what).build();
    }

    public ContainerSpec behaving(Behaviour how) {
        return ContainerSpecBuilder.builder(this).behaviour(how).build();
    }

    public ContainerSpec from(ImageSpec other) {
        return ContainerSpecBuilder.builder(this).image(other).build();
    }

    public ContainerSpec checked(HealthCheck by) {
        return ContainerSpecBuilder.builder(this).health(Optional.of(by)).build();
    }

    public ContainerSpec limited(Resources to) {
        return ContainerSpecBuilder.builder(this).limits(to).build();
    }

    public ContainerSpec graced(long nanos) {
        return ContainerSpecBuilder.builder(this).stopGraceNanos(nanos).build();
    }

    public ContainerSpec restarting(RestartPolicy by) {
        return ContainerSpecBuilder.builder(this).restart(by).build();
    }
}
