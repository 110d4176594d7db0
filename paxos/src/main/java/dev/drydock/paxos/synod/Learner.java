package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Lists;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeLists;
import java.util.List;
import java.util.Optional;

/**
 * A learner of one instance ("Paxos Made Simple", section 2.3). It finds out that a proposal has been accepted by a
 * majority of acceptors.
 *
 * <p>Of the ways that the section lists, the acceptors respond to a distinguished learner, which informs the others:
 * the node that made the proposal. That node also answers the client, so no client waits for the extra round, and the
 * number of messages is the sum of acceptors and learners rather than their product. If the node fails, others learn
 * the value by proposing.
 *
 * @param ballot the number of the proposal that it watches
 * @param value the value of that proposal
 * @param acceptors the nodes that have accepted it
 * @param <V> the values
 */
public record Learner<V>(Ballot ballot, Optional<V> value, List<NodeId> acceptors) {

    /** Returns a learner that watches no proposal. */
    public static <V> Learner<V> idle() {
        return new Learner<>(Ballot.NONE, Optional.empty(), List.of());
    }

    /** Returns a learner that watches a proposal. */
    public static <V> Learner<V> of(Ballot ballot, V value) {
        return new Learner<>(ballot, Optional.of(value), List.of());
    }

    /** Counts an acceptor that has accepted a proposal; ignores proposals with other numbers. */
    public Learner<V> with(NodeId acceptor, Ballot accepted) {
        if (!accepted.equals(ballot) || NodeLists.has(acceptors, acceptor)) {
            return this;
        }
        return new Learner<>(ballot, value, Lists.plus(acceptors, acceptor));
    }

    /** The chosen value: "a value is chosen when a single proposal with that value has been accepted by a majority". */
    public Optional<V> chosen(int majority) {
        return acceptors.size() >= majority ? value : Optional.empty();
    }
}
