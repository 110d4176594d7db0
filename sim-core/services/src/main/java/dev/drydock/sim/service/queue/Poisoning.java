package dev.drydock.sim.service.queue;

import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.spec.QueueSpec;

/** Decides which messages are poison. */
final class Poisoning {
    private final QueueSpec.Poison spec;
    private final RandomStream random;
    /** Number of the given times that have had their message. */
    private int passed;

    Poisoning(QueueSpec.Poison spec, RandomStream random) {
        this.spec = spec;
        this.random = random;
    }

    /** Returns true if the message that is published now is poison. */
    boolean next(long now) {
        boolean drawn = random.nextBoolean(spec.share());
        if (passed < spec.at().size() && spec.at().get(passed) <= now) {
            passed++;
            return true;
        }
        return drawn;
    }
}
