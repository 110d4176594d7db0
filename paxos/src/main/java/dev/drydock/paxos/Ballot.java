package dev.drydock.paxos;

import dev.drydock.protocol.NodeId;

/**
 * The number of a proposal: unique to its proposer and totally ordered ("Paxos Made Simple", section 2.2).
 *
 * @param round compared first; 0 only in {@link #NONE}
 * @param proposer the number of the proposing node, which breaks ties between rounds
 */
public record Ballot(long round, int proposer) implements Comparable<Ballot> {
    /** Lower than every ballot of a proposal. */
    public static final Ballot NONE = new Ballot(0, 0);

    /** Returns a node's ballot in a round. */
    public static Ballot of(long round, NodeId proposer) {
        return new Ballot(round, proposer.number());
    }

    /** Returns the lowest ballot of a node that is greater than this one. */
    public Ballot next(NodeId node) {
        return new Ballot(node.number() > proposer ? Math.max(1, round) : round + 1, node.number());
    }

    /** Whether this ballot is greater than another. */
    public boolean isAfter(Ballot other) {
        return compareTo(other) > 0;
    }

    @Override
    public int compareTo(Ballot other) {
        int byRound = Long.compare(round, other.round);
        return byRound != 0 ? byRound : Integer.compare(proposer, other.proposer);
    }

    /** Written out, because nearly every step of every protocol compares ballots. */
    @Override
    public boolean equals(Object other) {
        return other instanceof Ballot ballot && round == ballot.round && proposer == ballot.proposer;
    }

    @Override
    public int hashCode() {
        return 31 * Long.hashCode(round) + proposer;
    }

    @Override
    public String toString() {
        return round + "." + proposer;
    }
}
