package dev.drydock.live.load;

import dev.drydock.protocol.hash.SplitMix;

/**
 * What a request at a server passes on to its calls.
 *
 * @param id of the request, the same in all its attempts
 * @param attempt from 0; always 0 if all attempts make the same calls
 * @param key the hash of its key
 */
public record Demand(long id, int attempt, long key, int priority) {
    /** Returns the identifier of one request of a call, both from 0, in an attempt. */
    long idOf(int call, int part, int inAttempt) {
        return below(below(below(id, inAttempt), call), part);
    }

    private static long below(long id, int number) {
        return SplitMix.mix(id + (number + 1L) * SplitMix.GOLDEN_GAMMA);
    }
}
