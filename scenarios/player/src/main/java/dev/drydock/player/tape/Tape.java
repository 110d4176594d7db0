package dev.drydock.player.tape;

import dev.drydock.engine.node.Witness;
import dev.drydock.engine.node.guest.GuestState;
import dev.drydock.engine.node.guest.GuestStep;
import dev.drydock.protocol.ClientRequest;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.Note;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.text.ThrowSite;
import dev.drydock.record.MessageLoss;
import dev.drydock.record.NodeNaming;
import dev.drydock.record.TimelineEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Everything that happened to a group of nodes, step by step. A step is one event of one node: an input that it handled,
 * a write that became durable, a start, a crash. Steps are numbered from 0, and position {@code p} is the moment after
 * the first {@code p} steps.
 *
 * <p>Most states are not kept: protocols are pure functions, so {@link States} rebuilds a state from the last one that
 * is, with the inputs since then. A guest is not, so all its states are kept, each with what the guest did.
 */
public final class Tape implements Witness {
    private static final int FIRST_CAPACITY = 1 << 10;

    private static final int BYTES_PER_STEP = 250;

    /** What a logged line, a fact or an entry takes beside its text. */
    private static final int BYTES_PER_TEXT = 60;

    /** What happens in a step. */
    public enum Kind {
        /** The node has run for a while when the tape begins. */
        BEFORE,
        START,
        INPUT,
        DURABLE,
        CRASH,
        HALT,
        PAUSE,
        RESUME
    }

    /** A role that a node has from a step on. */
    public record RoleChange(int step, long nanos, int node, Note.RoleChanged role) {}

    /** A start, crash, halt, pause or end of a pause. */
    public record ConditionChange(int step, long nanos, int node, Kind kind, String why) {}

    /** The first time that any node applies the entry of an index. */
    public record Commit(int step, long index) {}

    /**
     * A law that does not hold after a step.
     *
     * @param thrown true if the law is the simple name of an exception that was thrown in the step
     */
    public record Violation(int step, long nanos, String law, String how, boolean thrown) {
        /** Says what happened, such as {@code Log Matching is broken}. */
        public String heading() {
            return law + (thrown ? " is thrown" : " is broken");
        }
    }

    /** What a start of a node that is down would find, from a position on. */
    private record Stored(int position, Start next) {}

    private final Messages messages;
    private final NodeNaming naming;
    private final NodeSteps[] nodes;
    private int count;
    private long[] times = new long[FIRST_CAPACITY];
    private byte[] node = new byte[FIRST_CAPACITY];
    private byte[] kind = new byte[FIRST_CAPACITY];
    private Object[] content = new Object[FIRST_CAPACITY];
    private Object[] states = new Object[FIRST_CAPACITY];
    private final List<RoleChange> roles = new ArrayList<>();
    private final List<ConditionChange> conditions = new ArrayList<>();
    private final List<Commit> commits = new ArrayList<>();
    private final List<Violation> violations = new ArrayList<>();
    private final List<Stored> disks = new ArrayList<>();

    /** Null unless the whole tape is of a simulated trial. */
    private Timers timers;

    private boolean ofGuests;
    private long guestBytes;
    private int wrongReply = -1;
    private long wrongReplyRounding;
    private long highestApplied;
    private Runnable afterStep = () -> {};

    /** Creates an empty tape for this number of nodes. */
    public Tape(int nodes) {
        this(nodes, NodeNaming.FROM_ONE);
    }

    /** Creates a tape whose nodes have these names. */
    public Tape(int nodes, NodeNaming naming) {
        this.naming = naming;
        this.messages = new Messages(nodes);
        this.nodes = new NodeSteps[nodes];
        Arrays.setAll(this.nodes, i -> new NodeSteps());
    }

    /** Returns the names of the nodes. */
    public NodeNaming naming() {
        return naming;
    }

    /** Returns the name of a node, from 1; 0 means a client. */
    public String name(int node) {
        return node == 0 ? "a client" : naming.of(node);
    }

    /** Runs this after each further step. */
    public void afterEachStep(Runnable listener) {
        afterStep = listener;
    }

    /** Number of steps so far. */
    public int count() {
        return count;
    }

    /** Its memory, in ordinary steps. The logs and views of guests may take more than their steps. */
    long weight() {
        return count + guestBytes / BYTES_PER_STEP;
    }

    /** True if the nodes are guests, whose steps cannot be repeated. */
    public boolean isOfGuests() {
        return ofGuests;
    }

    /** Returns what a guest did in a step; empty if no guest ran in it. */
    public Optional<GuestStep> guestStep(int step) {
        return kind(step) == Kind.INPUT && states[step] instanceof GuestState state ? state.keep() : Optional.empty();
    }

    /** Number of nodes. */
    public int nodes() {
        return nodes.length;
    }

    /** Time of a step, in nanoseconds. */
    public long time(int step) {
        return times[step];
    }

    /** Time of the last step; 0 if there is none. */
    public long lastTime() {
        return count == 0 ? 0 : times[count - 1];
    }

    /** The node whose step it is, from 1. */
    public int node(int step) {
        return node[step];
    }

    /** What happens in a step. */
    public Kind kind(int step) {
        return Kind.values()[kind[step]];
    }

    /**
     * What a step is about: the {@link Input} that the node handles, its {@link Start}, the number of durable records,
     * or the reason for its halt.
     */
    public Object content(int step) {
        return content[step];
    }

    /** The state after a step if it is kept; otherwise null. */
    Object kept(int step) {
        return states[step];
    }

    /** The steps of a node, from 1. */
    public NodeSteps stepsOf(int number) {
        return nodes[number - 1];
    }

    /** All messages. */
    public Messages messages() {
        return messages;
    }

    /** All changes of roles, in order. */
    public List<RoleChange> roles() {
        return roles;
    }

    /** All changes of the condition of nodes, in order. */
    public List<ConditionChange> conditions() {
        return conditions;
    }

    /** All commits, in order; the entries of one step are one commit. */
    public List<Commit> commits() {
        return commits;
    }

    /** The timers of the nodes; empty in a play by hand, whose times only count its steps. */
    public Optional<Timers> timers() {
        return Optional.ofNullable(timers);
    }

    Timers recordTimers() {
        timers = new Timers(nodes.length);
        return timers;
    }

    /** Returns what the start of a node that is down at a position would find; empty if that is not known. */
    public Optional<Start> disk(int number, int position) {
        NodeSteps steps = stepsOf(number);
        boolean changesBeforeStart = false;
        for (Stored stored : disks.reversed()) {
            if (stored.next().self().number() == number) {
                if (stored.position() <= position) {
                    return Optional.of(stored.next());
                }
                changesBeforeStart |= steps.size() > 0 && stored.position() <= steps.get(0);
            }
        }
        return !changesBeforeStart
                        && steps.size() > 0
                        && position <= steps.get(0)
                        && content[steps.get(0)] instanceof Start first
                ? Optional.of(first)
                : Optional.empty();
    }

    /** The first violation of each law that was broken. */
    public List<Violation> violations() {
        return violations;
    }

    /**
     * Adds a violation that a client saw, which is known only when the run has ended.
     *
     * @param reply the row of the message with the wrong answer
     * @param roundingNanos by how much a report may miss the time at which that answer arrived
     */
    public void brokenBy(int reply, long roundingNanos, String law, String how) {
        wrongReplyRounding = roundingNanos;
        wrongReply = reply;
        int step = messages.sentIn(reply);
        violations.add(new Violation(step, times[step], law, how, false));
        violations.sort(Comparator.comparingInt(Violation::step));
    }

    /**
     * The position at a time: after all steps up to then. Reports name a wrong answer by the time at which it reached its
     * client; that is no step, so it leads to the step that gave the answer.
     */
    public int at(long nanos) {
        int position = after(nanos);
        boolean isStep = position > 0 && times[position - 1] == nanos;
        return !isStep && wrongReply >= 0 && Math.abs(messages.endedAt(wrongReply) - nanos) <= wrongReplyRounding
                ? messages.sentIn(wrongReply) + 1
                : position;
    }

    /** The number of steps up to a time. */
    public int after(long nanos) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (times[middle] <= nanos) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    @SuppressWarnings("EnumOrdinal") // Only this class reads it, in the same run.
    private void add(long now, int number, Kind what, Object about, Object state) {
        if (count == times.length) {
            int capacity = 2 * count;
            times = Arrays.copyOf(times, capacity);
            node = Arrays.copyOf(node, capacity);
            kind = Arrays.copyOf(kind, capacity);
            content = Arrays.copyOf(content, capacity);
            states = Arrays.copyOf(states, capacity);
        }
        times[count] = now;
        node[count] = (byte) number;
        kind[count] = (byte) what.ordinal();
        content[count] = about;
        NodeSteps own = nodes[number - 1];
        if (state instanceof GuestState guest) {
            ofGuests = true;
            states[count] = state;
            guest.keep().ifPresent(this::weigh);
        } else if (what == Kind.BEFORE || what == Kind.START || (what == Kind.INPUT && own.keepsAfterInput())) {
            states[count] = state;
        }
        own.add(count);
        count++;
        messages.endStep(count);
        afterStep.run();
    }

    private void weigh(GuestStep step) {
        for (String line : step.logged()) {
            guestBytes += BYTES_PER_TEXT + line.length();
        }
        if (step.changesView()) {
            guestBytes += 2L * BYTES_PER_TEXT * step.view().entries().size();
            for (StateView.Fact fact : step.view().facts()) {
                guestBytes += BYTES_PER_TEXT + fact.value().length();
            }
        }
    }

    /** Begins with a node that has run for a while: its state and its role, if it has reported one. */
    void continues(long now, int number, Object state, Note.RoleChanged role) {
        conditions.add(new ConditionChange(count, now, number, Kind.START, ""));
        if (role != null) {
            roles.add(new RoleChange(count, now, number, role));
        }
        add(now, number, Kind.BEFORE, "", state);
    }

    @Override
    public void started(long now, Start start, Object state) {
        conditions.add(new ConditionChange(count, now, start.self().number(), Kind.START, ""));
        add(now, start.self().number(), Kind.START, start, state);
    }

    @Override
    public void stepped(long now, NodeId who, Input<?> input, Object state) {
        if (input instanceof Input.Receive<?> receive) {
            messages.end(now, count, receive.from().number(), who.number(), receive.message(), Messages.Fate.DELIVERED);
        } else if (input instanceof Input.Request<?> request) {
            messages.end(now, count, CLIENTS, who.number(), request.request(), Messages.Fate.DELIVERED);
        }
        add(now, who.number(), Kind.INPUT, input, state);
    }

    @Override
    public void released(long now, NodeId who, long records) {
        add(now, who.number(), Kind.DURABLE, records, null);
    }

    @Override
    public void became(long now, NodeId who, TimelineEvent.Kind what, String why) {
        Kind step = switch (what) {
            case CRASHED -> Kind.CRASH;
            case HALTED -> Kind.HALT;
            case PAUSED -> Kind.PAUSE;
            case RESUMED -> Kind.RESUME;
            default -> throw new IllegalArgumentException("a node does not become " + what);
        };
        conditions.add(new ConditionChange(count, now, who.number(), step, why));
        add(now, who.number(), step, why, null);
    }

    @Override
    public void stored(long now, Start next) {
        // Before a stretch begins, only the latest report matters.
        if (count == 0) {
            disks.removeIf(stored -> stored.next().self().equals(next.self()));
        }
        disks.add(new Stored(count, next));
    }

    @Override
    public void noted(long now, NodeId who, Note note) {
        if (note instanceof Note.RoleChanged changed) {
            roles.add(new RoleChange(count, now, who.number(), changed));
        }
    }

    @Override
    public void applied(long now, NodeId who, long index, ClientRequest request) {
        if (index > highestApplied) {
            highestApplied = index;
            if (!commits.isEmpty() && commits.getLast().step() == count) {
                commits.removeLast();
            }
            commits.add(new Commit(count, index));
        }
    }

    @Override
    public void broken(long now, String law, String how) {
        violations.add(new Violation(Math.max(0, count - 1), now, law, how, false));
    }

    /** Adds an exception that was thrown in the last step. */
    public void thrown(Throwable exception) {
        String how = ThrowSite.message(exception);
        violations.add(new Violation(
                Math.max(0, count - 1), lastTime(), exception.getClass().getSimpleName(), how, true));
    }

    @Override
    public void sent(long now, int from, int to, Object message) {
        // Clients send between the steps of nodes, so their messages are under way from the last one on.
        messages.send(now, from == CLIENTS ? count - 1 : count, from, to, message);
    }

    @Override
    public void duplicated(long now, int from, int to, Object message) {
        messages.send(now, Math.max(messages.lastSentIn(), stepAt(now)), from, to, message);
    }

    @Override
    public void lost(long now, int from, int to, Object message) {
        messages.end(now, stepAt(now), from, to, message, Messages.Fate.LOST);
    }

    @Override
    public void lost(long now, int from, int to, Object message, MessageLoss why) {
        messages.explain(messages.end(now, stepAt(now), from, to, message, Messages.Fate.LOST), why);
    }

    /** People lose and repeat messages between two steps, at the time of the first, to which that then belongs. */
    private int stepAt(long now) {
        return count > 0 && times[count - 1] == now ? count - 1 : count;
    }

    @Override
    public void answered(long now, int from, Object message) {
        messages.end(now, count, from, CLIENTS, message, Messages.Fate.DELIVERED);
    }
}
