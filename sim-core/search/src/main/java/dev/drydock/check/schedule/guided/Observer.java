package dev.drydock.check.schedule.guided;

import dev.drydock.protocol.Bytes;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Effects;
import dev.drydock.protocol.ForwardingEffects;
import dev.drydock.protocol.Input;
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
import dev.drydock.protocol.UnknownOutcome;
import java.util.ArrayList;
import java.util.List;

/** Runs a protocol, and notes what its nodes do in terms that every protocol has. */
@SuppressWarnings("EnumOrdinal") // Only for hashes, which are never stored.
final class Observer<S, M extends Message> implements Protocol<S, M> {

    /** A request that made a node write. They are numbered from 1. */
    static final class Work {
        static final Work NONE = new Work(0, null, 0);

        final int number;
        final RequestId id;
        final long kind;
        boolean answered;

        Work(int number, RequestId id, long kind) {
            this.number = number;
            this.id = id;
            this.kind = kind;
        }
    }

    /** What a node has done so far. */
    static final class Node {
        Role role = Role.FOLLOWER;
        long term;
        long applied;

        /** The latest term in which it led; 0 if it never did. */
        long led;

        /** A guess at the latest request in its journal: its own, or that of a node whose message made it write. */
        Work work = Work.NONE;

        /** The kinds of its last three records, ten bits each; a run of one kind counts once. */
        int records;

        /** The {@linkplain Observer#trace trace} of its latest step. */
        long trace;

        /** Whether it has restarted in its current term. */
        boolean restarted;

        boolean corrupt;
        private boolean started;
    }

    /** The latest event made a node leader. */
    static final int ELECTED = 1;

    /** The latest event changed a node's role or term. */
    static final int CHANGED_ROLE = 2;

    /** The latest event made a node write to its journal. */
    static final int WROTE = 4;

    /** The latest event made a node apply a command. */
    static final int APPLIED = 8;

    /** The latest event made a node send a message. */
    static final int SENT = 16;

    /** The latest event made a node send several messages. */
    static final int BROADCAST = 32;

    /** The latest event made a node answer a client. */
    static final int ANSWERED = 64;

    /** The latest event made a node send a client elsewhere. */
    static final int REDIRECTED = 128;
    /** The latest event made a node report other members. */
    static final int CHANGED_MEMBERS = 256;

    /** The node that is {@linkplain Driver#hurry hurried}; 0 leaves all timers as they are. */
    int hasty;

    long longestTimerNanos;

    private final Protocol<S, M> protocol;
    private final Node[] nodes;
    private final List<Work> works = new ArrayList<>();
    private Node acting;
    private boolean wrote;
    private int actor = 1;
    private int news;
    private int records;
    private long trace;
    private long previous;
    private boolean readsClocks;
    private boolean swaps;
    private int halts;
    private long highestApplied;

    Observer(Protocol<S, M> protocol, int size) {
        this.protocol = protocol;
        nodes = new Node[size];
        for (int place = 0; place < size; place++) {
            nodes[place] = new Node();
        }
        acting = nodes[0];
    }

    Node node(int number) {
        return nodes[number - 1];
    }

    /** Begins an event, in which only this node takes steps, if any does. */
    void begin(int number) {
        actor = number;
        acting = node(number);
        news = 0;
        records = 0;
        trace = 0;
    }

    /** The node of the latest event. */
    int actor() {
        return actor;
    }

    /** What the latest event caused, as bits such as {@link #ELECTED}. */
    int news() {
        return news;
    }

    /** The number of writes to its journal that the node began in the latest event. */
    int records() {
        return records;
    }

    /** A hash of the kinds of inputs and effects in the latest event; 0 if no node took a step. */
    long trace() {
        return trace;
    }

    boolean readsClocks() {
        return readsClocks;
    }

    /** Whether a node has answered a compare-and-set as one. */
    boolean swaps() {
        return swaps;
    }

    /** The highest index that any node has ever applied. */
    long highestApplied() {
        return highestApplied;
    }

    int halts() {
        return halts;
    }

    @Override
    public S start(Start start, Effects<M> effects) {
        begin(start.self().number());
        acting.applied = 0;
        acting.role = Role.FOLLOWER;
        acting.corrupt |= start.condition() == Start.Condition.CORRUPT;
        add(Hashes.with(acting.records, acting.corrupt));
        S state = protocol.start(start, new Noting(effects));
        acting.restarted = acting.started;
        acting.started = true;
        return state;
    }

    @Override
    public S step(S state, Input<M> input, Effects<M> effects) {
        add(Hashes.with(Hashes.with(acting.role.ordinal(), acting.restarted), acting.corrupt));
        add(
                switch (input) {
                    case Input.Receive<M> receive -> Hashes.kind(receive.message());
                    case Input.Timeout<M> timeout -> timeout.timer().ordinal();
                    case Input.Request<M> asked ->
                        Hashes.with(
                                Hashes.kind(asked.request().command()),
                                asked.request().command().readOnly());
                    default -> Hashes.kind(input);
                });
        wrote = false;
        S next = protocol.step(state, input, new Noting(effects));
        acting.trace = trace;
        if (wrote) {
            attribute(input);
        }
        return next;
    }

    /** Guesses which request the acting node has just written. */
    private void attribute(Input<M> input) {
        if (input instanceof Input.Request<M>(ClientRequest request)) {
            acting.work = new Work(works.size() + 1, request.id(), Hashes.kind(request.command()));
            works.add(acting.work);
        } else if (input instanceof Input.Receive<M> receive) {
            Node sender = node(receive.from().number());
            boolean follows = sender.role == Role.LEADER && sender.term == acting.term;
            boolean leaderless = sender.term == 0 && acting.term == 0;
            if (follows || (leaderless && sender.work.number > acting.work.number)) {
                acting.work = sender.work;
            }
        }
    }

    private void answered(RequestId request) {
        news |= ANSWERED;
        for (Work work : works) {
            work.answered |= work.id.equals(request);
        }
    }

    private void add(long kind) {
        if (trace == 0 || kind != previous) {
            trace = Hashes.with(trace, kind);
        }
        previous = kind;
    }

    private final class Noting extends ForwardingEffects<M> {
        Noting(Effects<M> effects) {
            super(effects);
        }

        @Override
        public void send(NodeId to, M message) {
            add(Hashes.kind(message));
            news |= (news & SENT) == 0 ? SENT : BROADCAST;
            super.send(to, message);
        }

        @Override
        public void persist(JournalRecord record) {
            wrote(Hashes.kind(record));
            super.persist(record);
        }

        @Override
        public void checkpoint(List<JournalRecord> records) {
            wrote(1);
            super.checkpoint(records);
        }

        private void wrote(int kind) {
            add(kind);
            news |= WROTE;
            records++;
            wrote = true;
            if ((acting.records & 1023) != (kind & 1023)) {
                acting.records = (acting.records << 10 | (kind & 1023)) & ((1 << 30) - 1);
            }
        }

        @Override
        public void apply(long index, ClientRequest request) {
            applied(index);
            super.apply(index, request);
        }

        @Override
        public void applyAndReply(long index, ClientRequest request) {
            applied(index);
            answered(request.id());
            swaps |= request.command() instanceof KeyValueCommand.Cas;
            super.applyAndReply(index, request);
        }

        @Override
        public void reply(RequestId request, Reply reply) {
            if (reply instanceof Reply.Answered(Result result) && !(result instanceof UnknownOutcome)) {
                swaps |= result instanceof KeyValueResult.Compared;
                answered(request);
            }
            news |= reply instanceof Reply.NotLeader ? REDIRECTED : 0;
            super.reply(request, reply);
        }

        private void applied(long index) {
            add(2);
            news |= APPLIED;
            acting.applied = index;
            highestApplied = Math.max(highestApplied, index);
        }

        @Override
        public void restore(Bytes snapshot) {
            add(3);
            super.restore(snapshot);
        }

        @Override
        public void read(ClientRequest request) {
            add(4);
            news |= ANSWERED;
            super.read(request);
        }

        @Override
        public void setTimer(TimerName timer, long minNanos, long maxNanos) {
            longestTimerNanos = Math.max(longestTimerNanos, maxNanos);
            long spared = hasty == 0 ? 0 : (maxNanos - minNanos) / 4 * 3;
            super.setTimer(timer, minNanos + (actor == hasty ? 0 : spared), maxNanos - (actor == hasty ? spared : 0));
        }

        @Override
        public void readClock() {
            readsClocks = true;
            super.readClock();
        }

        @Override
        public void halt(String reason) {
            halts += acting.corrupt ? 0 : 1;
            super.halt(reason);
        }

        @Override
        public void note(Note note) {
            if (note instanceof Note.RoleChanged changed) {
                add(5L + changed.role().ordinal());
                news |= changed.role() == Role.LEADER ? ELECTED | CHANGED_ROLE : CHANGED_ROLE;
                acting.restarted &= changed.term() == acting.term;
                acting.role = changed.role();
                acting.term = changed.term();
                acting.led = changed.role() == Role.LEADER ? changed.term() : acting.led;
            }
            news |= note instanceof Note.MembersChanged ? CHANGED_MEMBERS : 0;
            super.note(note);
        }
    }
}
