package dev.drydock.check.schedule;

import dev.drydock.engine.node.ClientReply;
import dev.drydock.engine.node.Deadlines;
import dev.drydock.engine.node.NodeClock;
import dev.drydock.engine.node.NodeEffects;
import dev.drydock.engine.node.NodeMoment;
import dev.drydock.engine.node.NodeWorld;
import dev.drydock.engine.node.SeenEffects;
import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Reply;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Result;
import dev.drydock.protocol.Role;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TimelineEvent.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * One node of a {@link Group}: its state, disk, timers and state machine, and its answers to clients.
 *
 * @param <S> the state of the protocol
 * @param <M> the protocol's messages
 */
public final class GroupNode<S, M extends Message> {
    final Group<S, M> group;
    final Journal journal = new Journal();
    final Deadlines due = new Deadlines();

    /** The new writes that it has got in its present term as leader, and has not replied to. */
    final List<RequestId> taken = new ArrayList<>();

    private final NodeId id;
    private final boolean spare;
    private final List<ClientRequest> applied = new ArrayList<>();
    private final List<Deed.Answers> answers = new ArrayList<>();
    private final Deque<Input<M>> persisted = new ArrayDeque<>();
    private final Deque<Supplier<Input<M>>> asked = new ArrayDeque<>();
    private final NodeClock clock = new NodeClock(0, 0);
    private final List<Sent<M>> heldBack = new ArrayList<>();
    private final NodeEffects<M> gate = new NodeEffects<>(new World());
    private Ledger ledger;
    private long nonces;
    private Optional<S> state = Optional.empty();
    private Optional<String> halted = Optional.empty();
    private Optional<Note.RoleChanged> role = Optional.empty();

    private record Sent<M extends Message>(NodeId to, M message, Origin origin) {}

    /** A state machine whose content is checked against the laws of clients. */
    private final class CheckedLedger extends Ledger {
        @Override
        protected void wrote(String part) {
            group.laws().applied(id, part, part(part), part(part).size() - 1);
        }

        @Override
        public void restore(Bytes snapshot) {
            super.restore(snapshot);
            applied.clear();
            group.did(
                    id,
                    () -> new Deed.Other("restores a snapshot of "
                            + parts().values().stream().mapToInt(List::size).sum() + " commands"));
            parts().forEach((part, writes) -> group.laws().applied(id, part, writes, 0));
        }
    }

    GroupNode(NodeId id, boolean spare, Group<S, M> group) {
        this.id = id;
        this.spare = spare;
        this.group = group;
        gate.watchFor(group.invariants());
        forget();
    }

    /** Begins with an empty state machine. */
    private void forget() {
        applied.clear();
        ledger = new CheckedLedger();
        gate.reset(group.words().machine().orElse(ledger));
    }

    /** Continues with what a node of another run has. */
    void continueFrom(NodeMoment<S, M> moment, Note.RoleChanged reported) {
        state = moment.state();
        role = Optional.ofNullable(reported);
        clock.set(moment.clock().setting());
        moment.timers().forEach(each -> due.set(each.timer(), each.nanos()));
        journal.continueFrom(moment.journal(), () -> group.origins().next(id.number(), 0));
        gate.continueFrom(moment.effects());
    }

    /** The ID of the node. */
    public NodeId id() {
        return id;
    }

    /** Whether the node was not an initial member of the group. */
    public boolean spare() {
        return spare;
    }

    /** Whether the node is up. */
    public boolean isUp() {
        return state.isPresent();
    }

    /** The state of the protocol; empty while the node is down. */
    public Optional<S> state() {
        return state;
    }

    /** The reason for which the protocol halted this node; empty if it is up or down for another reason. */
    public Optional<String> halted() {
        return halted;
    }

    /** The latest role that the node has reported since its start. */
    public Optional<Role> role() {
        return role.map(Note.RoleChanged::role);
    }

    /** The term in which the node leads; empty if it does not lead. */
    public Optional<Long> leads() {
        return role.filter(changed -> changed.role() == Role.LEADER).map(Note.RoleChanged::term);
    }

    /** The timers that are set. */
    public SortedSet<TimerName> timers() {
        SortedSet<TimerName> set = new TreeSet<>(Comparator.comparingInt(TimerName::ordinal));
        set.addAll(due.names());
        return set;
    }

    /** Returns when a timer that is set is due, in the time of {@link Group#nowNanos}. */
    public long dueNanos(TimerName timer) {
        return due.of(timer);
    }

    /** The requests applied since the node started or installed a snapshot, including duplicates. */
    public List<ClientRequest> applied() {
        return List.copyOf(applied);
    }

    /** The writes to a part of the state in the node's state machine, oldest first, without duplicates. */
    public List<String> writes(String part) {
        return List.copyOf(ledger.part(part));
    }

    /** Number of writes in the node's state machine. */
    int appliedWrites() {
        return ledger.parts().values().stream().mapToInt(List::size).sum();
    }

    /** All answers to clients, such as {@code write 3.1: done}, including those before crashes. */
    public List<String> answers() {
        return answers.stream().map(Deed.Answers::line).toList();
    }

    /** Returns its first answer to a request, such as {@code done}. */
    public Optional<String> answerTo(RequestId request) {
        return answers.stream()
                .filter(each -> each.request().equals(request))
                .map(Deed.Answers::answer)
                .findFirst();
    }

    /** The durable records in the node's journal. */
    public List<JournalRecord> journal() {
        return List.copyOf(journal.durable());
    }

    /** Whether {@link Group#sync} has anything to do for this node. */
    public boolean awaitsSync() {
        return journal.done() < journal.written() || awaitsInput();
    }

    /** Whether an input is ready that does not wait for a write. */
    boolean awaitsInput() {
        return !persisted.isEmpty() || !asked.isEmpty();
    }

    /** The reading of the node's clock, in nanoseconds. */
    public long clockNanos() {
        return clock.read(group.nowNanos());
    }

    void jumpClock(long nanos) {
        clock.jump(group.nowNanos(), nanos);
    }

    /**
     * Returns the effects for the protocol. A message originates in the step that sends it, even if it is held back.
     */
    Effects<M> effects() {
        return new ForwardingEffects<>(gate) {
            @Override
            public void send(NodeId to, M message) {
                heldBack.add(new Sent<>(to, message, group.origins().next(id.number(), to.number())));
                super.send(to, message);
            }
        };
    }

    void become(S changed) {
        state = Optional.of(changed);
    }

    /** See {@link NodeEffects#seen}. */
    SeenEffects seen(Input<M> input) {
        return gate.seen(input, state.orElseThrow());
    }

    /** Whether the protocol has halted the node in the current step. */
    boolean halts() {
        return gate.halts();
    }

    /** Ends a step, and stops the node if its protocol has halted. */
    void endStep() {
        halted = Optional.ofNullable(gate.endStep());
        halted.ifPresent(reason -> {
            group.did(id, () -> new Deed.Other("halts: " + reason));
            crash(Kind.HALTED, reason);
        });
    }

    void booting() {
        group.links().started(id.number());
        halted = Optional.empty();
        role = Optional.empty();
    }

    /** Goes down, for example as {@link Kind#CRASHED}. */
    void crash(Kind how, String why) {
        group.reports().begin();
        state = Optional.empty();
        role = Optional.empty();
        journal.crash();
        group.links().crashed(id.number());
        heldBack.clear();
        persisted.clear();
        asked.clear();
        due.clear();
        forget();
        group.reports().tell((witness, now) -> witness.became(now, id, how, why));
        group.reportDisk(this);
    }

    /** Finishes the oldest write, carries out the effects that waited for it, and returns the resulting inputs. */
    List<Supplier<Input<M>>> sync() {
        journal.finishOne();
        gate.release(journal.done());
        return inputs();
    }

    /** Returns the inputs that are ready. */
    List<Supplier<Input<M>>> inputs() {
        List<Supplier<Input<M>>> inputs = new ArrayList<>();
        persisted.forEach(input -> inputs.add(() -> input));
        inputs.addAll(asked);
        persisted.clear();
        asked.clear();
        return inputs;
    }

    private void answer(RequestId request, String text) {
        Deed.Answers deed = new Deed.Answers(request, text);
        answers.add(deed);
        taken.remove(request);
        group.did(id, () -> deed);
    }

    /** Connects the node to its group, and writes its actions to the transcript. */
    private final class World implements NodeWorld<M> {
        @Override
        public long append(JournalRecord record) {
            group.did(id, () -> new Deed.Persists("persists " + group.words().record(record)));
            journal.append(record, group.origins().next(id.number(), 0));
            return journal.written();
        }

        @Override
        public long replace(List<JournalRecord> records) {
            group.did(
                    id,
                    () -> new Deed.Persists("replaces its journal by "
                            + records.stream().map(group.words()::record).collect(Collectors.joining("; ", "[", "]"))));
            journal.replace(List.copyOf(records), group.origins().next(id.number(), 0));
            return journal.written();
        }

        @Override
        public long durable() {
            return journal.done();
        }

        @Override
        @SuppressWarnings("ReferenceEquality") // The same message may be sent twice; either origin will do.
        public void send(NodeId to, M message) {
            int place = 0;
            while (place < heldBack.size()
                    && (heldBack.get(place).message() != message
                            || !heldBack.get(place).to().equals(to))) {
                place++;
            }
            // Another run may have held it back.
            Origin origin = place < heldBack.size()
                    ? heldBack.remove(place).origin()
                    : group.origins().next(id.number(), to.number());
            group.reports().sent(id.number(), to.number(), message);
            group.links().add(new Envelope<>(id, to, message), origin);
        }

        @Override
        public void reply(RequestId request, Reply reply) {
            reach(new ClientReply(request, reply));
            group.laws().replied(request, reply);
            GroupNode.this.answer(request, Transcript.of(reply));
        }

        @Override
        public void answer(ClientRequest request, Result result) {
            reach(new ClientReply(request.id(), new Reply.Answered(result)));
            group.laws().answered(request, result);
            String text = Transcript.of(result);
            if (result instanceof Ledger.Count count) {
                text = request.command().readOnly() ? group.words().found(count.writes(), count.text()) : count.text();
            }
            GroupNode.this.answer(request.id(), text);
        }

        /** Clients are close: a reply reaches them at once. */
        private void reach(ClientReply reply) {
            group.reports().sent(id.number(), Witness.CLIENTS, reply);
            group.reports().tell((witness, now) -> witness.answered(now, id.number(), reply));
        }

        @Override
        public void follow(Input<M> input) {
            if (input instanceof Input.Persisted<M>) {
                persisted.add(input);
            } else {
                group.did(id, () -> new Deed.Other("takes a snapshot"));
                asked.add(() -> input);
            }
        }

        @Override
        public void readClock() {
            asked.add(() -> new Input.ClockReading<>(clockNanos()));
        }

        @Override
        public void drawNonce() {
            // Negative, since the group may continue a trial, whose nonces are positive.
            Input<M> nonce = new Input.ClockReading<>(- ++nonces);
            asked.add(() -> nonce);
        }

        @Override
        public void setTimer(TimerName timer, long minNanos, long maxNanos) {
            due.set(timer, group.draw(minNanos, maxNanos));
        }

        @Override
        public void cancelTimer(TimerName timer) {
            due.cancel(timer);
        }

        @Override
        public void applying(long index, ClientRequest request) {
            applied.add(request);
            group.laws().applying(request);
            group.reports().tell((witness, now) -> witness.applied(now, id, index, request));
            group.did(id, () -> new Deed.Applies(index, request.command()));
        }

        @Override
        public void note(Note note) {
            if (note instanceof Note.RoleChanged changed) {
                role = Optional.of(changed);
                taken.clear();
            }
            group.reports().tell((witness, now) -> witness.noted(now, id, note));
            group.did(id, () -> new Deed.Notes(note));
        }
    }
}
