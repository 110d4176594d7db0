package dev.drydock.sim.service.connection;

import dev.drydock.sim.random.RandomStream;

/** The growing pauses between attempts of a gRPC client to connect ("GRPC Connection Backoff Protocol"). */
final class Backoff {
    private static final double FIRST_NANOS = 1e9;
    private static final double LONGEST_NANOS = 120e9;
    private static final double MULTIPLIER = 1.6;
    private static final double JITTER = 0.2;

    private double nanos = FIRST_NANOS;

    /** Draws the next pause, in nanoseconds. */
    long next(RandomStream random) {
        long pause = Math.round(nanos * (1 + JITTER * (2 * random.nextDouble() - 1)));
        nanos = Math.min(nanos * MULTIPLIER, LONGEST_NANOS);
        return pause;
    }

    void reset() {
        nanos = FIRST_NANOS;
    }
}
