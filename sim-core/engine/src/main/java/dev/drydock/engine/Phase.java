package dev.drydock.engine;

import dev.drydock.protocol.balance.Randomness;

/**
 * The random phase of a periodic timer. With a fixed phase, a fault at a round time would meet the timer at the same
 * point of its period in every trial.
 */
public final class Phase {
    private Phase() {}

    /**
     * Draws the time until the first tick, from 1 to the period. It takes one number whatever the period, so variants
     * of a trial that draw from the same stream have the same phase.
     */
    public static long draw(Randomness random, long periodNanos) {
        return Math.max(1, periodNanos - (long) (random.nextDouble() * periodNanos));
    }
}
