package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.Attempt.Accepting;
import dev.drydock.paxos.epaxos.EPaxosMessage.Accept;
import dev.drydock.paxos.epaxos.EPaxosMessage.AcceptReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.Nack;
import dev.drydock.protocol.NodeId;

/** Phase 2, Paxos-Accept: the slow path, and the end of every recovery (section 4.3.1, Figure 2). */
final class Acceptance {
    private final Commitment commitment;

    Acceptance(Commitment commitment) {
        this.commitment = commitment;
    }

    /** Accepts a value and sends it to the other replicas to accept. */
    void accept(Step step, Instance instance, Ballot ballot, Value value) {
        step.promise(instance, step.state().instance(instance).accepted(ballot, value));
        Accepting begun = new Accepting(instance, step.state().rounds().count(), ballot, step.self());
        step.attempt(begun);
        // A recovery suggests that some replica is down, so it asks all.
        long spared = ballot.equals(Ballot.NONE) ? step.state().thrift().sparedSlow() : 0;
        step.sendToPeers(spared, new Accept(instance, ballot, value));
        decide(step, begun);
    }

    /** Accepts a value unless this replica has promised a greater ballot. */
    void onAccept(Step step, NodeId from, Accept message) {
        Instance instance = message.instance();
        if (step.answersDecided(from, instance)) {
            step.explain(() -> EPaxosReasons.alreadyDecided(from, instance));
            return;
        }
        InstanceState state = step.state().instance(instance);
        if (state.promised().isAfter(message.ballot())) {
            step.explain(() -> EPaxosReasons.refuses(instance, state.promised()));
            step.send(from, new Nack(instance, state.promised()));
            return;
        }
        boolean again = state.status() == Status.ACCEPTED && state.accepted().equals(message.ballot());
        step.explain(() -> EPaxosReasons.accepts(instance, message.ballot(), message.value(), again));
        if (again) {
            step.effects().awaitPersisted();
        } else {
            step.heardOf(message.value().attributes().deps());
            step.abandon(instance);
            step.promise(instance, state.accepted(message.ballot(), message.value()));
        }
        step.send(from, new AcceptReply(instance, message.ballot()));
    }

    void onAcceptReply(Step step, NodeId from, AcceptReply reply) {
        step.attemptWithout(from, reply.instance(), reply.ballot(), Accepting.class)
                .ifPresent(attempt -> {
                    Accepting counted = new Accepting(
                            attempt.instance(), attempt.since(), attempt.ballot(), attempt.answered() | step.bit(from));
                    step.attempt(counted);
                    decide(step, counted);
                });
    }

    /** Resumes phase 2 at the command leader after a crash. */
    void resume(Step step, Instance instance) {
        step.attempt(new Accepting(instance, step.state().rounds().count(), Ballot.NONE, step.self()));
    }

    void onResend(Step step, Accepting attempt) {
        Value value = step.state().instance(attempt.instance()).value();
        step.sendToPeers(attempt.answered(), new Accept(attempt.instance(), attempt.ballot(), value));
    }

    /** Upon receiving AcceptReplies from a majority, itself included: commit. */
    private void decide(Step step, Accepting attempt) {
        if (Long.bitCount(attempt.answered()) >= step.replicas().slowQuorum()) {
            step.explain(() -> EPaxosReasons.commits(step.replicas(), attempt));
            Instance instance = attempt.instance();
            commitment.decide(step, instance, step.state().instance(instance).value());
        } else if (attempt.answered() != step.self()) {
            step.explain(() -> EPaxosReasons.countsAcceptance(step.replicas(), attempt));
        }
    }
}
