package dev.drydock.sim.service.queue.cause;

import dev.drydock.record.Fate;
import dev.drydock.record.Measures;
import dev.drydock.record.Population;
import dev.drydock.record.cause.Term;
import dev.drydock.record.course.CauseCounter;
import dev.drydock.record.course.QueueMeasures;
import dev.drydock.record.course.Recording;
import dev.drydock.record.course.TimeSplit;
import dev.drydock.record.course.Window;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.service.cause.LossTimes;
import dev.drydock.sim.service.cause.OverloadedCallee;
import dev.drydock.sim.service.spec.ServiceSpec;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Counts the losses and repetitions of one queue by cause, and where the time of its messages went. */
@SuppressWarnings("EnumOrdinal") // A loss and its reason make one number.
public final class MessageCauses {
    /** Marks a blame that belongs to the latest delivery of a message, and not to an earlier one. */
    private static final int FRESH = MessageRows.MOST_NOTE / 2 + 1;
    /** A handler that takes this many times the mean is stuck. */
    private static final int STUCK = 20;

    private static final Loss[] LOSSES = Loss.values();

    final MessageRows messages;
    final Attendance attendance;
    /** By row, until a handler starts: for how long a message was {@linkplain #sentLate with its producer}. */
    final Map<Integer, Long> unsent = new TreeMap<>();

    final TimeSplit split = new TimeSplit();
    /** The time for which a retry topic holds each message back. */
    final long delay;
    /** The mean time from the broker to a consumer. */
    final long latency;
    /** When the youngest message was published that a handler has started. */
    long newest;

    private final Simulation simulation;
    private final ServiceSpec spec;
    private final Window window;
    private final int backlog;
    private final Lane shared;
    private final Durations durations = new Durations();
    private final FailedCalls failedCalls = new FailedCalls();
    private final CauseCounter failed = new CauseCounter(Fate.FAILED);
    private final CauseCounter unhandled = new CauseCounter(Fate.UNANSWERED);
    private final CauseCounter redelivered = new CauseCounter(Fate.REPEATED);
    private final CauseCounter duplicates = new CauseCounter(Fate.REPEATED);
    private final CauseCounter rebalances = new CauseCounter(Fate.HAPPENED);
    private final LossTimes lostWaiting;
    private final LossTimes longPolls;
    private final Places places = new Places(this);
    private final TimeParts.Sink ownTime = split::add;
    private Supplier<QueueRules> rules;

    Optional<OverloadedCallee> behind = Optional.empty();

    /** Null unless messages are followed to or from other queues. */
    private Leftovers leftovers;
    /** Whether it has no consumers, and its messages go on when they expire. */
    private boolean delayQueue;

    private boolean redelivers;

    /** Null unless its handlers wait for the group. */
    private GroupEvidence group;
    /** The key that decides how long no consumer runs when their containers are replaced. */
    String handoverKey = "rollout";
    /** The key that would have held back an update that stopped consumers too soon; empty if there was none. */
    String readinessKey = "";

    private long measured;

    /** Takes the messages that are left when the trial is over, to count them in each queue that measures them. */
    public interface Leftovers {
        void left(int row, Reason why);
    }

    public MessageCauses(Simulation simulation, ServiceSpec spec, Window window, MessageRows messages) {
        this.simulation = simulation;
        this.spec = spec;
        this.window = window;
        this.messages = messages;
        this.backlog = spec.contents().backlog();
        this.delay = spec.routing().delayNanos().orElse(0);
        this.latency =
                spec.balancer().latency().map(each -> Math.round(each.mean())).orElse(0L);
        this.lostWaiting = new LossTimes(spec);
        this.longPolls = new LossTimes(spec);
        this.shared = new Lane(simulation);
        this.attendance = new Attendance(simulation, shared);
    }

    long now() {
        return simulation.now();
    }

    String name() {
        return spec.name();
    }

    /** Sets where other queues get the causes of what has happened to their messages here. */
    public void explainedBy(Supplier<QueueRules> source) {
        rules = source;
    }

    /** Notes that the handlers wait for a service that cannot serve more. */
    public void waitsFor(OverloadedCallee callee) {
        behind = Optional.of(callee);
    }

    /** Returns the group with its cause, if that explains the overlong polls, or else the losses of waiting messages. */
    Optional<Term> holdingGroup(Reason why) {
        LossTimes losses = why == Reason.LONG_POLL ? longPolls : lostWaiting;
        return group().flatMap(known -> known.holdingUp(losses));
    }

    /** Returns the group with its cause, if that explains most of the time of messages. */
    Optional<Term> slowGroup() {
        return group().flatMap(known -> known.holdingUp(known.waits));
    }

    /** Returns the group with its cause, if that explains why messages failed. */
    Optional<Term> failingGroup() {
        return group().flatMap(known -> known.holdingUp(known.failures));
    }

    /** Returns what is noted about the group; empty unless its handlers wait for that. */
    public Optional<GroupEvidence> group() {
        return Optional.ofNullable(group);
    }

    /** Starts to note what is compared with the times of the group, unless that has begun. */
    public GroupEvidence watchGroup() {
        if (group == null) {
            group = new GroupEvidence(spec, window);
        }
        return group;
    }

    /** Offers the time of a handled message to the {@link #split}. */
    boolean takes(long published, long nanos) {
        boolean takes = split.takes(published, nanos);
        if (takes && group != null) {
            group.waits.add(published, published + nanos, nanos / 1000);
        }
        return takes;
    }

    QueueRules rules() {
        return rules.get();
    }

    /** Notes that its messages are followed to or from other queues. */
    public void follow(Leftovers taker, boolean isDelayQueue) {
        leftovers = taker;
        delayQueue = isDelayQueue;
    }

    /** Returns true if every message that failed has gone on to another queue at once, and held up no other. */
    boolean triesOnce() {
        return leftovers != null && !redelivers;
    }

    /** Returns what takes the time of a message that has been in no other queue. */
    public TimeParts.Sink ownTime() {
        return ownTime;
    }

    /** Returns the log of a new consumer. */
    public ConsumerLog consumer() {
        return new ConsumerLog(this);
    }

    /** Returns the lane of a queue whose consumers all take from its head. */
    public Lane shared() {
        return shared;
    }

    /** Returns the times that causes quote. */
    public Durations durations() {
        return durations;
    }

    /** Returns what is known of the handlers that failed in their calls. */
    public FailedCalls failedCalls() {
        return failedCalls;
    }

    /** Returns the max number of consumers that worked at one time. */
    public int consumers() {
        return attendance.most();
    }

    /** Returns true if a consumer could work and has nothing to do. */
    public boolean hasIdleConsumer() {
        return attendance.idle > 0;
    }

    /** Sets the key that decides how long no consumer runs when their containers are replaced. */
    public void handsOverBy(String key) {
        handoverKey = key;
    }

    /** Notes that a container is stopped while another counts as ready, but has not subscribed, and which key prevents that. */
    public void stopsTooSoon(String key) {
        readinessKey = key;
    }

    /** Notes that the broker goes down, or is back. */
    public void outage(boolean down) {
        attendance.outage(down);
    }

    /** Charges a lane with time that one of its consumers has lost. */
    public void lose(Lane lane, Reason why, long nanos) {
        lane.lose(why, (double) nanos / (lane.equals(shared) ? attendance.expected() : 1));
    }

    boolean isPreloaded(int row) {
        return backlog > 0 && messages.serial(row) <= backlog;
    }

    /** Returns true if a message that arrived at this time counts for the measures. */
    public boolean isMeasured(long published) {
        return published >= window.warmupNanos() && published < window.endNanos();
    }

    /** Notes a message that is published now. */
    public void published() {
        measured += isMeasured(now()) ? 1 : 0;
    }

    /** Notes that a message has spent all its time so far with its producer, since an outage. */
    public void sentLate(int row) {
        unsent.put(row, now() - messages.published(row));
    }

    /**
     * Notes why the latest delivery of a message does not end it, if it has had one.
     *
     * @param since up to this time it would have waited at its consumer in any case
     */
    public void blame(int row, Reason why, long since) {
        if (group != null && why == Reason.CALL_FAILURE) {
            group.failures.add(now(), now());
        }
        if (messages.deliveries(row) > 0) {
            messages.note(row, why.number() | FRESH);
            if (messages.deliveries(row) == 1) {
                messages.heldFrom(row, since);
            }
        }
    }

    /** Blames a message that the broker takes back, unless the reason is known. */
    public void takenBack(int row, Reason troubleOfConsumer) {
        if ((messages.note(row) & FRESH) == 0) {
            Reason why = attendance.isBrokerDown() ? Reason.OUTAGE : Reason.TAKEN_BACK;
            blame(row, troubleOfConsumer == null ? why : troubleOfConsumer, 0);
        }
    }

    /** Returns why a message that has been delivered was last taken back or given up. */
    public Reason blamed(int row) {
        return Reason.of(messages.note(row) & ~FRESH);
    }

    /** Counts a delivery after the first. */
    public void redelivered(int row) {
        repeat(redelivered, blamed(row));
        redelivers |= blamed(row).isFailure();
        messages.note(row, blamed(row).number());
    }

    /** Counts a successful handling after the first. */
    public void handledAgain(int row) {
        repeat(duplicates, blamed(row));
    }

    /** Counts a rebalance. */
    public void rebalances(Reason why) {
        repeat(rebalances, why);
        if (why == Reason.LONG_POLL) {
            longPolls.add(now(), now());
        }
    }

    private void repeat(CauseCounter counter, Reason why) {
        if (now() >= window.warmupNanos()) {
            counter.count(why.number(), now());
        }
    }

    /** Notes a message whose stay ends without success, and returns the root cause. */
    public Reason root(int row, Loss how) {
        Reason why;
        if (how.endsAWait() && delayQueue) {
            why = Reason.DELAY;
        } else if (how.endsAWait()) {
            attendance.charge();
            why = shared.drops(meanNanos() / attendance.expected());
            why = why != null ? why : isPreloaded(row) ? Reason.BACKLOG : Reason.LOAD;
        } else if (messages.deliveries(row) > 0 && (messages.note(row) & FRESH) != 0) {
            why = blamed(row);
        } else {
            why = how == Loss.REFUSED || how == Loss.UNSENT || attendance.isBrokerDown()
                    ? Reason.OUTAGE
                    : Reason.TAKEN_BACK;
        }
        return why;
    }

    /** Counts a message that arrived at this time, and has ended without success in this or another queue. */
    public void lost(long since, MessageCauses where, Loss how, Reason why, Exit exit) {
        if (isMeasured(since)) {
            int place = places.number(where, exit);
            failed.count((place * LOSSES.length + how.ordinal()) * Reason.COUNT + why.number(), now());
            if (how.endsAWait()) {
                where.lostWaiting.add(since, now());
            }
        }
    }

    /**
     * Returns the time of a message that goes on to another queue.
     *
     * @param wait until its last attempt began; null if it had none that failed
     */
    public TimeParts stay(int row, Reason root, TimeParts wait) {
        TimeParts stay = wait == null ? new TimeParts() : wait;
        long whole = now() - messages.published(row);
        stay.add(this, Reason.DELAY.number(), wait == null ? Math.min(whole, delay) : 0);
        stay.add(this, root.number(), whole - stay.total());
        return stay;
    }

    /** Adds the time of a message that arrived at this time, and has now been handled after stays in several queues. */
    public void split(long since, TimeParts time) {
        long whole = now() - since;
        if (isMeasured(since) && takes(since, whole)) {
            // The parts differ from the whole only if copies of the message have been in two queues at once.
            double scale = (double) whole / (double) Math.max(1, time.total());
            for (TimeParts.Part part : time.parts) {
                split.add(
                        places.number(part.queue, Exit.PLAIN) * Reason.COUNT + part.reason,
                        Math.round((double) part.nanos * scale));
            }
        }
    }

    /** Returns the mean time for which a message occupies a consumer. */
    public double meanNanos() {
        return durations.meanHandler(spec.work().mean());
    }

    /** Returns true if a handler that takes this long is stuck, compared with those that have ended. */
    public boolean isFarAboveMean(long nanos) {
        return (double) nanos > STUCK * durations.meanHandler(Double.POSITIVE_INFINITY);
    }

    /** Counts messages that are left when the trial is over, for one reason. */
    public void left(IntStream rows, Reason why) {
        rows.filter(row -> !messages.isSettled(row)).forEach(row -> left(row, why));
    }

    /**
     * Counts the messages of a lane that are left when the trial is over.
     *
     * @param rows those at the front first
     * @param lanes number of lanes that its consumer serves, unless it is the shared one
     * @param crowding returns why a message is left although other consumers are idle; null for no reason
     */
    public void left(IntStream rows, Lane lane, int lanes, IntFunction<Reason> crowding) {
        attendance.charge();
        double each = lane.equals(shared) ? meanNanos() / attendance.expected() : meanNanos() * lanes;
        long[] ahead = {0};
        rows.filter(row -> !messages.isSettled(row)).forEach(row -> {
            Reason why = lane.leaves(messages.published(row) + delay, each * (double) ++ahead[0]);
            if (why == null || why == Reason.BACKLOG) {
                Reason crowded = hasIdleConsumer() ? crowding.apply(row) : null;
                why = crowded != null ? crowded : why != null || isPreloaded(row) ? Reason.BACKLOG : Reason.LOAD;
            }
            boolean retried = messages.isPoisoned(row) && messages.deliveries(row) > 1 && lane.equals(shared);
            left(row, !spec.isConsumed() ? Reason.NO_CONSUMERS : retried ? blamed(row) : why);
        });
    }

    private void left(int row, Reason why) {
        boolean waitsOut = delayQueue || (why != Reason.OUTAGE && delay > 0 && messages.published(row) + delay > now());
        if (leftovers == null) {
            left(messages.published(row), this, why, Exit.PLAIN);
        } else {
            leftovers.left(row, !waitsOut ? why : attendance.isBrokerDown() ? Reason.OUTAGE : Reason.DELAY);
        }
    }

    /** Counts a message that arrived at this time, and is left in this or another queue when the trial is over. */
    public void left(long since, MessageCauses where, Reason why, Exit exit) {
        if (isMeasured(since)) {
            unhandled.count(places.number(where, exit) * Reason.COUNT + why.number(), since);
            if (why == Reason.LOAD) {
                where.lostWaiting.add(since, since);
            }
        }
    }

    /**
     * Adds the counts and the times, once all that are left are known.
     *
     * @param prefix of the names of the queue's measures
     * @param handled false if the messages are meant to stay in the queue
     */
    public void record(String prefix, boolean handled, QueueRules own, Recording recording) {
        Population all = new Population(spec.name(), own.noun());
        if (handled) {
            failed.record(
                    all,
                    prefix + Measures.ERRORS,
                    measured,
                    number -> places.cause(
                            number / Reason.COUNT / LOSSES.length,
                            own,
                            (there, exit) ->
                                    exit.failed(there, LOSSES[number / Reason.COUNT % LOSSES.length], reason(number))),
                    recording);
            unhandled.record(
                    all,
                    prefix + Measures.UNFINISHED,
                    measured,
                    number ->
                            places.cause(number / Reason.COUNT, own, (there, exit) -> exit.left(there, reason(number))),
                    recording);
        }
        redelivered.record(
                all,
                prefix + QueueMeasures.REDELIVERED,
                measured,
                number -> own.repetition("redeliveries", Reason.of(number)),
                recording);
        duplicates.record(
                all,
                prefix + QueueMeasures.DUPLICATES,
                measured,
                number -> own.repetition("duplicates", Reason.of(number)),
                recording);
        rebalances.record(
                new Population(spec.name(), "rebalance"),
                prefix + QueueMeasures.REBALANCES,
                0,
                number -> own.rebalance(Reason.of(number)),
                recording);
        split.record(
                all,
                prefix + Measures.SOJOURN,
                number -> places.cause(number / Reason.COUNT, own, (there, exit) -> there.time(reason(number))),
                recording);
    }

    private static Reason reason(int number) {
        return Reason.of(number % Reason.COUNT);
    }
}
