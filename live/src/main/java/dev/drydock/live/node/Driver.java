package dev.drydock.live.node;

import dev.drydock.engine.node.Deadlines;
import dev.drydock.engine.node.NodeClock;
import dev.drydock.engine.node.NodeEffects;
import dev.drydock.engine.node.NodeWorld;
import dev.drydock.live.journal.NodeJournal;
import dev.drydock.live.transport.Transport;
import dev.drydock.live.wire.Codec;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueStore;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TraceEvent.What;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;

/**
 * Runs one protocol as one node: passes it each input in turn and executes its effects. Only the loop uses it.
 * Invariants are not checked here, because they need the states of all nodes; the history is checked after the run.
 *
 * @param <S> the state of the protocol
 * @param <M> the protocol's messages
 */
final class Driver<S, M extends Message> {
    private final Protocol<S, M> protocol;
    private final Components<M> components;
    private final NodeEvents events;
    private final StepTimes times;
    private final NodeEffects<M> effects = new NodeEffects<>(new World());
    private final SplittableRandom random = new SplittableRandom();

    /** Active timers, by {@link System#nanoTime}. */
    private final Deadlines timers = new Deadlines();

    /** Inputs that result from the node's own steps. */
    private final Queue<Input<M>> following = new ArrayDeque<>();

    /** Number of the last durable write. */
    private long durable;

    private long appended;

    /** The last record of the write for which messages wait; no more than {@link #durable} if they do not. */
    private long blockedUntil;

    private boolean blocking;
    private S state;
    private boolean running;
    private String halted;

    /** The parts of the node that the protocol's effects use. */
    record Components<M extends Message>(
            NodeJournal journal,
            Codec<JournalRecord> records,
            Transport<M> transport,
            NodeClock clock,
            WaitingRequests requests,
            NodeStatus status,
            NodeEvents events,
            Counters counters) {}

    Driver(Protocol<S, M> protocol, Components<M> components, StepTimes times) {
        this.protocol = protocol;
        this.components = components;
        this.events = components.events();
        this.times = times;
    }

    /** Sets whether the node sends nothing while its journal is being written. */
    void blockBehindDisk(boolean blocks) {
        blocking = blocks;
    }

    /** Starts or recovers the protocol. */
    void start(Start start) {
        running = true;
        components.status().begun();
        effects.reset(new KeyValueStore());
        state = protocol.start(start, effects);
        finish();
        follow();
    }

    /** Handles a message. */
    void receive(NodeId from, M message) {
        if (!running) {
            return;
        }
        events.trace(What.DELIVER, from, message);
        components.counters().received(message);
        long began = System.nanoTime();
        step(new Input.Receive<>(from, message));
        times.message(System.nanoTime() - began);
    }

    /** Handles a client's request. */
    void request(PendingRequest pending) {
        if (halted != null) {
            pending.refuseAsHalted("the node halted: " + halted);
        } else if (!running) {
            pending.answer(new Reply.Refused("the run has not started yet"));
        } else if (!components.requests().admit(pending)) {
            pending.answer(new Reply.Refused("too many requests are waiting"));
        } else {
            if (events.isTraced()) {
                events.trace(What.REQUEST, "c" + pending.request.id().session(), pending.request);
            }
            long began = System.nanoTime();
            step(new Input.Request<>(pending.request));
            times.request(System.nanoTime() - began);
        }
    }

    /** Drops a request whose client has disconnected. It may still take effect. */
    void drop(PendingRequest pending) {
        if (pending.admitted) {
            components.requests().giveUp(pending, "the client disconnected");
        }
    }

    /** Records that every write up to this number is durable, and releases the effects that waited for it. */
    void durable(long number) {
        if (running) {
            if (events.isTraced() && number > durable) {
                events.trace(What.PERSISTED, null, number + " records");
            }
            durable = number;
            effects.release(number);
            follow();
        }
    }

    /** Changes the drift of the clock, also for what is left of the timers that are set. */
    void drift(long now, double ppm) {
        double before = components.clock().rate();
        components.clock().drift(now, ppm);
        timers.stretch(now, before / components.clock().rate());
    }

    /** Fires due timers, and gives up requests that have waited too long. Returns when the next of these is due. */
    long runDue() {
        long now = System.nanoTime();
        timers.fire(now, this::timeout);
        return Math.min(timers.next(), components.requests().giveUp(now));
    }

    /** Stops the node permanently. */
    void halt(String why) {
        if (halted != null) {
            return;
        }
        running = false;
        halted = why;
        state = null;
        effects.reset(new KeyValueStore());
        timers.clear();
        following.clear();
        events.halted(why);
        components.requests().giveUpAll("the node halted; the request may or may not have taken effect");
    }

    private void timeout(TimerName timer) {
        if (running) {
            events.trace(What.TIMEOUT, null, timer.name());
            step(new Input.Timeout<>(timer));
        }
    }

    private void step(Input<M> input) {
        take(input);
        follow();
    }

    private void follow() {
        for (Input<M> next = following.poll(); next != null; next = following.poll()) {
            take(next);
        }
        if (blocking && blockedUntil <= durable) {
            blockedUntil = appended;
        }
    }

    private void take(Input<M> input) {
        effects.holdUntil(blockedUntil > durable ? blockedUntil : 0);
        state = protocol.step(state, input, effects);
        finish();
    }

    private void finish() {
        String reason = effects.endStep();
        if (reason != null) {
            halt(reason);
        }
    }

    /** Connects the node to its journal, its peers and its clients. */
    private final class World implements NodeWorld<M> {
        @Override
        public long append(JournalRecord record) {
            long number = components.journal().append(components.records().encode(record));
            events.trace(What.PERSIST, null, record);
            appended = number;
            return number;
        }

        @Override
        public long replace(List<JournalRecord> records) {
            long number = components
                    .journal()
                    .checkpoint(
                            records.stream().map(components.records()::encode).toList());
            events.trace(What.PERSIST, null, records);
            appended = number;
            return number;
        }

        @Override
        public long durable() {
            return durable;
        }

        @Override
        public void send(NodeId to, M message) {
            events.trace(What.SEND, to, message);
            components.counters().sent(message);
            components.transport().send(to.number(), message);
        }

        @Override
        public void reply(RequestId request, Reply reply) {
            if (events.isTraced()) {
                events.trace(What.REPLY, "c" + request.session(), reply);
            }
            components.requests().answer(request, reply);
        }

        @Override
        public void follow(Input<M> input) {
            following.add(input);
        }

        @Override
        public void readClock() {
            following.add(new Input.ClockReading<>(components.clock().read(System.nanoTime())));
        }

        @Override
        public void drawNonce() {
            following.add(new Input.ClockReading<>(new SecureRandom().nextLong()));
        }

        @Override
        public void setTimer(TimerName timer, long minNanos, long maxNanos) {
            long drawn = minNanos == maxNanos ? minNanos : random.nextLong(minNanos, maxNanos + 1);
            timers.set(timer, System.nanoTime() + components.clock().trueNanos(drawn));
        }

        @Override
        public void cancelTimer(TimerName timer) {
            timers.cancel(timer);
        }

        @Override
        public void applying(long index, ClientRequest request) {
            if (events.isTraced()) {
                events.trace(What.APPLY, null, "#" + index + " " + request);
            }
            components.status().applied(index);
        }

        @Override
        public void note(Note note) {
            events.noted(note);
        }

        @Override
        public void count(String name, long amount) {
            components.counters().count(name, amount);
        }
    }
}
