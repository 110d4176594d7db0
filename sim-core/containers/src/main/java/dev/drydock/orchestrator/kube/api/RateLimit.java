package dev.drydock.orchestrator.kube.api;

/** The token bucket of one controller's client, which serves requests in their order (client-go, util/flowcontrol). */
final class RateLimit {
    private final long tokenNanos;
    private final long burstNanos;
    /** Time at which the bucket is full again. */
    private long fullNanos = Long.MIN_VALUE;

    RateLimit(KubernetesOptions options) {
        this.tokenNanos = Math.round(1e9 / options.controllerQps());
        this.burstNanos = tokenNanos * options.controllerBurst();
    }

    /** Takes a token, and returns how long its request must wait. */
    long reserve(long nowNanos) {
        fullNanos = Math.max(fullNanos, nowNanos) + tokenNanos;
        return Math.max(0, fullNanos - burstNanos - nowNanos);
    }
}
