package dev.drydock.check.schedule.guided;

import dev.drydock.check.schedule.Action;
import dev.drydock.check.schedule.Breach;
import dev.drydock.check.schedule.Dice;
import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Event;
import dev.drydock.check.schedule.Group;
import dev.drydock.check.schedule.Odds;
import dev.drydock.check.schedule.RandomSchedule;
import dev.drydock.protocol.Administration;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.Protocol;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Performs and records the events of one schedule, for a {@link Strategy} or a check of the contract. Everything is an
 * {@link Event}, so it obeys the protocol's channels, and a failure can be reduced to a script.
 *
 * @param <S> the state of one node
 * @param <M> the messages between nodes
 */
public final class Driver<S, M extends Message> {
    /** The most timeouts that a node gets in a row, since some count ticks before they act. */
    private static final int MOST_TICKS = 30;

    /**
     * What a protocol assumes of time.
     *
     * @param matters whether it reads clocks; timers then fire on time or late, never early
     * @param errorNanos how far a clock may fall behind unnoticed
     */
    record Time(boolean matters, long errorNanos) {}

    /** Leaves a schedule that has failed, up to {@link #run}. */
    private static final class Failed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    public final Group<S, M> group;
    public final Dice dice;
    public final Clients clients;

    final Observer<S, M> observer;
    final Time time;
    final List<Event> events = new ArrayList<>();
    final Map<Fault, Long> faults = new EnumMap<>(Fault.class);

    /** The number of the oldest messages in flight that are set aside for later. */
    private int shelved;

    /** Null unless the schedule is guided. */
    Sightings sightings;

    private final long seed;
    private boolean slowDisks;
    /** The node whose journal has been corrupted; 0 if there is none. */
    private int corrupted;

    private boolean excused;
    private Throwable thrown;

    /**
     * Creates a driver for a protocol whose safety does not depend on clocks.
     *
     * @param opener opens a group of this number of nodes, which are all down, around a protocol
     */
    public Driver(Protocol<S, M> protocol, int nodes, Function<Protocol<S, M>, Group<S, M>> opener, long seed) {
        this(protocol, nodes, opener, seed, new Time(false, 0));
    }

    Driver(Protocol<S, M> protocol, int nodes, Function<Protocol<S, M>, Group<S, M>> opener, long seed, Time time) {
        this.seed = seed;
        this.time = time;
        observer = new Observer<>(protocol, nodes);
        group = opener.apply(observer);
        dice = new Dice(seed);
        clients = new Clients(this);
    }

    /**
     * Runs code that performs events. It is left at once when a law breaks or the protocol throws an exception.
     *
     * @return that breach; empty if the code ran to its end
     */
    public Optional<Breach> run(Runnable schedule) {
        try {
            schedule.run();
            return Optional.empty();
        } catch (Failed failed) {
            return Optional.of(thrown == null ? group.breaches().getFirst() : Breach.of(thrown));
        }
    }

    /** The exception of the protocol that has ended the schedule. */
    public Optional<Throwable> thrown() {
        return Optional.ofNullable(thrown);
    }

    /** The events so far; the last may have thrown an exception. */
    public List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    /** Performs an event, within {@link #run}; returns false if it is not possible. */
    public boolean perform(Event event) {
        observer.begin(actor(event));
        boolean writing = sightings != null && group.node(observer.actor()).awaitsSync();
        try {
            if (!event.perform(group)) {
                return false;
            }
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            thrown = failure;
        }
        record(event);
        if (sightings != null && observer.trace() != 0) {
            sightings.step(Hashes.with(observer.trace(), writing));
        }
        checkLaws();
        return true;
    }

    /** Begins with the events of an earlier schedule. */
    void repeat(List<Event> way) {
        way.forEach(this::perform);
        clients.continueAfter(way);
    }

    /** Begins with a {@link RandomSchedule} of this length. */
    public void atRandom(Odds odds, int length) {
        RandomSchedule schedule = new RandomSchedule(group, odds, seed);
        try {
            schedule.run(length);
        } catch (RuntimeException | StackOverflowError | AssertionError failure) {
            thrown = failure;
        }
        schedule.actions().forEach(this::record);
        clients.continueAfter(events);
        checkLaws();
    }

    private void record(Event event) {
        events.add(event);
        shelved = Math.min(shelved, group.waiting());
        slowDisks |= event instanceof Action.SlowDisks;
        corrupted = event instanceof Event.Corrupt corrupt ? corrupt.node() : corrupted;
        excused |= event instanceof Action.JumpClock
                || (event instanceof Action.Ask ask && ask.request().command() instanceof Administration);
    }

    private void checkLaws() {
        if (thrown != null || !group.isSound()) {
            throw new Failed();
        }
    }

    /** Performs an event that is a fault of this kind; returns false if it is not possible. */
    boolean inflict(Fault fault, Event event) {
        boolean done = perform(event);
        if (done) {
            count(fault);
        }
        return done;
    }

    void count(Fault fault) {
        faults.merge(fault, 1L, Long::sum);
    }

    private int actor(Event event) {
        return switch (event) {
            case Action.OneMessage one when one.fate() == Action.Fate.DELIVER && one.to() <= group.size() -> one.to();
            case Action.Timeout timeout -> timeout.node();
            case DueTimeout timeout -> timeout.node();
            case Action.Sync sync -> sync.node();
            case Action.Ask ask -> ask.node();
            default -> observer.actor();
        };
    }

    /** Marks the present state as one from which a later guided schedule may continue. */
    void look() {
        if (sightings != null) {
            sightings.look();
        }
    }

    boolean hasSlowDisks() {
        return slowDisks;
    }

    /** No protocol survives the loss of many journals, so a schedule corrupts that of one node, perhaps several times. */
    boolean mayCorrupt(int node) {
        return corrupted == 0 || corrupted == node;
    }

    /** Whether nothing has happened that may stop a correct protocol for good. */
    boolean owesProgress() {
        return !excused && corrupted == 0 && observer.halts() == 0;
    }

    boolean timeMatters() {
        return time.matters();
    }

    /** The numbers of all nodes. */
    public List<Integer> nodes() {
        return IntStream.range(1, group.size() + 1).boxed().toList();
    }

    /** Draws the number of a node. */
    public int anyNode() {
        return 1 + dice.below(group.size());
    }

    /** Returns the first such node from this one on, with n1 after the last; 0 if there is none. */
    int firstFrom(int first, IntPredicate which) {
        for (int step = 0; step < group.size(); step++) {
            int node = 1 + (first - 1 + step) % group.size();
            if (which.test(node)) {
                return node;
            }
        }
        return 0;
    }

    /** Whether a node exists and runs. */
    public boolean isUp(int node) {
        return node <= group.size() && group.isUp(node);
    }

    /** Starts these nodes, if they are down. */
    public void start(IntPredicate which) {
        for (int node = 1; node <= group.size(); node++) {
            if (which.test(node)) {
                perform(new Action.Start(node));
            }
        }
    }

    /** Crashes every node that runs. */
    public void crashAll() {
        nodes().forEach(node -> perform(new Action.Crash(node)));
    }

    /** Sets all messages in flight aside for later. */
    void shelve() {
        shelved = group.waiting();
    }

    void unshelve() {
        shelved = 0;
    }

    int shelved() {
        return shelved;
    }

    /** Passes the index of each shelved message for a node to code that returns whether it has delivered it. */
    void release(int node, IntPredicate delivers) {
        for (int place = 0; place < shelved; place++) {
            if (group.messages().get(place).to().number() == node && delivers.test(place)) {
                place--;
            }
        }
    }

    /** Loses the message at an index; returns whether that was possible. */
    boolean lose(int place) {
        return inflict(Fault.LOSS, group.meeting(Action.Fate.LOSE, place));
    }

    /** Delivers the message at an index; returns whether that was possible. */
    boolean deliver(int place) {
        int before = shelved;
        boolean delivered = place < group.waiting() && perform(group.meeting(Action.Fate.DELIVER, place));
        if (delivered && place < before) {
            shelved = Math.min(before - 1, group.waiting());
        }
        return delivered;
    }

    /** Delivers the oldest message whose receiver runs; returns whether there was one. */
    public boolean deliverOldest() {
        return deliverOldest((from, to) -> true);
    }

    /** Delivers the oldest such message on these links that is not {@link #shelved}. */
    private boolean deliverOldest(BiPredicate<Integer, Integer> links) {
        List<Envelope<M>> messages = group.messages();
        for (int place = shelved; place < messages.size(); place++) {
            int from = messages.get(place).from().number();
            int to = messages.get(place).to().number();
            if (isUp(to) && links.test(from, to)) {
                return deliver(place);
            }
        }
        return false;
    }

    /** Finishes a write of one of these nodes; returns whether there was one. */
    public boolean syncOne(IntPredicate disks) {
        int writer = writerFrom(1, disks);
        return writer > 0 && perform(new Action.Sync(writer));
    }

    /** Like {@link #firstFrom}, among the nodes that have a write to finish. */
    int writerFrom(int first, IntPredicate disks) {
        return firstFrom(first, node -> group.node(node).awaitsSync() && disks.test(node));
    }

    /** Finishes a write of these nodes, or else delivers the oldest message on these links; returns whether it did. */
    public boolean advance(IntPredicate disks, BiPredicate<Integer, Integer> links) {
        return syncOne(disks) || deliverOldest(links);
    }

    /** Returns the timeout of these nodes that is due first. */
    public Optional<Action.Timeout> nextTimeout(IntPredicate which) {
        Action.Timeout first = null;
        for (int node = 1; node <= group.size(); node++) {
            for (TimerName timer : group.node(node).timers()) {
                if (which.test(node) && (first == null || group.node(node).dueNanos(timer) < dueNanos(first))) {
                    first = new Action.Timeout(node, timer);
                }
            }
        }
        return Optional.ofNullable(first);
    }

    /** Returns the time at which a timer that is set is due. */
    public long dueNanos(Action.Timeout timeout) {
        return group.node(timeout.node()).dueNanos(timeout.timer());
    }

    /** Waits for the next timer of these nodes, and fires it; returns whether one was set. */
    public boolean fireNext(IntPredicate which) {
        return nextTimeout(which).map(this::fireWhenDue).orElse(false);
    }

    /** Fires a timer at once or, if time matters, when it is due; returns whether it was set. */
    boolean fire(int node, TimerName timer) {
        Action.Timeout timeout = new Action.Timeout(node, timer);
        return time.matters() ? group.node(node).timers().contains(timer) && fireWhenDue(timeout) : perform(timeout);
    }

    private boolean fireWhenDue(Action.Timeout timeout) {
        if (dueNanos(timeout) > group.nowNanos()) {
            perform(new Action.Pass(dueNanos(timeout) - group.nowNanos()));
        }
        return perform(time.matters() ? new DueTimeout(timeout.node(), timeout.timer()) : timeout);
    }

    /** Fires random timers of a node until it sends or writes something. */
    void fireUntilActive(int node) {
        for (int tries = 0; tries < MOST_TICKS; tries++) {
            List<TimerName> timers = List.copyOf(group.node(node).timers());
            if (timers.isEmpty()
                    || (fire(node, timers.get(dice.below(timers.size())))
                            && (observer.news() & (Observer.SENT | Observer.WROTE)) != 0)) {
                return;
            }
        }
    }

    /** From now on, this node's timers end in the first quarter of their range, and all others in the last. */
    public void hurry(int node) {
        observer.hasty = node;
    }

    /** The upper end of the longest timer that any node has set. */
    public long longestTimerNanos() {
        return observer.longestTimerNanos;
    }
}
