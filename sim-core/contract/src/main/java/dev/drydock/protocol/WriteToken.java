package dev.drydock.protocol;

/**
 * Tokens for {@link Effects#notifyPersisted} that identify a candidate's or leader's write by its term (or the round of
 * its ballot), so that a late notification is not mistaken for one of another term.
 */
public final class WriteToken {
    private static final int INDEX_BITS = 40;
    private static final long INDEX_MASK = (1L << INDEX_BITS) - 1;

    private WriteToken() {}

    /** Returns the token for a leader's log up to an index. The term must be below 2^23, the index below 2^40. */
    public static long of(long term, long index) {
        return term << INDEX_BITS | index;
    }

    /** Returns the token for a candidate's vote for itself, or its promise of its own ballot. */
    public static long ofVote(long term) {
        return of(term, 0);
    }

    /** Returns the term, or round, of a token. */
    public static long term(long token) {
        return token >>> INDEX_BITS;
    }

    /** Returns the index, or slot, of a token. */
    public static long index(long token) {
        return token & INDEX_MASK;
    }
}
