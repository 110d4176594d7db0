package dev.drydock.engine.node;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.Hosting;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Sessions;
import dev.drydock.protocol.StateMachine;
import dev.drydock.protocol.TimerName;
import dev.drydock.protocol.Watchers;
import java.util.List;
import java.util.Optional;

/**
 * Carries out the effects of one node's protocol in order, and enforces the rule on which the safety of every protocol
 * depends: messages and answers that follow a write in the same step are sent only when that write is durable. A crash
 * discards those that still wait. After a halt, the remaining effects of the step are ignored.
 *
 * <p>It also holds the node's state machine and client sessions. All drivers of nodes use this class, each with its own
 * {@link NodeWorld}.
 *
 * @param <M> the protocol's messages
 */
public final class NodeEffects<M extends Message> implements Effects<M> {
    /** More sessions than a run has clients, so that no client's session is dropped. */
    private static final int SESSIONS = 1 << 20;

    private final NodeWorld<M> world;
    private HeldEffects held = new HeldEffects();
    private Sessions sessions;

    /** Whether commands that the node does not answer are applied only when its state is needed. */
    private boolean defers;

    /** Number of the last write since the node started; 0 if there was none. */
    private long written;

    /** Number of the write for which the rest of this step waits; 0 if it does not wait. */
    private long awaited;

    private String haltReason;

    /** Null unless an invariant looks at effects. */
    private EffectWatch watch;

    /** Creates the effects of a node that has not started; call {@link #reset} before the first step. */
    public NodeEffects(NodeWorld<M> world) {
        this.world = world;
    }

    /** Discards held-back effects and applied commands, as a crash does, and continues with an empty state machine. */
    public void reset(StateMachine machine) {
        held.clear();
        sessions = new Sessions(machine, SESSIONS);
        defers = false;
        written = 0;
        if (watch != null) {
            watch.reset();
        }
        endStep();
    }

    /** Collects what these invariants need to know about effects, for {@link #seen}. */
    public void watchFor(List<? extends Invariant<?>> invariants) {
        watch = invariants.stream().anyMatch(Watchers::seesEffects) ? new EffectWatch(invariants, world) : null;
    }

    /**
     * Returns what invariants must see of the step that has just run; null if there is nothing. Call it after every step.
     *
     * @param input null for a boot
     * @param state the state after the step
     */
    public SeenEffects seen(Input<M> input, Object state) {
        return watch == null ? null : watch.endStep(input, state);
    }

    /**
     * Like {@link #reset}, for a driver that never looks at the state machine itself and does not mind when the work is
     * done. A {@link KeyValueStore} is then brought up to date only for an answer or a snapshot.
     */
    public void resetUnobserved(StateMachine machine) {
        reset(machine);
        defers = machine instanceof KeyValueStore;
    }

    /**
     * Continues after a {@link #reset} with one more unfinished write, for which nothing is held back. Writes count from 1.
     *
     * @param appended its records; none for a checkpoint
     */
    public void continueWriting(List<JournalRecord> appended) {
        written++;
        if (watch != null) {
            appended.forEach(record -> watch.appends(written, record, 0));
        }
    }

    /** Returns the state machine with its sessions, as {@link #restore} takes them. */
    public Bytes snapshot() {
        return sessions.snapshot();
    }

    /** Continues with what another node's effects hold: held-back effects, the state machine and its sessions. */
    public void continueFrom(NodeEffects<M> other) {
        held = other.held;
        sessions = other.sessions;
        written = other.written;
    }

    /** Whether the protocol has halted the node in the current step. */
    public boolean halts() {
        return haltReason != null;
    }

    /** Holds back the messages and answers of the next step until this write is durable; with 0, none. */
    public void holdUntil(long write) {
        awaited = write;
    }

    /** Ends a step. Returns the reason if the node must halt, otherwise null. */
    public String endStep() {
        String reason = haltReason;
        haltReason = null;
        awaited = 0;
        return reason;
    }

    /** Carries out the effects that were held back for writes up to this number, which are now durable. */
    public void release(long durable) {
        while (held.isReady(durable)) {
            Object to = held.receiver();
            Object content = held.content();
            held.remove();
            carryOut(to, content);
        }
    }

    @SuppressWarnings("unchecked") // The methods below pair each kind of receiver with its kind of content.
    private void carryOut(Object to, Object content) {
        if (to instanceof NodeId node) {
            world.send(node, (M) content);
        } else if (to instanceof ClientRequest request) {
            world.answer(request, (Result) content);
        } else if (to instanceof RequestId request) {
            world.reply(request, (Reply) content);
        } else {
            world.follow((Input<M>) content);
        }
    }

    private void sendOrHold(Object to, Object content) {
        if (haltReason != null) {
            return;
        }
        if (awaited > 0) {
            held.add(awaited, to, content);
        } else {
            carryOut(to, content);
        }
    }

    @Override
    public void persist(JournalRecord record) {
        if (haltReason == null) {
            long number = world.append(record);
            if (watch != null) {
                watch.appends(number, record, world.durable());
            }
            wrote(number);
        }
    }

    @Override
    public void checkpoint(List<JournalRecord> records) {
        if (haltReason == null) {
            wrote(world.replace(records));
        }
    }

    private void wrote(long number) {
        if (number == NodeWorld.FULL) {
            haltReason = "its disk is full";
        } else {
            written = number;
            awaitPersisted();
        }
    }

    @Override
    public void awaitPersisted() {
        if (isWriting()) {
            awaited = written;
        }
    }

    private boolean isWriting() {
        return world.durable() < written;
    }

    @Override
    public void notifyPersisted(long token) {
        if (haltReason != null) {
            return;
        }
        Input<M> notice = new Input.Persisted<>(token);
        if (isWriting()) {
            held.add(written, this, notice);
        } else {
            world.follow(notice);
        }
    }

    @Override
    public void send(NodeId to, M message) {
        if (watch != null && haltReason == null) {
            watch.sends(to, message, awaited);
        }
        if (haltReason == null && awaited == 0) {
            world.send(to, message);
        } else {
            sendOrHold(to, message);
        }
    }

    @Override
    public void reply(RequestId request, Reply reply) {
        sendOrHold(request, reply);
    }

    @Override
    public void read(ClientRequest request) {
        if (haltReason == null) {
            sendOrHold(request, sessions.read(request));
        }
    }

    @Override
    public void apply(long index, ClientRequest request) {
        if (haltReason == null) {
            world.applying(index, request);
            if (defers && request.command() instanceof KeyValueCommand) {
                sessions.applyLater(request);
            } else {
                sessions.apply(request);
            }
        }
    }

    @Override
    public void applyAndReply(long index, ClientRequest request) {
        if (haltReason == null) {
            world.applying(index, request);
            sendOrHold(request, sessions.apply(request));
        }
    }

    @Override
    public void takeSnapshot(long token) {
        if (haltReason == null) {
            Bytes snapshot = sessions.snapshot();
            world.took(snapshot);
            world.follow(new Input.SnapshotTaken<>(token, snapshot));
        }
    }

    @Override
    public void restore(Bytes snapshot) {
        if (haltReason == null) {
            sessions.restore(snapshot);
            world.restored(snapshot);
        }
    }

    @Override
    public void readClock() {
        if (haltReason == null) {
            world.readClock();
        }
    }

    @Override
    public void drawNonce() {
        if (haltReason == null) {
            world.drawNonce();
        }
    }

    @Override
    public void setTimer(TimerName timer, long minNanos, long maxNanos) {
        if (haltReason == null) {
            if (watch != null) {
                watch.setsTimer(timer, minNanos, maxNanos);
            }
            world.setTimer(timer, minNanos, maxNanos);
        }
    }

    @Override
    public void cancelTimer(TimerName timer) {
        if (haltReason == null) {
            if (watch != null) {
                watch.cancelsTimer(timer);
            }
            world.cancelTimer(timer);
        }
    }

    @Override
    public void note(Note note) {
        if (haltReason == null) {
            world.note(note);
        }
    }

    @Override
    public void halt(String reason) {
        if (haltReason == null) {
            haltReason = reason;
        }
    }

    @Override
    public void count(String name, long amount) {
        if (haltReason == null) {
            world.count(name, amount);
        }
    }

    @Override
    public Optional<Hosting> hosting() {
        return world.hosting();
    }
}
