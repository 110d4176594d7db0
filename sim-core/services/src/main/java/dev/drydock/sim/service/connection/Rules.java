package dev.drydock.sim.service.connection;

import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.BalancerSpec;
import dev.drydock.sim.service.spec.ConnectionSpec;

/** The settings of a service's connections with all defaults filled in. Times are in nanoseconds. */
final class Rules {
    /** After the end of every run; a few of these can be added without overflow. */
    static final long NEVER = 1L << 60;

    private static final long HTTP_IDLE = 90_000_000_000L;

    final ConnectionSpec spec;
    final ConnectionSpec.Mode mode;
    final boolean http1;
    /** True for a gRPC client: it fills its pool, backs off after failures, and leaves the maximum age to the server. */
    final boolean channel;

    final int size;
    final int streams;
    final boolean inTurn;
    final int maxIdle;
    final int maxRequests;
    final long connectTimeout;
    final long idleTimeout;

    Rules(BalancerSpec balancer) {
        this.spec = balancer.connections().orElseThrow();
        boolean grpc = spec.protocol() == ConnectionSpec.Protocol.GRPC;
        this.mode = spec.modeWith(balancer.policy());
        this.http1 = spec.protocol() == ConnectionSpec.Protocol.HTTP1;
        this.channel = grpc && mode != ConnectionSpec.Mode.HTTP_PROXY;
        this.size = spec.poolSize();
        this.streams = spec.streamsEach();
        this.inTurn =
                spec.reuse().map(reuse -> reuse == ConnectionSpec.Reuse.FIFO).orElse(grpc);
        this.maxIdle = spec.maxIdle().orElse(Integer.MAX_VALUE);
        this.maxRequests = spec.maxRequests().orElse(Integer.MAX_VALUE);
        this.connectTimeout = limited(spec.connectTimeoutNanos());
        this.idleTimeout = limited(spec.idleTimeoutNanos().orElse(grpc ? NEVER : HTTP_IDLE));
    }

    static long limited(long nanos) {
        return Math.min(nanos, NEVER);
    }

    /** Draws the maximum age of a connection. */
    long maxAge(RandomStream random) {
        if (spec.maxAgeNanos().isEmpty()) {
            return NEVER;
        }
        double factor = 1 + spec.jitter() * (2 * random.nextDouble() - 1);
        return limited(Math.max(1, Math.round(spec.maxAgeNanos().get() * factor)));
    }

    /**
     * Returns when a keepalive gives up on a server that falls silent now. Until now it has answered every ping, so pings
     * need no events.
     *
     * @param heard when the server last sent something else than the answer to a ping
     */
    long givesUp(long heard, long now) {
        if (spec.keepalive().isEmpty()) {
            return NEVER;
        }
        long time = limited(spec.keepalive().get().timeNanos());
        long ping = heard + ((now - heard) / time + 1) * time;
        return ping + limited(spec.keepalive().get().timeoutNanos());
    }
}
