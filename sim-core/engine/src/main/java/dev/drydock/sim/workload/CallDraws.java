package dev.drydock.sim.workload;

import dev.drydock.sim.random.RandomStream;

/** Draws the operations of one call to the group from the seeds of its requests, so that they do not depend on any outcome. */
public final class CallDraws {
    private final RandomStream random = new RandomStream(0);
    private final OperationDraws draws;

    public CallDraws(OperationMix mix, KeySpec keys) {
        this.draws = new OperationDraws(mix, new KeyPicker(keys), random, random);
    }

    /** Draws the operation of a request. */
    public void draw(long seed) {
        random.reset(seed);
        draws.next();
    }

    /** Returns the kind that was drawn last. */
    public OperationKind kind() {
        return draws.kind();
    }

    /** Returns the number of the key that was drawn last, or {@link Operations#OWN}. */
    public int key() {
        return draws.key();
    }
}
