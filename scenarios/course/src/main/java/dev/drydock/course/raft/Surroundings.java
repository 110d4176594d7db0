package dev.drydock.course.raft;

import dev.drydock.jvm.rewrite.VirtualProcess;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * What a student's code can see beside its fields and its input.
 *
 * @param clock nanoseconds since the start
 * @param seeds one for the random numbers of each call
 * @param isShared chooses the static fields, by name, that all servers share and that survive crashes
 */
record Surroundings(LongSupplier clock, LongSupplier seeds, Predicate<String> isShared) {
    /** Those of all checks. Nothing in them changes, so every step can be repeated. */
    static final Surroundings FIXED = new Surroundings(() -> 0, () -> 0, any -> false);

    VirtualProcess newProcess() {
        LongSupplier now = () -> VirtualProcess.EPOCH_NANOS + clock.getAsLong();
        return new VirtualProcess(seeds.getAsLong(), now, now);
    }
}
