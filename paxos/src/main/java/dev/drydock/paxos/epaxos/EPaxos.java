package dev.drydock.paxos.epaxos;

import dev.drydock.paxos.epaxos.EPaxosMessage.Accept;
import dev.drydock.paxos.epaxos.EPaxosMessage.AcceptReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.Commit;
import dev.drydock.paxos.epaxos.EPaxosMessage.Deferred;
import dev.drydock.paxos.epaxos.EPaxosMessage.Fetch;
import dev.drydock.paxos.epaxos.EPaxosMessage.Nack;
import dev.drydock.paxos.epaxos.EPaxosMessage.Ping;
import dev.drydock.paxos.epaxos.EPaxosMessage.Pong;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAccept;
import dev.drydock.paxos.epaxos.EPaxosMessage.PreAcceptReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.Prepare;
import dev.drydock.paxos.epaxos.EPaxosMessage.PrepareReply;
import dev.drydock.paxos.epaxos.EPaxosMessage.Progress;
import dev.drydock.paxos.epaxos.EPaxosMessage.Snapshot;
import dev.drydock.paxos.epaxos.EPaxosMessage.TryPreAccept;
import dev.drydock.paxos.epaxos.EPaxosMessage.TryPreAcceptReply;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Start;

/**
 * Egalitarian Paxos. Every replica serves any client, as the command leader of its commands. This class passes each
 * input to the rules that handle it:
 *
 * <ul>
 *   <li>{@link PreAcceptance}: Phase 1; {@link Acceptance}: Phase 2; {@link Commitment}: the commit phase
 *   <li>{@link Execution}: the execution algorithm; {@link QuorumChoice}: the quorums of a thrifty replica
 *   <li>{@link ExplicitPrepare} and {@link TryPreAcceptance}: recovery
 *   <li>{@link Timeouts}: timers; {@link CatchUp}: fetching missing instances; {@link Checkpointing}: dropping executed
 *     instances; {@link Boot}: start from the journal
 * </ul>
 */
public final class EPaxos implements Protocol<EPaxosState, EPaxosMessage> {
    private final Execution execution = new Execution();
    private final Commitment commitment;
    private final Acceptance acceptance;
    private final PreAcceptance preAcceptance;
    private final ExplicitPrepare explicitPrepare;
    private final TryPreAcceptance tryPreAcceptance;
    private final Timeouts timeouts;
    private final CatchUp catchUp;
    private final Checkpointing checkpointing;
    private final Boot boot;
    private final QuorumChoice choice;

    /** Creates EPaxos with these options. */
    public EPaxos(EPaxosOptions options) {
        commitment = new Commitment(execution);
        acceptance = new Acceptance(commitment);
        preAcceptance = new PreAcceptance(options, acceptance, commitment);
        tryPreAcceptance = new TryPreAcceptance(acceptance);
        explicitPrepare = new ExplicitPrepare(acceptance, tryPreAcceptance);
        timeouts = new Timeouts(options, preAcceptance, acceptance, explicitPrepare, tryPreAcceptance);
        catchUp = new CatchUp(commitment);
        checkpointing = new Checkpointing(options, execution);
        choice = new QuorumChoice(options, timeouts);
        boot = new Boot(execution, preAcceptance, acceptance, timeouts, choice);
    }

    @Override
    public EPaxosState start(Start start, Effects<EPaxosMessage> effects) {
        Step step = new Step(Boot.empty(start), effects);
        boot.start(step, start);
        return step.end();
    }

    @Override
    public EPaxosState step(EPaxosState state, Input<EPaxosMessage> input, Effects<EPaxosMessage> effects) {
        Step step = new Step(state, effects);
        switch (input) {
            case Input.Receive<EPaxosMessage> receive -> {
                if (Boot.isPeer(state, receive.from())) {
                    onMessage(step, receive.from(), receive.message());
                }
            }
            case Input.Timeout<EPaxosMessage> timeout -> onTimeout(step, (EPaxosTimer) timeout.timer());
            case Input.Request<EPaxosMessage> request -> preAcceptance.onRequest(step, request.request());
            case Input.Persisted<EPaxosMessage> persisted -> onPersisted(step, persisted.token());
            case Input.SnapshotTaken<EPaxosMessage> taken ->
                checkpointing.onSnapshotTaken(step, taken.token(), taken.snapshot());
            case Input.ClockReading<EPaxosMessage> reading -> choice.onClockReading(step, reading.nanos());
        }
        execution.onKnown(step, state);
        tryPreAcceptance.reviewAll(step);
        preAcceptance.proposeLost(step);
        checkpointing.beginWhenDue(step);
        return step.end();
    }

    private void onPersisted(Step step, long token) {
        if (WriteToken.isCheckpoint(token)) {
            checkpointing.onPersisted(step, WriteToken.number(token));
        } else {
            commitment.onPersisted(step, WriteToken.number(token));
        }
    }

    private void onTimeout(Step step, EPaxosTimer timer) {
        switch (timer) {
            case RESEND -> {
                timeouts.onResendTimeout(step);
                catchUp.onResendTimeout(step);
                choice.beginRound(step);
            }
            case RECOVERY -> timeouts.onRecoveryTimeout(step);
            case PING -> choice.onPingTimeout(step);
        }
    }

    private void onMessage(Step step, NodeId from, EPaxosMessage message) {
        switch (message) {
            case PreAccept m -> preAcceptance.onPreAccept(step, from, m);
            case PreAcceptReply m -> preAcceptance.onPreAcceptReply(step, from, m);
            case Accept m -> acceptance.onAccept(step, from, m);
            case AcceptReply m -> acceptance.onAcceptReply(step, from, m);
            case Commit m -> catchUp.onCommit(step, m);
            case Prepare m -> explicitPrepare.onPrepare(step, from, m);
            case PrepareReply m -> explicitPrepare.onPrepareReply(step, from, m);
            case TryPreAccept m -> tryPreAcceptance.onTryPreAccept(step, from, m);
            case TryPreAcceptReply m -> tryPreAcceptance.onReply(step, from, m);
            case Deferred m -> tryPreAcceptance.onDeferred(step, m);
            case Nack m -> timeouts.onNack(step, from, m);
            case Progress m -> catchUp.onProgress(step, from, m);
            case Fetch m -> catchUp.onFetch(step, from, m);
            case Ping m -> choice.onPing(step, from, m);
            case Pong m -> choice.onPong(step, from, m);
            case Snapshot m -> checkpointing.onSnapshot(step, m);
        }
    }
}
