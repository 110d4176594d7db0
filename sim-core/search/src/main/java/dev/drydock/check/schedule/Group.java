package dev.drydock.check.schedule;

import dev.drydock.engine.node.Witness;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.GroupInvariant;
import dev.drydock.protocol.GroupState;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Invariant;
import dev.drydock.protocol.JournalRecord;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.TimerName;
import dev.drydock.record.TimelineEvent.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A group of nodes in which nothing happens by itself; a test triggers every event. Messages wait in one list. Timers
 * that are set fire whenever the test wants. A node's writes are durable at once or, after {@link #slowDisks}, at the
 * test's command. After every event the group checks the protocol's invariants, and what clients rely on: the history of
 * their requests and answers is linearizable, and the nodes of a log apply interfering commands in one order.
 *
 * <p>Nodes are numbered from 1. Commands are {@link Word}s. The state machine stores all of them, and has client
 * sessions.
 *
 * @param <S> the state of one node
 * @param <M> the protocol's messages
 */
public final class Group<S, M extends Message> {
    /** The names of the laws that a replicated log keeps beyond those that its clients can see. */
    public static final List<String> LOG_LAWS = List.of(LogLaws.ONE_ORDER, LogLaws.EXACTLY_ONCE);

    /** The names of the laws of clients, beginning with {@link #LOG_LAWS}. {@link ClientStyle#laws} has those of one protocol. */
    public static final List<String> CLIENT_LAWS =
            List.of(LogLaws.ONE_ORDER, LogLaws.EXACTLY_ONCE, ClientLaws.READS, ClientLaws.WRITTEN, ClientLaws.WRITES);

    static final int ENDLESS = 100_000;

    private final Steps<S, M> steps;
    private final Words<S, M> words;
    private final ClientStyle style;
    private final List<NodeId> members = new ArrayList<>();
    private final List<GroupNode<S, M>> nodes = new ArrayList<>();
    private final Origins origins = new Origins();
    private final Links<M> links;
    private final Dice dice = new Dice(0);
    private final FairSteps fair = new FairSteps(this);
    private Optional<Consumer<String>> transcript = Optional.empty();

    private Optional<BiConsumer<NodeId, Deed>> deeds = Optional.empty();
    private long nowNanos;
    private long longestTimerNanos;
    private boolean tamperedWith;

    /**
     * Creates a group whose nodes are all down.
     *
     * @param members number of members; at least 1
     * @param invariants new instances, which no other group uses
     */
    public Group(int members, Protocol<S, M> protocol, List<Invariant<S>> invariants, Words<S, M> words) {
        this(members, protocol, invariants, words, ClientStyle.LOG_OF_WORDS);
    }

    /** Creates a group whose nodes are all down, and whose clients suit a protocol's provider. */
    public Group(
            int members, Protocol<S, M> protocol, List<Invariant<S>> invariants, Words<S, M> words, ClientStyle style) {
        this.style = style;
        this.steps = new Steps<>(protocol, invariants, style, this::whole);
        this.links = new Links<>(
                steps.reports(),
                origins,
                style.channels(),
                invariants.stream().anyMatch(law -> law instanceof GroupInvariant));
        this.words = words;
        for (int number = 1; number <= members; number++) {
            this.members.add(new NodeId(number));
            nodes.add(new GroupNode<>(new NodeId(number), false, this));
        }
    }

    /**
     * Creates a group that continues with what another run has at one moment.
     *
     * @param invariants with what they remember of that run
     * @param words which also say what {@linkplain Words#machine the nodes replicate}
     */
    public Group(GroupMoment<S, M> moment, Protocol<S, M> protocol, List<Invariant<S>> invariants, Words<S, M> words) {
        this(moment, protocol, invariants, words, ClientStyle.LOG_OF_WORDS);
    }

    /** Creates a group that continues, and whose clients suit a protocol's provider. */
    public Group(
            GroupMoment<S, M> moment,
            Protocol<S, M> protocol,
            List<Invariant<S>> invariants,
            Words<S, M> words,
            ClientStyle style) {
        this(0, protocol, invariants, words, style);
        laws().hasUnknownPast();
        channels(Channels.ANY);
        tamperedWith = true;
        members.addAll(moment.members());
        nowNanos = moment.nanos();
        nodes.addAll(moment.continued(this));
        steps.slowDisks(moment.slowDisks(), false);
    }

    /**
     * Adds a node that is down and not a member, and is not in the list of members it starts with. Returns its number.
     */
    public int addSpare() {
        NodeId id = new NodeId(size() + 1);
        nodes.add(new GroupNode<>(id, true, this));
        return id.number();
    }

    /** Sends a transcript of all further events to this consumer, line by line. */
    public void transcribe(Consumer<String> lines) {
        transcript = Optional.of(lines);
    }

    /** Reports what each node does from now on. */
    public void onDeed(BiConsumer<NodeId, Deed> observer) {
        deeds = Optional.of(observer);
    }

    /** Reports all further events to a witness. The time that it sees begins here; each event takes a millisecond. */
    public void watch(Witness witness, long fromNanos) {
        reports().witness(witness, fromNanos);
    }

    /** From now on, writes finish, snapshots are taken and clocks are read only by {@link #sync}. */
    public void slowDisks() {
        steps.slowDisks(true, true);
    }

    /** From now on, writes finish only by {@link #sync}; snapshots and clocks do not wait, as in a simulated trial. */
    public void slowWrites() {
        steps.slowDisks(true, false);
    }

    /** What may happen to messages. Events and scripts obey it; the methods here that lose or duplicate do not ask. */
    public Channels channels() {
        return links.channels;
    }

    /** Replaces the channels that the protocol's provider assumes. */
    public void channels(Channels others) {
        links.channels = others;
    }

    /** Number of nodes, including spares. */
    public int size() {
        return nodes.size();
    }

    /** Returns the node with this number. */
    public GroupNode<S, M> node(int number) {
        return nodes.get(number - 1);
    }

    /**
     * Returns the state of a node.
     *
     * @throws IllegalStateException if the node is down
     */
    public S state(int number) {
        return node(number).state().orElseThrow(() -> new IllegalStateException("n" + number + " is down"));
    }

    /** Whether a node is up. */
    public boolean isUp(int number) {
        return node(number).isUp();
    }

    /** The text forms of the protocol's values. */
    public Words<S, M> words() {
        return words;
    }

    /** How clients use the protocol. */
    public ClientStyle style() {
        return style;
    }

    /** The violations so far, each as a law and a sentence; for each event, the protocol's invariants come first. */
    public List<String> violations() {
        return breaches().stream().map(Breach::text).toList();
    }

    /** The {@link #violations} as values. */
    public List<Breach> breaches() {
        return steps.violations().all();
    }

    /** Whether there are no violations. */
    public boolean isSound() {
        return steps.violations().isEmpty();
    }

    /** Number of writes that were acknowledged to their clients. */
    public int acknowledged() {
        return laws().acknowledgedWrites();
    }

    /** Number of answers to reads. */
    public int answeredReads() {
        return laws().answeredReads();
    }

    /** Whether the latest request of a client has been answered, so that it can send its next. */
    public boolean isAnswered(long session) {
        return laws().isAnswered(session);
    }

    /** The running node that reported leadership in the highest term. */
    public Optional<Integer> leader() {
        return nodes.stream()
                .filter(node -> node.leads().isPresent())
                .max(Comparator.comparingLong(node -> node.leads().get()))
                .map(node -> node.id().number());
    }

    /** Adds records to a node's journal before its first start. */
    public void prepare(int number, List<? extends JournalRecord> journal) {
        laws().hasUnknownPast();
        node(number).journal.prepare(journal);
        tamperedWith = true;
        reportDisk(node(number));
    }

    /** Reports what the journal of a node that is down holds. */
    void reportDisk(GroupNode<S, M> node) {
        reports()
                .tell((witness, now) -> witness.stored(
                        now, new Start(node.id(), members, node.journal.durable(), node.journal.condition())));
    }

    /** Starts every node that is down. */
    public void startAll() {
        nodes.forEach(node -> start(node.id().number()));
    }

    /** Starts a node from its journal. Does nothing if it is up. */
    public void start(int number) {
        GroupNode<S, M> node = node(number);
        if (!node.isUp()) {
            steps.start(node, members);
        }
    }

    /**
     * Crashes a node: writes that are not durable are lost, and so are the effects that waited for them. Does nothing
     * if it is down.
     */
    public void crash(int number) {
        GroupNode<S, M> node = node(number);
        if (node.isUp()) {
            node.crash(Kind.CRASHED, "");
        }
    }

    /**
     * Corrupts the journal of a node that is down. Only the first {@code keptRecords} records remain, and the next
     * start reports a failed checksum.
     */
    public void corrupt(int number, int keptRecords) {
        node(number).journal.corrupt(keptRecords);
        tamperedWith = true;
        reportDisk(node(number));
    }

    /** Empties the disk of a node that is down. */
    void wipe(int number) {
        node(number).journal.wipe();
        tamperedWith = true;
        reportDisk(node(number));
    }

    /** Fires a timer, even if it is not set. */
    public void timeout(int number, TimerName timer) {
        node(number).due.cancel(timer);
        steps.step(node(number), new Input.Timeout<>(timer));
    }

    /** Fires the timer that is due first, and advances the time to that point. Returns whether any timer was set. */
    public boolean fireNext() {
        return fair.fireNext();
    }

    /** The time since the test began, in nanoseconds, which every node's clock shows unless it has jumped. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Advances the time without firing timers. */
    public void pass(long nanos) {
        nowNanos += nanos;
    }

    /** Makes a node's clock jump forward or back. */
    public void jumpClock(int number, long nanos) {
        node(number).jumpClock(nanos);
        tamperedWith = true;
    }

    /** Sends a node the first request of a new client session, a write; see {@link Word#write}. */
    public void write(int number, long session, String text) {
        request(number, new ClientRequest(new RequestId(session, 1), Word.write(text)));
    }

    /** Sends a node the first request of a new client session, a read. */
    public void read(int number, long session) {
        request(number, new ClientRequest(new RequestId(session, -1), Word.read()));
    }

    /** Sends a node an operator's request, the only one in its session. */
    public void administer(int number, long session, Administration command) {
        request(number, new ClientRequest(new RequestId(session, 1), command));
    }

    /** Sends a node a request, which may be a repeated one. */
    public void request(int number, ClientRequest request) {
        tamperedWith |= request.command() instanceof Administration;
        if (node(number).leads().isPresent() && !request.command().readOnly() && laws().isNew(request.id())) {
            node(number).taken.add(request.id());
        }
        steps.request(node(number), style.sent(request));
    }

    /** Finishes a node's oldest write, and delivers the clock readings and snapshots that it requested. */
    public void sync(int number) {
        steps.sync(node(number));
    }

    /** The messages in flight, oldest first. */
    public List<Envelope<M>> messages() {
        return links.all();
    }

    /** Number of messages in flight. */
    public int waiting() {
        return links.size();
    }

    /**
     * Returns the event that gives a fate to the message at an index. If channels keep order, it is the oldest message of
     * the same channel that is delivered.
     */
    public Action meeting(Action.Fate fate, int place) {
        Envelope<M> one = links.get(place);
        int which = fate == Action.Fate.DELIVER && channels().ordered() ? 1 : links.which(place);
        return new Action.OneMessage(fate, one.from().number(), one.to().number(), which);
    }

    /**
     * Returns the index of a message in flight; {@code which} counts those between the two nodes from 1. Empty if there
     * is none.
     */
    public Optional<Integer> place(int from, int to, int which) {
        return links.place(from, to, which);
    }

    /**
     * Delivers the message at an index. It is lost if the receiver is down or the link is cut. If channels keep order,
     * the older ones of its channel are lost; if they also lose nothing, the oldest arrives in its place.
     */
    public void deliver(int place) {
        Envelope<M> envelope = links.arrive(place);
        int to = envelope.to().number();
        boolean lost = isCut(envelope.from().number(), to) || to > size() || !isUp(to);
        say(() -> (lost ? "x " : "> ") + envelope.from() + " -> " + envelope.to() + " "
                + words.message(envelope.message()));
        if (lost) {
            reports().lost(envelope);
            steps.check();
        } else {
            steps.step(node(to), new Input.Receive<>(envelope.from(), envelope.message()));
        }
    }

    /** Delivers the messages that are in flight from one node to another, oldest first, but none that they cause. */
    public void deliver(int from, int to) {
        for (int left = links.count(from, to); left > 0; left--) {
            place(from, to, 1).ifPresent(this::deliver);
        }
    }

    /**
     * Delivers every message, including those that are sent in response.
     *
     * @throws IllegalStateException if the messages never end
     */
    public void deliverAll() {
        fair.deliverAll();
    }

    /** Delivers the messages from one node to another, then those in the other direction. */
    public void exchange(int from, int to) {
        deliver(from, to);
        deliver(to, from);
    }

    /** Loses the message at an index. */
    public void lose(int place) {
        links.lose(place);
        steps.check();
    }

    /** Loses the messages in flight from one node to another. */
    public void lose(int from, int to) {
        links.lose(from, to);
        steps.check();
    }

    /** Loses all messages in flight. */
    public void loseAll() {
        links.loseAll();
        steps.check();
    }

    /** Sends the message at an index once more: after all others, or next if channels keep order. */
    public void duplicate(int place) {
        links.duplicate(place);
    }

    /** Cuts the link from one node to another: its messages are lost on delivery. */
    public void cut(int from, int to) {
        links.cut(from, to);
    }

    /** Whether the link from one node to another is cut. */
    public boolean isCut(int from, int to) {
        return links.isCut(from, to);
    }

    /** Cuts a node off from all others, in both directions. */
    public void isolate(int number) {
        for (int other = 1; other <= size(); other++) {
            cut(number, other);
            cut(other, number);
        }
    }

    /** Restores all links. */
    public void mend() {
        links.mend();
    }

    /**
     * Delivers messages and finishes writes until there are none left.
     *
     * @throws IllegalStateException if that never happens
     */
    public void settleAll() {
        fair.settle();
    }

    /** Returns what invariants over all nodes see; empty while a node is down. */
    private Optional<GroupState<S, M>> whole() {
        List<S> states = new ArrayList<>();
        nodes.forEach(node -> node.state().ifPresent(states::add));
        return states.size() < size()
                ? Optional.empty()
                : Optional.of(new GroupState<>() {
                    @Override
                    public List<S> nodes() {
                        return List.copyOf(states);
                    }

                    @Override
                    public List<InFlight<M>> messages() {
                        return links.inFlight(size());
                    }
                });
    }

    void did(NodeId node, Supplier<Deed> deed) {
        deeds.ifPresent(observer -> observer.accept(node, deed.get()));
        say(() -> "  " + node + " " + deed.get().text());
    }

    private void say(Supplier<String> line) {
        transcript.ifPresent(lines -> lines.accept(line.get()));
    }

    List<Invariant<S>> invariants() {
        return steps.invariants();
    }

    /** Whether an operator has acted, a clock has jumped, or a journal may differ from what its node has written here. */
    boolean isTamperedWith() {
        return tamperedWith;
    }

    Origins origins() {
        return origins;
    }

    Reports reports() {
        return steps.reports();
    }

    Links<M> links() {
        return links;
    }

    ClientLaws laws() {
        return steps.violations().clientLaws();
    }

    /** The upper end of the longest timer that any node has set. */
    long longestTimerNanos() {
        return longestTimerNanos;
    }

    /** Returns when a timer that is set to this range now will fire. */
    long draw(long minNanos, long maxNanos) {
        longestTimerNanos = Math.max(longestTimerNanos, maxNanos);
        return nowNanos + minNanos + dice.below(maxNanos - minNanos + 1);
    }
}
