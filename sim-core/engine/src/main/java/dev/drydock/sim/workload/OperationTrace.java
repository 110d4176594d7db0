package dev.drydock.sim.workload;

import dev.drydock.engine.client.Client.Setback;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.UnknownOutcome;
import dev.drydock.record.Action;
import dev.drydock.record.Operation;
import dev.drydock.record.course.GroupCondition;
import dev.drydock.record.course.OperationCause;
import dev.drydock.record.course.Setbacks;
import dev.drydock.sim.node.NodeWaits;
import java.util.function.ObjLongConsumer;

/** Follows the operations of one client process, one after the other, to find out what holds them up. */
final class OperationTrace {
    private final int site;
    private Diagnosis diagnosis;
    private GroupCondition condition;
    private AttemptTrace current = new AttemptTrace();

    /** The first attempt that has timed out and may still be answered, and why it is late; null if there is none. */
    private AttemptTrace earlier;

    private OperationCause late;

    /** Null until the operation has had a setback, or its time is asked for. */
    private Setbacks setbacks;

    private long began;
    private boolean writes;

    /** Why the network lost a message of the current attempt; null if it did not. */
    private OperationCause lost;

    /** Why a node turned the client away, and the trouble of the group at that time. */
    private OperationCause refusal;

    private OperationCause trouble;

    /** The node whose answer ended the operation; -1 if there is none, or if its time has been accounted for. */
    private int answerer;

    OperationTrace(int site) {
        this.site = site;
    }

    void begin(Diagnosis ofGroup, Action action, long now) {
        diagnosis = ofGroup;
        condition = ofGroup.condition;
        began = now;
        ofGroup.causes.load.begins(ofGroup.shard, now);
        writes = !(action instanceof Action.Read);
        answerer = -1;
        earlier = null;
    }

    void send(int node, long now) {
        if (setbacks != null) {
            setbacks.retry(now);
        }
        current.send(node, now);
        current.site = site;
        current.writes = writes;
        diagnosis.sent(current);
        lost = null;
        refusal = OperationCause.REDIRECT;
        trouble = null;
    }

    /** Notes the node that the current attempt would have gone to if clients avoided none. */
    void prefers(int nearest, long now) {
        if (nearest != current.node && condition.silence(nearest, now - 1, now) == null) {
            current.detour = Math.max(
                    0, diagnosis.network.roundTrip(site, current.node) - diagnosis.network.roundTrip(site, nearest));
        }
    }

    /** Notes that a request or an answer arrives after all, this much later. */
    void resent(boolean answer, long nanos) {
        if (answer) {
            current.replyResent = nanos;
        } else {
            current.requestResent = nanos;
        }
    }

    void handled(NodeWaits at, long now) {
        AttemptTrace attempt = earlier != null && earlier.node == at.node() && earlier.handled < 0 ? earlier : current;
        if (attempt.node == at.node() && attempt.handled < 0) {
            attempt.handle(at, diagnosis, now);
            condition.asked(at.node(), now);
        }
    }

    void replied(Reply reply, NodeWaits at, long now) {
        // A node that no open attempt went to answers the oldest, which was passed on to it. Under a leader, it may be
        // a forgotten one.
        boolean passedOn = !current.waitsAt(at.node()) && (setbacks == null || !condition.hasLeaders());
        AttemptTrace attempt =
                earlier != null && earlier.waitsAt(passedOn ? earlier.node : at.node()) ? earlier : current;
        if (!(reply instanceof Reply.Answered answered)) {
            turnedAway(reply, at.node(), now);
        } else if (answered.result() instanceof UnknownOutcome) {
            trouble = condition.trouble(now);
        } else if (attempt.waitsAt(passedOn ? attempt.node : at.node())) {
            attempt.answer(at, diagnosis, now);
            condition.reached(attempt.handled, now);
            if (writes && setbacks == null) {
                condition.served(attempt.handled, now);
            }
        }
    }

    private void turnedAway(Reply reply, int node, long now) {
        if (earlier != null && earlier.waitsAt(node) && !current.waitsAt(node)) {
            earlier = null;
        }
        if (current.waitsAt(node)) {
            current.turnedAway = true;
            current.withheld = now - current.handled;
            current.unsent = diagnosis.unsent(node, site);
        }
        trouble = condition.trouble(now);
        if (reply instanceof Reply.Refused(String reason)) {
            refusal = OperationCause.REFUSED;
            condition.rules().quote(refusal, reason);
        } else if (condition.handsOver(node)) {
            refusal = condition.ofHandover();
        }
    }

    /** Handles an attempt that is not sent, because the client has no session with its node. */
    void disconnected(long now) {
        current.turnedAway = true;
        refusal = OperationCause.RECONNECT;
        trouble = condition.trouble(now);
    }

    /** Handles an attempt whose connection was reset or refused. */
    void closed(long now) {
        current.turnedAway = true;
        refusal = OperationCause.CONNECTION_CLOSED;
        trouble = condition.trouble(now);
    }

    /** Handles the loss of a message, to or from this endpoint of the client. */
    void lose(boolean answer, int site) {
        if (answer && earlier != null && earlier.answered >= 0 && current.answered < 0) {
            earlier = null;
        } else {
            lost = diagnosis.loss(site, current.node);
        }
    }

    void setBack(Setback setback, long now) {
        diagnosis.hadSilence |= setback == Setback.TIMED_OUT || setback == Setback.CLOSED;
        if (setback != Setback.TIMED_OUT) {
            OperationCause slow = diagnosis.ofRefusal(current, now);
            if (slow != null && slow.isOverload()) {
                // A queue made the reply late, but the reply is why the request is sent again.
                setbacks().spend(slow, now);
                slow = null;
            }
            setbacks().turnedAway(slow == null ? refusal : slow, trouble, now);
            return;
        }
        OperationCause cause = lost != null ? lost : condition.silence(current.node, current.sent, now);
        boolean pending = cause == null || cause == OperationCause.NODE_FROZEN || cause == OperationCause.NODE_CUT_OFF;
        boolean deposed = cause == OperationCause.DEPOSED || cause == OperationCause.NODE_DEPOSED;
        if ((cause == null || deposed) && diagnosis.isStalled(current, now)) {
            cause = OperationCause.NODE_STALLED;
        }
        cause = cause == null ? diagnosis.ofSilence(current, now) : cause;
        if (earlier != null && condition.isGone(earlier.node, earlier.sent)) {
            earlier = null;
        }
        if (pending && lost == null && !current.turnedAway && earlier == null) {
            setbacks().mark();
            earlier = current;
            late = cause;
            current = new AttemptTrace();
            current.send(-1, now);
        }
        setbacks().timedOut(cause, now);
    }

    /** Handles a node's reply that it cannot tell the outcome, which ends the operation. */
    void toldUnknown(String reason, long now) {
        condition.rules().quote(OperationCause.UNKNOWN_OUTCOME, reason);
        earlier = null;
        setbacks().turnedAway(OperationCause.UNKNOWN_OUTCOME, trouble, now);
    }

    /** Returns when the current attempt was sent. */
    long sentAt() {
        return current.sent;
    }

    /** Notes that the calling service gives the operation up. */
    void expired(long now) {
        diagnosis.causes.expired(now - began);
    }

    /** Handles the crash or isolation of the client, which ends the operation. */
    void dropped(long now) {
        earlier = null;
        setbacks().turnedAway(OperationCause.CLIENT_GONE, null, now);
    }

    /** Reports the time so far by cause. That of an attempt under way belongs to what a timeout would name now. */
    void split(boolean awaiting, long now, ObjLongConsumer<OperationCause> into) {
        OperationCause open = null;
        if (awaiting) {
            open = lost != null ? lost : condition.silence(current.node, current.sent, now);
            open = open == null ? diagnosis.ofSilence(current, now) : open;
        }
        boolean untouched = setbacks == null;
        account(now, true).report(open, now, into);
        if (untouched) {
            release();
        }
    }

    void answeredBy(int node) {
        answerer = node;
    }

    /** Counts an operation that has ended. It must be {@linkplain #release released} before the next begins. */
    void ended(Operation operation, long now) {
        if (answerer < 0) {
            giveUp(now);
        }
        if (setbacks != null) {
            setbacks.count(operation);
        }
        if (diagnosis.causes.takes(operation)) {
            account(now, true).split();
        }
    }

    /** Returns what held up an operation that has just been answered; empty if nothing did. */
    String delay(long now) {
        return setbacks == null && diagnosis.isOrdinary(current, now)
                ? ""
                : account(now, false).text();
    }

    void release() {
        if (setbacks != null) {
            diagnosis.release(setbacks);
            setbacks = null;
        }
    }

    private void giveUp(long now) {
        if (earlier != null) {
            setbacks.blameMarked(earlier.node, earlier.sent, late, now);
        }
        setbacks().giveUp(now);
    }

    /** Accounts for the time of the attempt that was answered, unless that has been done. */
    private Setbacks account(long now, boolean measured) {
        Setbacks all = setbacks();
        if (answerer >= 0 && earlier != null && earlier.answerer == answerer && earlier.answered >= 0) {
            all.rewind();
            diagnosis.times.split(earlier, all, now, measured);
        } else if (answerer >= 0 && current.answerer == answerer && current.answered >= 0) {
            diagnosis.times.split(current, all, now, measured);
        } else if (answerer >= 0) {
            // The answer fits no open attempt, as when a node that thaws both turns a request away and answers it.
            OperationCause silence = current.node < 0 ? null : condition.silence(current.node, current.sent, now);
            if (silence != null) {
                all.spend(silence, now);
            }
            all.giveUp(now);
        }
        answerer = -1;
        return all;
    }

    private Setbacks setbacks() {
        if (setbacks == null) {
            setbacks = diagnosis.borrow(began);
        }
        return setbacks;
    }
}
