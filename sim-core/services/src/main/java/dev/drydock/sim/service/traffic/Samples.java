package dev.drydock.sim.service.traffic;

import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;

/**
 * Samples of a distribution that has a random stream to itself. They are drawn in batches, so that an event does not
 * wait for the arithmetic of its sample.
 */
final class Samples {
    static final int BATCH = 128;

    private final Distribution distribution;
    private final RandomStream random;
    private final long[] batch = new long[BATCH];
    private int used = BATCH;

    Samples(Distribution distribution, RandomStream random) {
        this.distribution = distribution;
        this.random = random;
    }

    long next() {
        if (used == BATCH) {
            draw();
        }
        return batch[used++];
    }

    private void draw() {
        for (int i = 0; i < BATCH; i++) {
            batch[i] = distribution.sample(random);
        }
        used = 0;
    }
}
