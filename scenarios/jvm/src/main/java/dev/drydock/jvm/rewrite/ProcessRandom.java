package dev.drydock.jvm.rewrite;

import java.util.Random;

/**
 * Takes the place of {@code new Random()} and {@code ThreadLocalRandom}. Until it gets a seed, it has no state and draws
 * from the current process, so trials may share it.
 */
public final class ProcessRandom extends Random {
    private static final long serialVersionUID = 1;
    private static final ProcessRandom CURRENT = new ProcessRandom();

    private boolean seeded;

    ProcessRandom() {
        super(0);
        // The constructor of Random calls setSeed.
        seeded = false;
    }

    /** Returns what {@code ThreadLocalRandom.current()} would. */
    public static ProcessRandom current() {
        return CURRENT;
    }

    /** Returns true if it has a state of its own. */
    public boolean isSeeded() {
        return seeded;
    }

    @Override
    public synchronized void setSeed(long seed) {
        super.setSeed(seed);
        seeded = true;
    }

    @Override
    protected int next(int bits) {
        return seeded ? super.next(bits) : (int) (Hooks.seed() >>> (Long.SIZE - bits));
    }

    /** Random would keep a second value for the next call, which may come from another trial. */
    @Override
    public synchronized double nextGaussian() {
        return seeded ? super.nextGaussian() : new Random(Hooks.seed()).nextGaussian();
    }
}
