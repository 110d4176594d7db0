package dev.drydock.paxos.fast;

import dev.drydock.paxos.Ballot;

/**
 * The number of a round ("Fast Paxos", section 2.1). Each ballot has three consecutive rounds: a classic one, for the
 * slots found by phase 1; a fast one, for all later slots; and a classic one to recover from collisions in the fast
 * one. So one phase 1 serves the first two rounds, and the votes of the second serve as phase 1 of the third (section
 * 3.2, coordinated recovery). With separate ballots, the ballot of another coordinator could come in between.
 *
 * @param ballot compared first
 * @param kind compared next
 */
public record Round(Ballot ballot, Kind kind) implements Comparable<Round> {
    /** No round; lower than all others. */
    public static final Round NONE = new Round(Ballot.NONE, Kind.CLASSIC);

    /** Marks a value as chosen, in whatever round; higher than all others. */
    public static final Round DECIDED = new Round(new Ballot(Long.MAX_VALUE, Integer.MAX_VALUE), Kind.CLASSIC);

    /** The rounds of a ballot, in order. */
    public enum Kind {
        /** Only the coordinator proposes the values that phase 1 requires. */
        CLASSIC,
        /** Every node proposes, and acceptors may accept different values. */
        FAST,
        /** Only the coordinator proposes the value that it picks after a collision. */
        RECOVERY
    }

    static Round classic(Ballot ballot) {
        return new Round(ballot, Kind.CLASSIC);
    }

    static Round fast(Ballot ballot) {
        return new Round(ballot, Kind.FAST);
    }

    static Round recovery(Ballot ballot) {
        return new Round(ballot, Kind.RECOVERY);
    }

    /** Whether acceptors may accept different values in this round. */
    public boolean isFast() {
        return kind == Kind.FAST;
    }

    @Override
    public int compareTo(Round other) {
        int byBallot = ballot.compareTo(other.ballot);
        return byBallot != 0 ? byBallot : kind.compareTo(other.kind);
    }

    @Override
    public String toString() {
        return switch (kind) {
            case CLASSIC -> ballot.toString();
            case FAST -> ballot + "f";
            case RECOVERY -> ballot + "r";
        };
    }
}
