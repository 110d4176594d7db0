package dev.drydock.paxos.invariant;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.invariant.News.Promised;
import dev.drydock.protocol.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Ballots Are Prepared Once: a node never starts a ballot that another node has already promised, even after a restart. Where
 * one phase 1 serves many slots, an old promise may leave out slots that the second attempt needs. Remembers one ballot for
 * each node.
 *
 * @param <S> the state of one node
 * @param <B> the numbers of proposals
 * @param <V> the values
 */
public final class BallotsArePreparedOnce<S, B extends Comparable<B>, V> extends NewsLaw<S, B, V> {
    private final transient Function<B, Ballot> ballots;

    /** For each proposer, its highest ballot that another node has promised. */
    private final Map<Integer, Ballot> promised = new TreeMap<>();

    /** Creates the invariant for one run, with the way from a proposal's number to its ballot. */
    public BallotsArePreparedOnce(Changes<S, B, V> changes, Function<B, Ballot> ballots) {
        super("Ballots Are Prepared Once", changes, News.PROMISED);
        this.ballots = ballots;
    }

    @Override
    Optional<String> checkStart(NodeId node, S state, News<B, V> news) {
        return Optional.empty();
    }

    @Override
    Optional<String> check(NodeId node, S state, News<B, V> news) {
        for (Promised<B> promise : news.promised()) {
            if (promise.slot() != News.ALL_SLOTS) {
                continue;
            }
            Ballot ballot = ballots.apply(promise.ballot());
            Ballot known = promised.getOrDefault(ballot.proposer(), Ballot.NONE);
            if (ballot.proposer() == node.number() && !ballot.isAfter(known)) {
                return Optional.of(node + " started ballot " + ballot
                        + ", although another node had already promised its ballot " + known);
            } else if (ballot.proposer() != node.number() && ballot.isAfter(known)) {
                promised.put(ballot.proposer(), ballot);
            }
        }
        return Optional.empty();
    }
}
