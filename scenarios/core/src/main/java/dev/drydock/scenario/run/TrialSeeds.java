package dev.drydock.scenario.run;

import dev.drydock.sim.random.RandomStreams;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Derives the seeds of trials. All variants of a sweep use the same seeds, so that they are compared under common
 * random numbers.
 */
public final class TrialSeeds {
    private TrialSeeds() {}

    /**
     * Returns the number of the trial with this seed; empty if none of the first {@code most} has it.
     *
     * @param root the seed of the run
     */
    public static OptionalInt numberOf(long root, long seed, int most) {
        return IntStream.rangeClosed(1, most)
                .filter(number -> of(root, number) == seed)
                .findFirst();
    }

    /**
     * Returns the seed of a trial.
     *
     * @param root the seed of the run
     * @param number of the trial, from 1
     */
    public static long of(long root, int number) {
        return new RandomStreams(root).stream("trial/" + number).nextLong();
    }
}
