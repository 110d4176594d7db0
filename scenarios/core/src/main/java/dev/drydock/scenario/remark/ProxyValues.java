package dev.drydock.scenario.remark;

import dev.drydock.balance.admission.AdmissionOptions;
import dev.drydock.balance.caller.CallerOptions;
import dev.drydock.balance.caller.RetryBudget;
import dev.drydock.balance.caller.ThrottleOptions;
import dev.drydock.balance.caller.ThrottlingBudget;
import dev.drydock.balance.caller.TokenBudget;
import dev.drydock.balance.caller.UnderWayBudget;
import dev.drydock.balance.health.EjectionOptions;
import dev.drydock.balance.health.HealthOptions;
import dev.drydock.balance.limit.AimdLimit;
import dev.drydock.balance.limit.Limit;
import dev.drydock.balance.policy.hash.BoundedRingHash;
import dev.drydock.balance.policy.subset.DeterministicAperture;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds values of a service that are simulated as they are written, although the proxy or library that lends the key would refuse
 * or replace them, or counts in another unit.
 */
final class ProxyValues {
    private static final long SECOND = 1_000_000_000L;
    private static final String AS_WRITTEN = "is simulated as written, but ";

    private final ServiceSpec service;
    private final List<Remark> found = new ArrayList<>();

    private ProxyValues(ServiceSpec service) {
        this.service = service;
    }

    static List<Remark> remarks(List<ServiceSpec> services) {
        return services.stream()
                .flatMap(service -> new ProxyValues(service).all().stream())
                .toList();
    }

    private List<Remark> all() {
        if (service.balancer().health().orElse(null) instanceof HealthOptions health) {
            health.outliers().ifPresent(this::outliers);
        }
        CallerNeeds.of(service).forEach((key, caller) -> {
            extraAttempts(key, caller);
            refusals(key, caller);
        });
        if (service.servers().admission().orElse(null) instanceof AdmissionOptions admission) {
            admission.limit().ifPresent(limit -> limit(limit, "servers.admission.limit"));
        }
        if (!service.balancer().policies().isEmpty()
                && service.balancer().policy().options() instanceof BoundedRingHash.Options ring) {
            factor(
                    ring.balanceFactor(),
                    100,
                    "balancer.policy.bounded-ring-hash.balanceFactor",
                    "Envoy and HAProxy count percent");
        }
        if (!service.balancer().policies().isEmpty()
                && service.balancer().policy().options() instanceof DeterministicAperture.Options aperture) {
            refusedIf(
                    aperture.size() == 1,
                    "balancer.policy.deterministic-aperture.size",
                    AS_WRITTEN + "Finagle replaces 1 by 12",
                    "write at least 2");
        }
        double spare = service.servers().priorities().overprovisioning();
        // A huge factor is the usual way to keep all traffic in a priority.
        if (spare < 1000) {
            factor(spare, 100, "servers.overprovisioning", "Envoy counts percent");
        }
        return found;
    }

    private void warnIf(boolean differs, String key, String what, String change) {
        if (differs) {
            found.add(new Remark(service.key() + "." + key, what, change));
        }
    }

    private void refusedIf(boolean refused, String key, String what, String change) {
        if (refused) {
            found.add(Remark.ofRefused(service.key() + "." + key, what, change));
        }
    }

    private void factor(double value, int scale, String key, String unit) {
        warnIf(value >= 100, key, "is a plain factor here, where " + unit, "divide it by " + scale);
    }

    private void outliers(EjectionOptions outliers) {
        EjectionOptions.Times times = outliers.times();
        refusedIf(
                times.maxEjectionTime().compareTo(times.baseEjectionTime()) < 0
                        && !times.maxEjectionTime().equals(EjectionOptions.Times.DEFAULTS.maxEjectionTime()),
                "balancer.health.outliers.maxEjectionTime",
                "is raised to baseEjectionTime here, and Envoy refuses a shorter one",
                "lower baseEjectionTime");
        outliers.rules()
                .successRate()
                .ifPresent(rule -> factor(
                        rule.factor(),
                        1000,
                        "balancer.health.outliers.successRate.factor",
                        "Envoy counts thousandths"));
    }

    private void extraAttempts(String key, CallerOptions caller) {
        caller.retries().ifPresent(retries -> {
            budget(retries.budget(), retries.most(), key + ".retries");
            warnIf(
                    retries.atOnce().isPresent() && retries.budget().orElse(null) instanceof UnderWayBudget.Options,
                    key + ".retries.atOnce",
                    AS_WRITTEN + "Envoy ignores max_retries beside a retry budget",
                    "remove one of them");
        });
        caller.hedge().ifPresent(hedge -> budget(hedge.budget(), hedge.most(), key + ".hedge"));
    }

    private void budget(Optional<RetryBudget.Options> budget, int most, String parent) {
        refusedIf(
                budget.orElse(null) instanceof TokenBudget.Options tokens
                        && (tokens.ttlNanos() < SECOND || tokens.ttlNanos() >= 61 * SECOND),
                parent + ".budget.tokens.ttl",
                AS_WRITTEN + "Finagle refuses it",
                "write 1s to 60s");
        warnIf(
                budget.orElse(null) instanceof ThrottlingBudget.Options && most > 4,
                parent + ".most",
                AS_WRITTEN + "a gRPC client makes at most 5 attempts unless its channel allows more",
                "write at most 4");
    }

    private void refusals(String key, CallerOptions caller) {
        caller.breaker().ifPresent(breaker -> {
            refusedIf(
                    breaker.waitNanos() < SECOND / 1000,
                    key + ".breaker.wait",
                    AS_WRITTEN + "resilience4j refuses it",
                    "write at least 1ms");
            breaker.windowNanos().ifPresent(nanos -> seconds(nanos, key + ".breaker.window", "resilience4j"));
        });
        if (caller.throttle().orElse(null) instanceof ThrottleOptions.Successes successes) {
            seconds(successes.windowNanos(), key + ".throttle.successes.window", "Envoy");
        }
        caller.limit().ifPresent(limit -> limit(limit.requests(), key + ".limit.requests"));
    }

    private void seconds(long nanos, String key, String system) {
        warnIf(nanos % SECOND != 0, key, AS_WRITTEN + system + " counts whole seconds", "round it");
    }

    private void limit(Limit.Options limit, String parent) {
        refusedIf(
                limit instanceof AimdLimit.Options aimd && aimd.decrease() < 0.5,
                parent + ".aimd.decrease",
                "is the share that is left after a drop, and Netflix's concurrency-limits refuses less than half",
                "write at least 50%");
    }
}
