package dev.drydock.sim.service.balancer;

import dev.drydock.protocol.balance.Servers;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.service.server.Prefetcher;

/**
 * Guesses which servers a balancer will look at next, so that they can be prefetched. Many policies draw one or two
 * servers with equal probability, so that the balancer's next random numbers give them away. It has no effect on the
 * simulation.
 */
final class LikelyChoices {
    private static final int BATCH = 48;
    /** Number of choices without guesses after a guess was wrong. */
    private static final int PAUSE = 1_000;

    private final Prefetcher prefetcher;
    private final RandomStream random;
    private final RandomStream ahead = new RandomStream(0);
    private final int[] guesses = new int[BATCH];
    /** Number of choices until the next guesses. */
    private int left;

    private boolean unchecked;

    /** @param random the stream from which the balancer's policy draws */
    LikelyChoices(Prefetcher prefetcher, RandomStream random) {
        this.prefetcher = prefetcher;
        this.random = random;
    }

    /** Notes that the balancer has chosen one of these servers. */
    void chose(int server, Servers among) {
        if (unchecked && !wasGuessed(server)) {
            left = PAUSE;
        }
        unchecked = --left <= 0 && !among.isEmpty();
        if (unchecked) {
            left = BATCH / 2;
            guess(among);
        }
    }

    /** A neighbour counts too, because a policy may draw from all servers but those that it has. */
    private boolean wasGuessed(int server) {
        for (int guess : guesses) {
            if (Math.abs(guess - server) <= 1) {
                return true;
            }
        }
        return false;
    }

    private void guess(Servers among) {
        ahead.follow(random);
        for (int i = 0; i < BATCH; i++) {
            guesses[i] = among.at(ahead.nextInt(among.count()));
        }
        prefetcher.load(guesses);
    }
}
