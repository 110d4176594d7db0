package dev.drydock.check.schedule.contract;

import dev.drydock.check.schedule.Dice;
import dev.drydock.protocol.balance.Randomness;
import org.apache.commons.math3.util.FastMath;

/** The random numbers of a policy that is checked. */
final class Draws implements Randomness {
    private static final int HALF = 32;

    private final Dice dice;

    Draws(long seed) {
        dice = new Dice(seed);
    }

    @Override
    public long nextLong() {
        return dice.below(1L << HALF) << HALF | dice.below(1L << HALF);
    }

    @Override
    public int nextInt(int bound) {
        return dice.below(bound);
    }

    @Override
    public double nextDouble() {
        return dice.below(1L << 53) * 0x1p-53;
    }

    @Override
    public double nextExponential() {
        return -FastMath.log(1 - nextDouble());
    }
}
