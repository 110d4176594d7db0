package dev.drydock.sim;

import dev.drydock.protocol.InputException;

/**
 * Detects events that cause each other for ever at one instant. It sees only one event in some thousands.
 *
 * <p>It counts rounds rather than events, so that no burst is too large: a round ends once everything that was due at its
 * start has happened. A burst is over after a few rounds, however many events each has.
 */
final class Standstill {
    /** A round has at least one sample, so that these are ten million events or more. */
    private static final int MOST_ROUNDS = 2_500;

    private long instant = -1;
    private long roundEnd;
    private int rounds;

    /** Starts counting again. */
    void reset() {
        rounds = 0;
    }

    /**
     * Takes a sample.
     *
     * @param sequence of the current event
     * @param nextSequence of the next event that will be scheduled
     * @throws InputException if the clock has stood still for too many rounds
     */
    void sample(long now, long sequence, long nextSequence) {
        if (now != instant) {
            instant = now;
            roundEnd = nextSequence;
            rounds = 0;
        } else if (sequence >= roundEnd) {
            roundEnd = nextSequence;
            if (++rounds >= MOST_ROUNDS) {
                throw new InputException("simulated time must pass, but the clock stood still for more than ten"
                        + " million events, because something repeats without taking time: set a latency, a delay or an"
                        + " interval that is 0s in the scenario, or a timer in a plug-in, above 0s");
            }
        }
    }
}
