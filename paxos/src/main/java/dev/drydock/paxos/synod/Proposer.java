package dev.drydock.paxos.synod;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.Lists;
import dev.drydock.protocol.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A proposer of one instance ("Paxos Made Simple", section 2.2). It may abandon a proposal at any time, and lose it in
 * a crash, as long as it never makes two proposals with the same number.
 *
 * @param wanted the value that it proposes if it is free to choose
 * @param ballot the number of its proposal; {@link Ballot#NONE} before the first
 * @param phase the phase of the proposal
 * @param promises the responses to its prepare request, one for each acceptor
 * @param highest the highest number that it has seen; its next proposal gets a higher one
 * @param <V> the values
 */
public record Proposer<V>(V wanted, Ballot ballot, Phase phase, List<Promised<V>> promises, Ballot highest) {

    /** The phases of a proposal. */
    public enum Phase {
        /** Phase 1: prepare requests have been sent. */
        PREPARING,
        /** Phase 2: accept requests have been sent. */
        ACCEPTING,
        /** Another proposer has a higher number: this one waits before its next proposal (section 2.4). */
        WAITING
    }

    /** An acceptor's response to the prepare request: the highest-numbered proposal that it has accepted, if any. */
    public record Promised<V>(NodeId acceptor, Ballot acceptedBallot, Optional<V> acceptedValue) {}

    /** Returns a proposer that waits because it has seen another one with this number. */
    public static <V> Proposer<V> waiting(V wanted, Ballot highest) {
        return new Proposer<>(wanted, Ballot.NONE, Phase.WAITING, List.of(), highest);
    }

    /** Returns this proposer with another value for its next proposal. */
    public Proposer<V> wanting(V other) {
        return new Proposer<>(other, ballot, phase, promises, highest);
    }

    /** Phase 1(a): selects a proposal number for its prepare requests. */
    public Proposer<V> prepare(NodeId self, Ballot promised) {
        Ballot above = promised.isAfter(highest) ? promised : highest;
        Ballot chosen = above.next(self);
        return new Proposer<>(wanted, chosen, Phase.PREPARING, List.of(), chosen);
    }

    /** Returns this proposer with an acceptor's response to its prepare request. Duplicates count once. */
    public Proposer<V> with(Promised<V> promise) {
        if (hasPromise(promise.acceptor())) {
            return this;
        }
        return new Proposer<>(wanted, ballot, phase, Lists.plus(promises, promise), highest);
    }

    /** Whether an acceptor has responded. */
    public boolean hasPromise(NodeId acceptor) {
        for (int place = 0; place < promises.size(); place++) {
            if (promises.get(place).acceptor().equals(acceptor)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the acceptors that have responded. */
    public List<NodeId> promisers() {
        return promises.stream().map(Promised::acceptor).toList();
    }

    /**
     * Phase 2(a): whether the proposer has a response to its prepare requests from a majority of acceptors. Its own
     * acceptor must be among them: that promise is durable before any accept request is sent, so that the number is not
     * used again after a crash.
     */
    public boolean mayPropose(int majority, NodeId self) {
        return phase == Phase.PREPARING && promises.size() >= majority && hasPromise(self);
    }

    /** Phase 2(a): starts to send accept requests. */
    public Proposer<V> propose() {
        return new Proposer<>(wanted, ballot, Phase.ACCEPTING, promises, highest);
    }

    /**
     * P2c: the value of the highest-numbered proposal among the responses, or any value if the responses reported no
     * proposals.
     */
    public V value() {
        return top().acceptedValue().orElse(wanted);
    }

    /** P2c: the response that reports the highest-numbered proposal; any of them if none reports one. */
    Promised<V> top() {
        Promised<V> top = promises.get(0);
        for (Promised<V> promise : promises) {
            top = promise.acceptedBallot().isAfter(top.acceptedBallot()) ? promise : top;
        }
        return top;
    }

    /** Section 2.4: abandons the proposal because an acceptor has promised a higher number. */
    public Proposer<V> preempted(Ballot higher) {
        return new Proposer<>(wanted, ballot, Phase.WAITING, List.of(), higher.isAfter(highest) ? higher : highest);
    }
}
