package dev.drydock.paxos.fast;

import dev.drydock.paxos.Lists;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/** The learner of one slot ("Fast Paxos", section 2.1): the latest known vote of each acceptor. */
public record Tally(List<Cast> casts) {
    /** No known votes. */
    public static final Tally EMPTY = new Tally(List.of());

    /** An acceptor's vote. */
    public record Cast(NodeId acceptor, Vote vote) {}

    /** Returns this with an acceptor's vote, unless a vote of a later round is known. */
    public Tally with(NodeId acceptor, Vote vote) {
        int place = placeOf(acceptor);
        if (place < 0) {
            return new Tally(Lists.plus(casts, new Cast(acceptor, vote)));
        }
        if (casts.get(place).vote().round().compareTo(vote.round()) >= 0) {
            return this;
        }
        List<Cast> others = new ArrayList<>(casts);
        others.remove(place);
        return new Tally(Lists.plus(others, new Cast(acceptor, vote)));
    }

    private int placeOf(NodeId acceptor) {
        for (int place = 0; place < casts.size(); place++) {
            if (casts.get(place).acceptor().equals(acceptor)) {
                return place;
            }
        }
        return -1;
    }

    /** Returns the votes of a round. */
    public List<Vote> in(Round round) {
        List<Vote> votes = new ArrayList<>(casts.size());
        for (int place = 0; place < casts.size(); place++) {
            Vote vote = casts.get(place).vote();
            if (vote.round().equals(round)) {
                votes.add(vote);
            }
        }
        return votes;
    }

    /** Whether an acceptor has voted in a round. */
    public boolean has(NodeId acceptor, Round round) {
        int place = placeOf(acceptor);
        return place >= 0 && casts.get(place).vote().round().equals(round);
    }

    /** Returns the number of acceptors with this vote. */
    int count(Vote vote) {
        int count = 0;
        for (int place = 0; place < casts.size(); place++) {
            count += casts.get(place).vote().equals(vote) ? 1 : 0;
        }
        return count;
    }

    /** Returns the largest number of votes for one value in a round. */
    public int agreement(Round round) {
        return Vote.mostFrequent(in(round)).map(this::count).orElse(0);
    }

    /** Whether the value of a vote is chosen: all acceptors of a quorum of its round have accepted it in that round. */
    public boolean chooses(Vote vote, Quorums quorums) {
        int quorum = quorums.of(vote.round());
        return casts.size() >= quorum && count(vote) >= quorum;
    }
}
