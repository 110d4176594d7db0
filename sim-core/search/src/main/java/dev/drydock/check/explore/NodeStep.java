package dev.drydock.check.explore;

import dev.drydock.check.schedule.ClientStyle;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Ledger;
import dev.drydock.engine.node.NodeEffects;
import dev.drydock.engine.node.NodeWorld;
import dev.drydock.engine.node.SeenEffects;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.KeyValueCommand;
import dev.drydock.protocol.KeyValueResult;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Lets a node that is given as a value react to one cause, exactly as a node of a {@link Group} does. Its clock always
 * shows 0, as in a script that lets no time pass.
 */
final class NodeStep<S, M extends Message> implements NodeWorld<M> {
    private static final int ENDLESS = 10_000;

    /** The things that a step can do, as bits. */
    static final int APPLIES = 1;

    static final int ACKNOWLEDGES_WRITE = 1 << 1;
    static final int ANSWERS_READ = 1 << 2;
    static final int READS_CLOCK = 1 << 3;
    static final int HALTS = 1 << 4;

    /** It turns away a write that came in an earlier step. Turning one away at once is as if it had never come. */
    static final int TURNS_AWAY = 1 << 5;

    /** It tells a client that its compare-and-set has succeeded. */
    static final int SWAPS = 1 << 6;

    final List<Envelope<?>> sent = new ArrayList<>();
    final List<Sight<S>> sights = new ArrayList<>();
    /**
     * The requests that it has answered. A write has its {@linkplain Places place} if a state machine has answered it;
     * all others have 0.
     */
    final Map<RequestId, Integer> answered = new LinkedHashMap<>();

    int deeds;
    /** The highest term that it has reported. */
    long term;

    private final Protocol<S, M> protocol;
    private final ClientStyle style;
    private final List<NodeId> members;
    private final boolean slowDisks;
    private final NodeId id;
    private final NodeEffects<M> gate = new NodeEffects<>(this);
    private final SortedSet<TimerName> timers = new TreeSet<>(Comparator.comparingInt(TimerName::ordinal));
    private final List<NodeValue.Write> writes;
    private final List<Input<?>> ready;
    private S state;

    /** The request that has caused this step; null if none has. */
    private RequestId asked;

    private boolean crashed;
    private int nonces;
    private Role role;
    private Bytes store;
    private boolean storeChanged;
    private NodeValue.Disk disk;
    /** Number of writes that have finished in this step. */
    private int done;
    /** The index of the write whose effects the gate is handing over; -1 while it carries effects out. */
    private int holding = -1;

    /** A state machine that shows its content to the laws of clients. */
    private final class Machine extends Ledger {
        /** False while it gets the content that it had before this step. */
        private boolean watched;

        @Override
        protected void wrote(String part) {
            show(part, part(part).size() - 1);
        }

        @Override
        public void restore(Bytes snapshot) {
            super.restore(snapshot);
            if (watched) {
                storeChanged = true;
                parts().keySet().forEach(part -> show(part, 0));
            }
        }

        private void show(String part, int from) {
            List<String> held = List.copyOf(part(part));
            NodeId node = id;
            sights.add(new Sight.OfClients<>(laws -> laws.applied(node, part, held, from)));
        }
    }

    NodeStep(
            Protocol<S, M> protocol,
            List<Invariant<S>> invariants,
            ClientStyle style,
            List<NodeId> members,
            boolean slowDisks,
            NodeValue<S> node) {
        this.style = style;
        this.protocol = protocol;
        this.members = members;
        this.slowDisks = slowDisks;
        id = new NodeId(node.number());
        state = node.state();
        role = node.role();
        crashed = node.crashed();
        nonces = node.nonces();
        store = node.store();
        disk = node.disk();
        timers.addAll(node.timers());
        writes = new ArrayList<>(node.writes());
        ready = new ArrayList<>(node.ready());
        gate.watchFor(invariants);
        resetGate();
        writes.forEach(write -> gate.continueWriting(write.replacesAll() ? List.of() : write.records()));
    }

    private void resetGate() {
        Machine machine = new Machine();
        gate.reset(machine);
        if (store != null) {
            gate.restore(store);
        }
        machine.watched = true;
    }

    /** Returns the node after the cause; throws what the protocol throws. */
    NodeValue<S> take(Stimulus.Cause cause) {
        switch (cause) {
            case Stimulus.Arrival(Envelope<?> envelope) ->
                step(new Input.Receive<>(envelope.from(), envelope.message()));
            case Stimulus.Timeout(TimerName timer) -> {
                timers.remove(timer);
                step(new Input.Timeout<>(timer));
            }
            case Stimulus.Request(ClientRequest given) -> {
                ClientRequest request = style.sent(given);
                asked = request.id();
                sights.add(new Sight.OfClients<>(laws -> laws.asked(request)));
                step(new Input.Request<>(request));
            }
            case Stimulus.Corruption(int kept) -> {
                disk = new NodeValue.Disk(List.copyOf(disk.records().subList(0, kept)), Start.Condition.CORRUPT);
                restart();
            }
            case Stimulus.Plain plain -> {
                switch (plain) {
                    case RESTART -> restart();
                    case CRASH -> {
                        crash();
                        crashed = true;
                    }
                    case LOSS -> {}
                    case SYNC -> sync();
                    case FORGET_JOURNAL -> {
                        disk = null;
                        writes.replaceAll(write -> new NodeValue.Write(List.of(), false, write.held()));
                    }
                }
            }
        }
        return new NodeValue<>(
                id.number(),
                state,
                role,
                List.copyOf(timers),
                storeChanged ? gate.snapshot() : store,
                disk,
                List.copyOf(writes),
                List.copyOf(ready),
                crashed,
                nonces);
    }

    private void restart() {
        crash();
        crashed = false;
        state = protocol.start(new Start(id, members, disk.records(), disk.condition()), gate);
        Objects.requireNonNull(state, "start must return a state, not null");
        if (disk.condition() != Start.Condition.CORRUPT || !gate.halts()) {
            sights.add(new Sight.Started<>(id, state));
        }
        settle(null);
    }

    private void crash() {
        state = null;
        role = null;
        store = null;
        storeChanged = false;
        done += writes.size();
        writes.clear();
        ready.clear();
        timers.clear();
        resetGate();
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"
    }) // Only this protocol sends; a step may return its state itself.
    private void step(Input<?> input) {
        S before = state;
        if (before != null) {
            state = Objects.requireNonNull(
                    protocol.step(before, (Input<M>) input, gate), "step must return a state, not null");
            if (state != before) {
                sights.add(new Sight.Stepped<>(id, before, state));
            }
            settle((Input<M>) input);
        }
    }

    /** @param input null for a boot */
    private void settle(Input<M> input) {
        SeenEffects seen = gate.seen(input, state);
        if (gate.endStep() != null) {
            deeds |= HALTS;
            crash();
            return;
        } else if (seen != null) {
            sights.add(new Sight.Acted<>(id, seen, state));
        }
        for (holding = 0; holding < writes.size(); holding++) {
            gate.release(done + holding + 1L);
        }
        holding = -1;
        for (int guard = 0; !slowDisks && !(writes.isEmpty() && ready.isEmpty()); guard++) {
            if (guard > ENDLESS) {
                throw new IllegalStateException(id + " never settles");
            }
            sync();
        }
    }

    private void sync() {
        if (!writes.isEmpty()) {
            NodeValue.Write oldest = writes.removeFirst();
            done++;
            disk = disk == null ? null : disk.after(oldest);
            oldest.held().forEach(this::carryOut);
        }
        List<Input<?>> inputs = new ArrayList<>(ready);
        ready.clear();
        inputs.sort(Comparator.comparing(input -> !(input instanceof Input.Persisted<?>)));
        inputs.forEach(this::step);
    }

    private void carryOut(NodeValue.Held effect) {
        if (holding >= 0) {
            writes.set(holding, writes.get(holding).holding(effect));
            return;
        }
        switch (effect) {
            case NodeValue.Send(Envelope<?> envelope) -> sent.add(envelope);
            case NodeValue.Follow(Input<?> input) -> ready.add(input);
            case NodeValue.Answer(ClientRequest request, Result result) -> {
                boolean writes = !request.command().readOnly();
                int place = writes && result instanceof Ledger.Count count ? count.writes() : 0;
                answers(request.id(), Places.of(request.command().touches(), place));
                deeds |= place > 0 && request.command() instanceof KeyValueCommand.Cas ? SWAPS : 0;
                sights.add(new Sight.OfClients<>(laws -> laws.answered(request, result)));
            }
            case NodeValue.OwnReply(RequestId request, Reply reply) -> {
                if (reply instanceof Reply.Answered(Result result)) {
                    answers(request, 0);
                    deeds |= result.equals(new KeyValueResult.Compared(true)) ? SWAPS : 0;
                } else if (!request.equals(asked)) {
                    deeds |= TURNS_AWAY;
                }
                sights.add(new Sight.OfClients<>(laws -> laws.replied(request, reply)));
            }
        }
    }

    private void answers(RequestId request, int place) {
        deeds |= isRead(request) ? ANSWERS_READ : ACKNOWLEDGES_WRITE;
        answered.put(request, place);
    }

    private static boolean isRead(RequestId request) {
        return request.sequence() < 0;
    }

    private long write(List<JournalRecord> records, boolean replacesAll) {
        writes.add(
                disk == null
                        ? new NodeValue.Write(List.of(), false, List.of())
                        : new NodeValue.Write(List.copyOf(records), replacesAll, List.of()));
        return (long) done + writes.size();
    }

    @Override
    public long append(JournalRecord record) {
        return write(List.of(record), false);
    }

    @Override
    public long replace(List<JournalRecord> records) {
        return write(records, true);
    }

    @Override
    public long durable() {
        return done;
    }

    @Override
    public void send(NodeId to, M message) {
        carryOut(new NodeValue.Send(new Envelope<>(id, to, message)));
    }

    @Override
    public void reply(RequestId request, Reply reply) {
        if (reply instanceof Reply.Answered(Result result)) {
            if (result instanceof KeyValueResult) {
                carryOut(new NodeValue.OwnReply(request, reply));
            }
        } else if (!isRead(request)) {
            // Reasons and hints mean nothing to the laws, and must not tell states apart.
            Reply plain =
                    reply instanceof Reply.Refused ? new Reply.Refused("") : new Reply.NotLeader(Optional.empty());
            carryOut(new NodeValue.OwnReply(request, plain));
        }
    }

    @Override
    public void answer(ClientRequest request, Result result) {
        if (result instanceof Ledger.Count || result instanceof Ledger.NotSwapped) {
            carryOut(new NodeValue.Answer(request, result));
        }
    }

    @Override
    public void follow(Input<M> input) {
        carryOut(new NodeValue.Follow(input));
    }

    @Override
    public void readClock() {
        deeds |= READS_CLOCK;
        ready.add(new Input.ClockReading<>(0));
    }

    @Override
    public void drawNonce() {
        ready.add(new Input.ClockReading<>(- ++nonces));
    }

    @Override
    public void setTimer(TimerName timer, long minNanos, long maxNanos) {
        timers.add(timer);
    }

    @Override
    public void cancelTimer(TimerName timer) {
        timers.remove(timer);
    }

    @Override
    public void applying(long index, ClientRequest request) {
        deeds |= APPLIES;
        storeChanged = true;
        sights.add(new Sight.OfClients<>(laws -> laws.applying(request)));
    }

    @Override
    public void note(Note note) {
        if (note instanceof Note.RoleChanged changed) {
            role = changed.role();
            term = Math.max(term, changed.term());
        }
    }
}
