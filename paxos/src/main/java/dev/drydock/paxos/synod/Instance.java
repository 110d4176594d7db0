package dev.drydock.paxos.synod;

import dev.drydock.paxos.log.Value;
import java.util.Optional;

/**
 * A node's part in one instance of the Synod: acceptor and learner, and also proposer if it has something to propose.
 */
public record Instance(Acceptor<Value> acceptor, Optional<Proposer<Value>> proposer, Learner<Value> learner) {
    /** An instance in which nothing has happened. */
    public static final Instance FRESH = new Instance(Acceptor.fresh(), Optional.empty(), Learner.idle());

    @SuppressWarnings("ReferenceEquality") // an acceptor that does not change returns itself
    Instance with(Acceptor<Value> changed) {
        return changed == acceptor ? this : new Instance(changed, proposer, learner);
    }

    Instance with(Proposer<Value> changed) {
        return new Instance(acceptor, Optional.of(changed), learner);
    }

    Instance withoutProposer() {
        return new Instance(acceptor, Optional.empty(), learner);
    }

    Instance with(Learner<Value> changed) {
        return new Instance(acceptor, proposer, changed);
    }
}
