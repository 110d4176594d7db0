package dev.drydock.sim.service.traffic;

import dev.drydock.protocol.hash.SplitMix;
import dev.drydock.sim.random.Distribution;
import dev.drydock.sim.random.RandomStream;

/**
 * Work of retries and hedges, if each attempt has its own. It depends only on the request's seed and the number of the
 * attempt, so that it is the same whenever and wherever a policy sends the attempt (common random numbers).
 */
public final class AttemptWork {
    private final Distribution work;
    private final RandomStream draws = new RandomStream(0);

    public AttemptWork(Distribution work) {
        this.work = work;
    }

    /**
     * Returns the seed of an attempt's draws.
     *
     * @param request the seed of its request
     * @param attempt its number, from 0; the first has the request's own seed
     */
    public static long seed(long request, int attempt) {
        return attempt == 0 ? request : SplitMix.mix(~request + attempt * SplitMix.GOLDEN_GAMMA);
    }

    /** Returns the seed of a request from that of one of its attempts. */
    public static long ofRequest(long seed, int attempt) {
        return attempt == 0 ? seed : ~(RandomStream.unmix(seed) - attempt * SplitMix.GOLDEN_GAMMA);
    }

    /** Returns the work of an attempt after the first, in nanoseconds of a core of speed 1. */
    public long of(long request, int attempt) {
        draws.reset(seed(request, attempt));
        return work.sample(draws);
    }
}
