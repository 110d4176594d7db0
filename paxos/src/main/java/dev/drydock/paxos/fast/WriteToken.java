package dev.drydock.paxos.fast;

import dev.drydock.paxos.Ballot;

/**
 * The tokens of writes of a node's own acceptor. A promise of its own ballot is encoded as the negated round. A vote can be
 * in any node's ballot, and its token must differ from that of every other vote that may be under way: the slot in 36 bits,
 * the last 14 bits of the ballot's round, its proposer in 11, and the kind of round in 2.
 */
final class WriteToken {
    private static final int KIND_BITS = 2;
    private static final int PROPOSER_BITS = 11;
    private static final int ROUND_BITS = 14;
    private static final long ROUND_MASK = (1L << ROUND_BITS) - 1;

    private WriteToken() {}

    static long ofPromise(Ballot ballot) {
        return -ballot.round();
    }

    static long ofVote(long slot, Round round) {
        long slotAndRound = (slot << ROUND_BITS) | (round.ballot().round() & ROUND_MASK);
        return (((slotAndRound << PROPOSER_BITS) | round.ballot().proposer()) << KIND_BITS) | kind(round);
    }

    private static int kind(Round round) {
        return switch (round.kind()) {
            case CLASSIC -> 1;
            case FAST -> 2;
            case RECOVERY -> 3;
        };
    }

    static boolean isVote(long token) {
        return token > 0;
    }

    static long slot(long token) {
        return token >>> (ROUND_BITS + PROPOSER_BITS + KIND_BITS);
    }
}
