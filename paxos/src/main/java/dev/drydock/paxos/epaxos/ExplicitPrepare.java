package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.Attempt.Candidate;
import dev.drydock.paxos.epaxos.Attempt.Committing;
import dev.drydock.paxos.epaxos.Attempt.Deferring;
import dev.drydock.paxos.epaxos.Attempt.Preparing;
import dev.drydock.paxos.epaxos.EPaxosMessage.Nack;
import dev.drydock.paxos.epaxos.EPaxosMessage.Prepare;
import dev.drydock.paxos.epaxos.EPaxosMessage.PrepareReply;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.SharedList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Explicit Prepare: recovers an instance whose command leader may have failed (section 4.6, Figure 3). The rules are
 * those of EPaxos*, whose recovery is proved correct with the small fast quorum; the paper's Figure 3 is not. If a
 * command certainly was not committed on the fast path, the paper runs Phase 1 again, but EPaxos* makes the instance a
 * no-op. The client, or the command leader if it is alive, then proposes the command again in another instance.
 */
final class ExplicitPrepare {
    private final Acceptance acceptance;
    private final TryPreAcceptance tryPreAcceptance;

    ExplicitPrepare(Acceptance acceptance, TryPreAcceptance tryPreAcceptance) {
        this.acceptance = acceptance;
        this.tryPreAcceptance = tryPreAcceptance;
    }

    /** Increments the ballot and sends Prepare to all replicas, itself included (Figure 3, steps 25 and 26). */
    void recover(Step step, Instance instance) {
        InstanceState known = step.state().instance(instance);
        Ballot ballot = known.promised().next(step.replicas().self());
        step.explain(() -> RecoveryReasons.recovers(instance, ballot));
        PrepareReply own = new PrepareReply(instance, ballot, known, isCommandLeader(step, instance));
        step.promise(instance, known.promised(ballot));
        step.sendToPeers(new Prepare(instance, ballot));
        Preparing begun = new Preparing(
                instance,
                step.state().rounds().count(),
                ballot,
                step.self(),
                SharedList.<PrepareReply>empty().append(own));
        step.attempt(begun);
        decide(step, begun);
    }

    /**
     * Replies with what this replica knows if the ballot is greater than any that it takes part in (Figure 3, steps 42
     * to 44).
     */
    void onPrepare(Step step, NodeId from, Prepare message) {
        Instance instance = message.instance();
        if (step.answersDecided(from, instance)) {
            step.explain(() -> EPaxosReasons.alreadyDecided(from, instance));
            return;
        }
        if (step.attempt(instance, Ballot.NONE, Committing.class).isPresent()) {
            step.explain(() -> RecoveryReasons.isWritingDecision(instance));
            // The instance is being committed. The Commit message follows when it is durable.
            return;
        }
        InstanceState known = step.state().instance(instance);
        if (known.promised().isAfter(message.ballot())) {
            step.explain(() -> EPaxosReasons.refuses(instance, known.promised()));
            step.send(from, new Nack(instance, known.promised()));
            return;
        }
        step.explain(() -> RecoveryReasons.joins(instance, message.ballot(), known));
        if (known.promised().equals(message.ballot())) {
            step.effects().awaitPersisted();
        } else {
            step.abandon(instance);
            step.promise(instance, known.promised(message.ballot()));
        }
        step.send(from, new PrepareReply(instance, message.ballot(), known, isCommandLeader(step, instance)));
    }

    /**
     * Whether this replica is the instance's command leader, which would know if it had committed it, even after a
     * crash.
     */
    private static boolean isCommandLeader(Step step, Instance instance) {
        return instance.replica().equals(step.replicas().self());
    }

    void onPrepareReply(Step step, NodeId from, PrepareReply reply) {
        step.heardOf(reply.known().attributes().deps());
        if (!isAwaited(step, from, reply)) {
            step.explain(() -> EPaxosReasons.needsNoAnswer(reply.instance()));
        }
        step.attempt(reply.instance(), reply.ballot(), Preparing.class)
                .filter(attempt -> (attempt.answered() & step.bit(from)) == 0)
                .ifPresent(attempt -> {
                    Preparing counted = new Preparing(
                            attempt.instance(),
                            attempt.since(),
                            attempt.ballot(),
                            attempt.answered() | step.bit(from),
                            attempt.replies().append(reply));
                    step.attempt(counted);
                    decide(step, counted);
                });
        step.attempt(reply.instance(), reply.ballot(), Deferring.class)
                .filter(attempt -> (attempt.answered() & step.bit(from)) == 0)
                .ifPresent(attempt -> decideLate(step, attempt, reply));
    }

    private static boolean isAwaited(Step step, NodeId from, PrepareReply reply) {
        Attempt attempt = step.state().attempts().find(reply.instance().key());
        return (attempt instanceof Preparing || attempt instanceof Deferring)
                && attempt.ballot().equals(reply.ballot())
                && (attempt.answered() & step.bit(from)) == 0;
    }

    void onResend(Step step, Attempt attempt) {
        step.sendToPeers(attempt.answered(), new Prepare(attempt.instance(), attempt.ballot()));
    }

    /**
     * Decides what to do once a majority has replied (Figure 3, steps 27 to 41). Committed instances are reported by
     * Commit, so they do not appear here.
     */
    private void decide(Step step, Preparing attempt) {
        if (Long.bitCount(attempt.answered()) < step.replicas().slowQuorum()) {
            if (attempt.answered() != step.self()) {
                step.explain(() ->
                        RecoveryReasons.countsReplies(attempt, step.replicas().slowQuorum()));
            }
            return;
        }
        Instance instance = attempt.instance();
        List<PrepareReply> replies = attempt.replies().toList();
        Optional<InstanceState> accepted = accepted(replies);
        List<PrepareReply> unchanged = unchanged(replies);
        int enough = replies.size() - step.replicas().maxFastFailures();
        if (accepted.isPresent()) {
            // If some reply has the status accepted: Paxos-Accept that value.
            step.explain(() -> RecoveryReasons.finishesAccepted(instance, accepted.get()));
            acceptance.accept(step, instance, attempt.ballot(), accepted.get().value());
        } else if (replies.stream().anyMatch(PrepareReply::leads)) {
            // The command leader has not committed it and, having promised this ballot, never will.
            step.explain(() -> RecoveryReasons.leaderHasNotCommitted(instance));
            noOp(step, instance, attempt.ballot());
        } else if (!unchanged.isEmpty() && unchanged.size() >= enough) {
            // Enough replicas pre-accepted it unchanged that it may have been committed on the fast path.
            InstanceState proposed = unchanged.get(0).known();
            Candidate candidate = new Candidate(
                    attempt.ballot(),
                    attempt.answered(),
                    unchanged.size(),
                    proposed.command().orElseThrow(),
                    proposed.attributes());
            step.explain(() -> RecoveryReasons.mayBeCommitted(instance, candidate));
            tryPreAcceptance.begin(step, instance, candidate);
        } else {
            // No fast quorum can have pre-accepted it unchanged, or no replica knows the command.
            step.explain(() -> RecoveryReasons.cannotBeCommitted(instance, unchanged.size()));
            noOp(step, instance, attempt.ballot());
        }
    }

    /** Returns the value accepted in the greatest ballot. */
    private static Optional<InstanceState> accepted(List<PrepareReply> replies) {
        return replies.stream()
                .map(PrepareReply::known)
                .filter(known -> known.status() == Status.ACCEPTED)
                .reduce((one, other) -> other.accepted().isAfter(one.accepted()) ? other : one);
    }

    private static List<PrepareReply> unchanged(List<PrepareReply> replies) {
        Predicate<PrepareReply> unchanged = reply -> reply.known().isUnchanged();
        return replies.stream().filter(unchanged).toList();
    }

    /**
     * Uses a late reply to finish a waiting recovery: it contains an accepted value, or is from the command leader,
     * which is alive.
     */
    private void decideLate(Step step, Deferring attempt, PrepareReply reply) {
        if (reply.known().status() == Status.ACCEPTED) {
            step.explain(() -> RecoveryReasons.finishesAccepted(attempt.instance(), reply.known()));
            acceptance.accept(
                    step, attempt.instance(), attempt.ballot(), reply.known().value());
        } else if (reply.leads()) {
            step.explain(() -> RecoveryReasons.leaderHasNotCommitted(attempt.instance()));
            noOp(step, attempt.instance(), attempt.ballot());
        }
    }

    private void noOp(Step step, Instance instance, Ballot ballot) {
        acceptance.accept(step, instance, ballot, Value.noOp(step.replicas().size()));
    }
}
