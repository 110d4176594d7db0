package dev.drydock.check.explore;

import dev.drydock.protocol.SearchBounds;
import dev.drydock.protocol.SearchBounds.Bound;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Lists the states that can follow a state of the group. Only one thread may use it.
 *
 * <p>A state is a row of numbers: the memory of the laws, two with a byte for each kind of event that has been counted,
 * the state of each node, and the messages in flight. No move loses a message, since it may as well stay in flight, and
 * for the same reason there is none for an {@linkplain Transition#IDLE idle} step.
 */
final class Moves<S> {
    static final int MEMORY = 0;
    private static final int COUNTS = 1;
    static final int NODES = 3;

    /** The kinds of events that are counted, by their byte. */
    private static final List<Bound> COUNTED = List.of(
            Bound.WRITES,
            Bound.READS,
            Bound.RETRIES,
            Bound.TIMEOUTS,
            Bound.CRASHES,
            Bound.CORRUPTIONS,
            Bound.DUPLICATES,
            Bound.CHANGES);

    private static final int WRITES = 0;
    private static final int READS = 1;
    private static final int RETRIES = 2;
    private static final int TIMEOUTS = 3;
    private static final int CRASHES = 4;
    private static final int CORRUPTIONS = 5;
    private static final int DUPLICATES = 6;
    private static final int CHANGES = 7;
    private static final int FREE = -1;

    /** A bit for each kind of event that comes from clients, operators or faults of nodes. */
    private static final int INPUTS = ~((1 << TIMEOUTS) | (1 << DUPLICATES));

    /** Receives each move, which is in the fields of {@link Moves} during the call. */
    interface Visitor {
        void visit();
    }

    /** The number of the move among those of its state. */
    int number;
    /** The node that takes the step, from 1. */
    int node;

    Transition<S> step;
    /** The state after the move. If its memory is negative, the move breaks that law. */
    int[] next = new int[64];

    int length;
    /** The sum of {@link Prints#ofNode} over that state. */
    long nodesPrint;
    /** The sum of {@link Prints#ofMessage} over that state. */
    long messagesPrint;
    /** The deeds of all moves so far, including {@link Transition#BEYOND} of those that were left out. */
    int deeds;

    private final Nodes<S, ?> nodes;
    private final Laws<S> laws;
    private final Requests requests;
    /** Null if messages stay however useless they are. */
    private final Pruning<S> pruning;

    private final int size;
    private final int[] limits;
    /** Whether messages stay in flight when they arrive. */
    private final boolean lasting;

    private int[] state = new int[64];
    /** The nodes of that state. */
    private final Node<S>[] group;

    private int stateLength;
    private long stateNodesPrint;
    private long stateMessagesPrint;
    private long counts;

    /** A bit for each kind of event of which the bounds allow another in that state. */
    private int allowed;

    private Visitor visitor;

    @SuppressWarnings("unchecked") // Java has no arrays of generic types.
    Moves(Nodes<S, ?> nodes, Laws<S> laws, Requests requests, Pruning<S> pruning, SearchBounds bounds) {
        this.pruning = bounds.has(SearchBounds.Switch.PRUNE) ? pruning : null;
        this.nodes = nodes;
        this.laws = laws;
        this.requests = requests;
        size = bounds.nodes();
        group = (Node<S>[]) new Node<?>[size];
        limits = COUNTED.stream().mapToInt(bounds::get).toArray();
        lasting = limits[DUPLICATES] == SearchBounds.ANY;
    }

    /** Makes the state in which all nodes have started, in {@link #next}. */
    void begin() {
        List<Transition<S>> boots =
                IntStream.rangeClosed(1, size).mapToObj(nodes::boot).toList();
        length = NODES + size;
        next[MEMORY] = laws.begin(boots);
        nodesPrint = 0;
        messagesPrint = 0;
        for (int place = 0; place < size; place++) {
            next[NODES + place] = boots.get(place).to;
            nodesPrint += Prints.ofNode(boots.get(place).to);
            deeds |= boots.get(place).deeds;
            send(boots.get(place));
        }
        setCounts(0, true);
    }

    /** Shows a visitor every move of a state. */
    void visit(int[] numbers, int start, int count, Visitor each) {
        state = count > state.length ? new int[2 * count] : state;
        System.arraycopy(numbers, start, state, 0, count);
        stateLength = count;
        counts = ((long) state[COUNTS] << 32) | (state[COUNTS + 1] & 0xffffffffL);
        allowed = 0;
        for (int kind = 0; kind < limits.length; kind++) {
            allowed |= allows(counts, kind) ? 1 << kind : 0;
        }
        visitor = each;
        number = 0;
        stateNodesPrint = 0;
        stateMessagesPrint = 0;
        for (int place = 0; place < size; place++) {
            group[place] = nodes.node(state[NODES + place]);
            stateNodesPrint += Prints.ofNode(state[NODES + place]);
        }
        for (int place = NODES + size; place < count; place++) {
            stateMessagesPrint += Prints.ofMessage(state[place]);
        }
        for (int place = NODES + size; place < count; place++) {
            if (lasting || isFirst(place)) {
                int to = nodes.stimulus(state[place]).to;
                move(to, state[place], FREE, lasting ? -1 : place);
                if (!lasting && allows(DUPLICATES)) {
                    move(to, state[place], DUPLICATES, -1);
                }
            }
        }
        for (int at = 1; at <= size; at++) {
            visitNode(at, group[at - 1]);
        }
    }

    private boolean isFirst(int place) {
        for (int earlier = NODES + size; earlier < place; earlier++) {
            if (state[earlier] == state[place]) {
                return false;
            }
        }
        return true;
    }

    private void visitNode(int at, Node<S> own) {
        if (own.awaitsSync) {
            move(at, nodes.sync.id, FREE, -1);
        }
        moves(at, own.timeouts, own.timeouts.length, TIMEOUTS);
        if ((allowed & INPUTS) != 0) {
            visitInputs(at, own);
        }
    }

    /** Visits the moves of clients, operators and faults. */
    private void visitInputs(int at, Node<S> own) {
        if (allows(WRITES)) {
            move(at, requests.writes[used(counts, WRITES)].id, WRITES, -1);
        }
        if (allows(READS)) {
            move(at, requests.reads[used(counts, READS)].id, READS, -1);
        }
        moves(at, requests.writes, used(counts, WRITES), RETRIES);
        moves(at, requests.reads, used(counts, READS), RETRIES);
        if (allows(CHANGES)) {
            Stimulus[] all = requests.changes[used(counts, CHANGES)];
            moves(at, all, all.length, CHANGES);
        }
        if (allows(CRASHES)) {
            move(at, nodes.restart.id, CRASHES, -1);
        }
        if (allows(CORRUPTIONS)) {
            for (int kept = 0; kept < own.value.disk().records().size(); kept++) {
                move(at, requests.corruption(kept).id, CORRUPTIONS, -1);
            }
        }
    }

    private void moves(int at, Stimulus[] stimuli, int count, int kind) {
        for (int place = 0; place < count && allows(kind); place++) {
            move(at, stimuli[place].id, kind, -1);
        }
    }

    private static int used(long all, int kind) {
        return (int) (all >>> (8 * kind)) & 0xff;
    }

    private boolean allows(int kind) {
        return (allowed & (1 << kind)) != 0;
    }

    private boolean allows(long all, int kind) {
        return used(all, kind) < limits[kind];
    }

    /** @param removed the place of the message that leaves the network; -1 if none does */
    private void move(int at, int stimulus, int kind, int removed) {
        Transition<S> taken = nodes.step(group[at - 1], stimulus);
        if (taken.isUseless()) {
            deeds |= taken.deeds & Transition.BEYOND;
        } else {
            follow(at, taken, kind, removed);
        }
    }

    private void follow(int at, Transition<S> taken, int kind, int removed) {
        step = taken;
        deeds |= step.deeds;
        node = at;
        next = stateLength > next.length ? new int[2 * stateLength] : next;
        System.arraycopy(state, 0, next, 0, stateLength);
        length = stateLength;
        nodesPrint = stateNodesPrint;
        messagesPrint = stateMessagesPrint;
        if (removed >= 0) {
            messagesPrint -= Prints.ofMessage(state[removed]);
            length--;
            System.arraycopy(state, removed + 1, next, removed, length - removed);
        }
        next[MEMORY] = laws.after(state[MEMORY], step);
        advance(NODES + at - 1, step);
        int old = length;
        send(step);
        if (kind != FREE && limits[kind] != SearchBounds.ANY) {
            setCounts(counts + (1L << (8 * kind)), kind == CRASHES || kind == CORRUPTIONS);
        }
        if (pruning != null && next[MEMORY] >= 0) {
            pruning.taken(step);
            prune(at, kind == CRASHES || kind == CORRUPTIONS ? NODES + size : old);
        }
        visitor.visit();
        number++;
    }

    private void advance(int place, Transition<S> own) {
        next[place] = own.to;
        nodesPrint += own.printChange;
    }

    /** Takes out what can no longer matter, of the messages to a node and those from a place on. */
    private void prune(int at, int from) {
        int kept = NODES + size;
        for (int place = kept; place < length; place++) {
            int to = nodes.stimulus(next[place]).to;
            if ((to != at && place < from)
                    || !pruning.removes(nodes.step(nodes.node(next[NODES + to - 1]), next[place]))) {
                next[kept++] = next[place];
            } else {
                messagesPrint -= Prints.ofMessage(next[place]);
            }
        }
        length = kept;
    }

    private void send(Transition<S> sender) {
        if (length + sender.sent.length > next.length) {
            next = Arrays.copyOf(next, 2 * (length + sender.sent.length));
        }
        for (int message : sender.sent) {
            if (!lasting || !isInFlight(message)) {
                next[length++] = message;
                messagesPrint += Prints.ofMessage(message);
            }
        }
    }

    private boolean isInFlight(int message) {
        for (int place = NODES + size; place < length; place++) {
            if (next[place] == message) {
                return true;
            }
        }
        return false;
    }

    /** After the last crash, states that differ only in their journals are equal. */
    private void setCounts(long all, boolean crashed) {
        next[COUNTS] = (int) (all >>> 32);
        next[COUNTS + 1] = (int) all;
        if (crashed && !allows(all, CRASHES) && !allows(all, CORRUPTIONS)) {
            for (int place = NODES; place < NODES + size; place++) {
                Transition<S> forgetting = nodes.step(nodes.node(next[place]), nodes.forgetJournal.id);
                advance(place, forgetting);
                if (pruning != null) {
                    pruning.taken(forgetting);
                }
            }
        }
    }
}
