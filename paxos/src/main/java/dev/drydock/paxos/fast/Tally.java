package dev.drydock.paxos.fast;

import dev.drydock.paxos.Lists;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.LongMap;
import java.util.ArrayList;
import java.util.List;

/**
 * The learner of one slot ("Fast Paxos", section 2.1): the latest known vote of each acceptor.
 *
 * @param byAcceptor the votes, by the number of their acceptor
 * @param counts the number of acceptors with each of these votes, so that a new vote is counted without the others
 * @param arrivals number of votes that have been added, also those that later ones replaced
 */
public record Tally(LongMap<Cast> byAcceptor, List<Count> counts, int arrivals) {

    /** No known votes. */
    public static final Tally EMPTY = new Tally(LongMap.empty(), List.of(), 0);

    /**
     * An acceptor's vote.
     *
     * @param arrival number of votes that were added before it
     */
    public record Cast(NodeId acceptor, Vote vote, int arrival) {}

    /** The number of acceptors with a vote. */
    public record Count(Vote vote, int acceptors) {}

    /** Returns this with an acceptor's vote, unless a vote of a later round is known. */
    public Tally with(NodeId acceptor, Vote vote) {
        Cast known = byAcceptor.find(acceptor.number());
        if (known != null && known.vote().round().compareTo(vote.round()) >= 0) {
            return this;
        }
        List<Count> ofOthers = known == null ? counts : add(counts, known.vote(), -1);
        return new Tally(
                byAcceptor.with(acceptor.number(), new Cast(acceptor, vote, arrivals)),
                add(ofOthers, vote, 1),
                arrivals + 1);
    }

    private static List<Count> add(List<Count> counts, Vote vote, int more) {
        for (int place = 0; place < counts.size(); place++) {
            Count count = counts.get(place);
            if (count.vote().equals(vote)) {
                return Lists.with(counts, place, new Count(count.vote(), count.acceptors() + more));
            }
        }
        return Lists.plus(counts, new Count(vote, more));
    }

    /** Returns the votes in the order of their arrival. */
    public List<Cast> casts() {
        Cast[] byArrival = new Cast[arrivals];
        byAcceptor.forEach((number, cast) -> byArrival[cast.arrival()] = cast);
        List<Cast> casts = new ArrayList<>(arrivals);
        for (Cast cast : byArrival) {
            if (cast != null) {
                casts.add(cast);
            }
        }
        return casts;
    }

    /** Returns the votes of a round, in the order of their arrival. */
    public List<Vote> in(Round round) {
        List<Vote> votes = new ArrayList<>(arrivals);
        for (Cast cast : casts()) {
            if (cast.vote().round().equals(round)) {
                votes.add(cast.vote());
            }
        }
        return votes;
    }

    /** Whether an acceptor has voted in a round. */
    public boolean has(NodeId acceptor, Round round) {
        Cast cast = byAcceptor.find(acceptor.number());
        return cast != null && cast.vote().round().equals(round);
    }

    /** Returns the number of acceptors with this vote. */
    int count(Vote vote) {
        for (int place = 0; place < counts.size(); place++) {
            if (counts.get(place).vote().equals(vote)) {
                return counts.get(place).acceptors();
            }
        }
        return 0;
    }

    /** Returns the number of votes in a round. */
    int voters(Round round) {
        int voters = 0;
        for (int place = 0; place < counts.size(); place++) {
            Count count = counts.get(place);
            voters += count.vote().round().equals(round) ? count.acceptors() : 0;
        }
        return voters;
    }

    /** Returns the largest number of votes for one value in a round. */
    public int agreement(Round round) {
        int most = 0;
        for (int place = 0; place < counts.size(); place++) {
            Count count = counts.get(place);
            most = count.acceptors() > most && count.vote().round().equals(round) ? count.acceptors() : most;
        }
        return most;
    }

    /** Whether the value of a vote is chosen: all acceptors of a quorum of its round have accepted it in that round. */
    public boolean chooses(Vote vote, Quorums quorums) {
        int quorum = quorums.of(vote.round());
        return byAcceptor.size() >= quorum && count(vote) >= quorum;
    }
}
