package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.Ballot;
import dev.drydock.paxos.epaxos.Attempt.Accepting;
import dev.drydock.paxos.epaxos.Attempt.Committing;
import dev.drydock.paxos.epaxos.Attempt.Deferring;
import dev.drydock.paxos.epaxos.Attempt.PreAccepting;
import dev.drydock.paxos.epaxos.Attempt.Preparing;
import dev.drydock.paxos.epaxos.Attempt.TryPreAccepting;
import dev.drydock.paxos.epaxos.EPaxosMessage.Nack;
import dev.drydock.paxos.epaxos.EPaxosState.Rounds;
import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Handles a replica's timers: repeats unanswered messages, and recovers instances that other replicas seem to have
 * abandoned (section 4.6: "if a replica times out waiting for the commit for an instance").
 *
 * <p>Every replica draws its recovery timeouts at random, so that two replicas seldom recover an instance at the same
 * time. If they do, the greater ballot continues and the lesser is abandoned until the next timeout.
 */
final class Timeouts {
    /** Maximum number of recoveries that a replica starts at a time. */
    private static final int RECOVERIES = 128;

    /** Maximum number of attempts that a replica repeats at a time. */
    private static final int REPEATS = 512;

    private final EPaxosOptions options;
    private final PreAcceptance preAcceptance;
    private final Acceptance acceptance;
    private final ExplicitPrepare explicitPrepare;
    private final TryPreAcceptance tryPreAcceptance;

    Timeouts(
            EPaxosOptions options,
            PreAcceptance preAcceptance,
            Acceptance acceptance,
            ExplicitPrepare explicitPrepare,
            TryPreAcceptance tryPreAcceptance) {
        this.options = options;
        this.preAcceptance = preAcceptance;
        this.acceptance = acceptance;
        this.explicitPrepare = explicitPrepare;
        this.tryPreAcceptance = tryPreAcceptance;
    }

    void startTimers(Step step) {
        startResendTimer(step);
        startRecoveryTimer(step);
    }

    private void startResendTimer(Step step) {
        long nanos = options.resend().toNanos();
        step.effects().setTimer(EPaxosTimer.RESEND, nanos, nanos);
    }

    private void startRecoveryTimer(Step step) {
        step.effects()
                .setTimer(
                        EPaxosTimer.RECOVERY,
                        options.recoveryTimeout().minNanos(),
                        options.recoveryTimeout().maxNanos());
    }

    void onResendTimeout(Step step) {
        startResendTimer(step);
        repeatAll(step);
    }

    /** Sends the messages of unfinished attempts to all replicas that have not answered. */
    void repeatAll(Step step) {
        // The original messages may not have been sent yet, because they are waiting for the disk.
        step.effects().awaitPersisted();
        List<Attempt> attempts = new ArrayList<>();
        step.state().attempts().forEach((key, attempt) -> attempts.add(attempt));
        attempts.sort(Comparator.comparingLong(
                attempt -> lastBitsFirst(attempt.instance().key())));
        step.explain(() -> EPaxosReasons.repeats(attempts.size()));
        for (int at = 0; at < Math.min(REPEATS, attempts.size()); at++) {
            repeat(step, attempts.get(at));
        }
    }

    /**
     * Puts the five last bits of a number first, then the five before them: the order in which waiting instances are
     * repeated.
     */
    private static long lastBitsFirst(long number) {
        long turned = 0;
        for (int shift = 0; shift < 60 && number >>> shift != 0; shift += 5) {
            turned |= (number >>> shift & 31) << (55 - shift);
        }
        return turned;
    }

    private void repeat(Step step, Attempt attempt) {
        switch (attempt) {
            case PreAccepting phase1 -> preAcceptance.onResend(step, phase1);
            case Committing written -> {
                // The write finishes by itself.
            }
            case Accepting phase2 -> acceptance.onResend(step, phase2);
            case Preparing preparing -> explicitPrepare.onResend(step, preparing);
            case TryPreAccepting trying -> tryPreAcceptance.onResend(step, trying);
            case Deferring deferring -> tryPreAcceptance.onResend(step, deferring);
        }
    }

    /**
     * Abandons an attempt because a greater ballot has been promised. The owner of that ballot continues with the
     * instance.
     */
    void onNack(Step step, NodeId from, Nack nack) {
        Attempt attempt = step.state().attempts().find(nack.instance().key());
        InstanceState known = step.state().instance(nack.instance());
        boolean overtaken = attempt != null && nack.promised().isAfter(attempt.ballot()) && !known.isCommitted();
        step.explain(() -> RecoveryReasons.isOvertaken(nack, from, overtaken));
        if (overtaken) {
            step.abandon(nack.instance());
            step.promise(nack.instance(), known.promised(nack.promised()));
        }
    }

    /** Recovers instances that had been seen when the timer last fired and are still not committed. */
    void onRecoveryTimeout(Step step) {
        startRecoveryTimer(step);
        Rounds rounds = step.state().rounds();
        List<Instance> late = late(step.state());
        step.become(step.state()
                .withRounds(new Rounds(rounds.count() + 1, step.state().spaces().highest())));
        if (late.isEmpty()) {
            step.explain(RecoveryReasons::nothingLate);
        }
        late.forEach(instance -> explicitPrepare.recover(step, instance));
    }

    /**
     * Returns the instances to recover now. If there are too many, those with the lowest ballots go first. Each recovery
     * raises the ballot, so those that wait for another instance cannot keep it from its turn.
     */
    private static List<Instance> late(EPaxosState state) {
        List<Instance> late = new ArrayList<>();
        for (int place = 0; place < state.replicas().size(); place++) {
            Space space = state.space(place);
            long last = state.rounds().seen().at(place);
            for (long number = space.committed() + 1; number <= last; number++) {
                Instance instance = state.replicas().instance(place, number);
                if (!space.isCommitted(number) && isAbandoned(state, instance)) {
                    late.add(instance);
                }
            }
        }
        if (late.size() <= RECOVERIES) {
            return late;
        }
        late.sort(Comparator.comparingLong(
                instance -> state.instance(instance).promised().round()));
        return late.subList(0, RECOVERIES);
    }

    /**
     * Whether there is no attempt for the instance here, or only a recovery that started before the timer last fired.
     */
    private static boolean isAbandoned(EPaxosState state, Instance instance) {
        Attempt attempt = state.attempts().find(instance.key());
        boolean recovery = attempt != null && !attempt.ballot().equals(Ballot.NONE);
        return attempt == null || (recovery && attempt.since() < state.rounds().count());
    }
}
