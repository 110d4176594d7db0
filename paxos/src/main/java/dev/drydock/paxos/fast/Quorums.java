package dev.drydock.paxos.fast;

import static dev.drydock.protocol.OptionChecks.require;

import dev.drydock.paxos.log.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The sizes of quorums, and the rule by which a coordinator picks a value.
 *
 * <p>The quorum requirement ("Fast Paxos", section 2.2): (a) any two quorums have an acceptor in common, and (b) any
 * two fast quorums and any classic or fast quorum have one in common.
 *
 * @param members number of acceptors
 * @param fast number of acceptors in a fast quorum
 * @param classic number of acceptors in a classic quorum
 */
public record Quorums(int members, int fast, int classic) {

    /** @throws IllegalArgumentException if the quorums need not intersect; the message is for the user */
    public Quorums {
        require(
                fast <= members && classic <= members,
                "quorums of " + fast + " (fastQuorum) and " + classic + " (classicQuorum) are more than the " + members
                        + " nodes of the group");
        require(
                2 * classic > members,
                "two classic quorums of " + classic + " among " + members
                        + " nodes need not intersect: classicQuorum must be more than half of the nodes");
        require(
                fast + classic > members,
                "a fast quorum of " + fast + " and a classic one of " + classic + " among " + members
                        + " nodes need not intersect: fastQuorum + classicQuorum must be more than " + members);
        require(
                2 * fast + classic > 2 * members && 3 * fast > 2 * members,
                "two fast quorums of " + fast + " and a quorum of " + Math.min(fast, classic) + " among " + members
                        + " nodes need not intersect: 2 fastQuorum + classicQuorum and 3 fastQuorum must be more than "
                        + 2 * members);
    }

    /**
     * Returns the quorums of a group with this number of members.
     *
     * @param fast 0 for three quarters, rounded up
     * @param classic 0 for a majority
     * @throws IllegalArgumentException if the quorums need not intersect; the message is for the user
     */
    public static Quorums of(int members, int fast, int classic) {
        return new Quorums(members, fast == 0 ? (3 * members + 3) / 4 : fast, classic == 0 ? members / 2 + 1 : classic);
    }

    /** Number of acceptors in a quorum of a round. */
    public int of(Round round) {
        return round.isFast() ? fast : classic;
    }

    /**
     * Applies the rule by which a coordinator picks a value ("Fast Paxos", section 2.2, figure 2; here for quorums
     * defined by their size).
     *
     * @param votes the votes reported in phase 1 by at least a classic quorum, Q, as far as they had accepted anything
     * @return empty if the coordinator may pick any value
     */
    public Optional<Value> pick(Collection<Vote> votes) {
        // Let k be the largest vr(a) of all acceptors a in Q, and V the set of all vv(a) with vr(a) = k.
        // If k = 0 then v can be any proposed value; if V contains a single element then v is that.
        // Else if some v in V satisfies O4(v) then v is that; else v can be any value, here the most frequent.
        // By the quorum requirement, a v that satisfies O4(v) has more than half of the votes, so it is that one too.
        return Vote.mostFrequent(latest(votes)).map(Vote::value);
    }

    /** Returns the votes of the highest round among them. */
    private static List<Vote> latest(Collection<Vote> votes) {
        List<Vote> latest = new ArrayList<>(votes.size());
        for (Vote vote : votes) {
            int order =
                    latest.isEmpty() ? 0 : vote.round().compareTo(latest.get(0).round());
            if (order > 0) {
                latest.clear();
            }
            if (order >= 0) {
                latest.add(vote);
            }
        }
        return latest;
    }

    /**
     * Whether a quorum may have chosen this value, as far as these votes show, so that the coordinator must pick it.
     *
     * @param answers number of acceptors that have replied in phase 1
     * @param votes the votes reported by those that had accepted anything
     */
    boolean mayBeChosen(Value value, int answers, Collection<Vote> votes) {
        List<Vote> latest = latest(votes);
        Round k = latest.isEmpty() ? Round.NONE : latest.get(0).round();
        int accepted = Collections.frequency(latest, new Vote(k, value));
        return k.isFast() ? satisfiesO4(accepted, answers) : accepted > 0;
    }

    /**
     * O4(v): there is a fast quorum R such that all acceptors in R and Q have accepted v in round k. The largest such R
     * consists of those that have, and of all acceptors outside Q.
     */
    private boolean satisfiesO4(int accepted, int answers) {
        return accepted + members - answers >= fast;
    }
}
