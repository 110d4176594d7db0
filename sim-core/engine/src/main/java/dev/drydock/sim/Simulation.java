package dev.drydock.sim;

import dev.drydock.engine.Timer;
import dev.drydock.engine.World;
import dev.drydock.record.course.Counts;
import dev.drydock.sim.random.RandomStream;
import dev.drydock.sim.random.RandomStreams;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/**
 * A simulation: a clock, a calendar of events, and the loop that runs them.
 *
 * <p>Events happen in the order of (time, sequence): among the events of one instant, the one scheduled first happens
 * first. A handler runs to completion; what it schedules for the current instant happens after everything already
 * scheduled for it. If that never ends, the running loop throws an {@link dev.drydock.protocol.InputException}.
 *
 * <p>Some parts may begin earlier than the others, in a {@linkplain #prelude prelude}.
 */
public final class Simulation implements World {
    private static final int KINDS = 256;
    private static final long TIMER = KINDS;
    private static final int TARGET_SHIFT = 9;
    private static final int TARGETS = 1 << 23;
    private static final int SLOT_SHIFT = 32;
    /** The simulation checks whether it should be aborted after each such number of events, a power of two. */
    private static final int LOOK_EVERY = 1 << 12;
    /** Up to this number of idle entries it never pays to clear them out. */
    private static final int FEW_IDLE = 256;

    final RandomStreams streams;
    /**
     * The third word of an entry has, from the lowest bit: kind (8), timer (1), target (23), slot of the payload or
     * number of the timer (32).
     */
    private EventList calendar;

    /** Has the entities, the hooks and the number of events: this simulation, unless it is the prelude of another. */
    private final Simulation main;
    /** Has the calendar in which events are scheduled: this simulation, unless it is a prelude that has ended. */
    private Simulation host = this;
    /** Null if there is none. */
    private Simulation prelude;
    /** The prelude once it has ended, whose clock moves with this one: a clock is read far more often than it moves. */
    private Simulation follower;

    private final Counts counts;
    private final TimerTable timers;
    private final Payloads payloads;
    private final Standstill standstill = new Standstill();
    private Entity[] entities = new Entity[16];
    private int entityCount;
    /** All hooks as one; null if there is none. */
    private EventHook hooks;

    private long now;
    /** By how much this clock is ahead of that of the host. */
    private long ahead;

    private long sequence;
    private long events;
    /** Null until a timer that runs an action is created. */
    private Actions actions;

    private BooleanSupplier unwanted = () -> false;
    private boolean stopped;

    /** Whether {@link #progressed()} was called since the last check for a standstill. */
    private boolean progressed;

    /** Creates a simulation at time 0; all its random draws follow from the seed. */
    public Simulation(long seed) {
        this.streams = new RandomStreams(seed);
        this.main = this;
        this.counts = new Counts();
        this.timers = new TimerTable();
        this.payloads = new Payloads();
        this.calendar = new EventList(timers);
    }

    private Simulation(Simulation main) {
        this.streams = main.streams;
        this.main = main;
        this.counts = main.counts;
        this.timers = main.timers;
        this.payloads = main.payloads;
        this.calendar = new EventList(timers);
    }

    /**
     * Returns this simulation as it is seen by parts that begin earlier than the others; always the same object. Until
     * {@link #endPrelude}, it is run by itself, and only its events happen: for all other parts it is time 0
     * throughout. From then on its events are among those of this simulation, and its clock stays ahead.
     *
     * @throws IllegalStateException if it is first asked for after an event has happened
     */
    public Simulation prelude() {
        if (main.prelude == null) {
            if (main.events > 0) {
                throw new IllegalStateException("a prelude must be created before the first event");
            }
            main.prelude = new Simulation(main);
        }
        return main.prelude;
    }

    /** Returns true if there is a {@linkplain #prelude prelude} that has not ended. */
    @SuppressWarnings("ReferenceEquality") // Simulations have no other equality.
    public boolean inPrelude() {
        return main.prelude != null && main.prelude.host != main;
    }

    /** Returns the simulation whose {@linkplain #prelude prelude} this is; otherwise this one. */
    public Simulation main() {
        return main;
    }

    /** Ends the {@linkplain #prelude prelude}, if there is one. Its pending events keep their delays and their order. */
    public void endPrelude() {
        if (inPrelude()) {
            main.prelude.handOver();
        }
    }

    private void handOver() {
        while (calendar.take(Long.MAX_VALUE)) {
            long time = calendar.time - now;
            long what = calendar.what;
            if (!isTimer(what) || (fires(slot(what)) && timers.arm(slot(what), time, main.sequence))) {
                main.calendar.add(time, main.sequence++, what, calendar.argument);
            }
        }
        ahead = now;
        host = main;
        main.follower = this;
        main.moveClock(main.now);
    }

    int join(Entity entity) {
        return main.add(entity);
    }

    private int add(Entity entity) {
        if (entityCount == TARGETS) {
            throw new IllegalStateException("a simulation can have at most " + TARGETS + " entities");
        }
        if (entityCount == entities.length) {
            entities = Arrays.copyOf(entities, 2 * entityCount);
        }
        entities[entityCount] = entity;
        return entityCount++;
    }

    /** Returns the time, in nanoseconds from 0. */
    @Override
    public long now() {
        return now;
    }

    /** Returns the number of events that have happened. */
    public long events() {
        return main.events;
    }

    /** Returns the random stream of this name; the same object for the same name. */
    @Override
    public RandomStream stream(String name) {
        return streams.stream(name);
    }

    /**
     * Schedules an event without a payload.
     *
     * @see #schedule(Entity, long, int, long, Object)
     */
    public void schedule(Entity target, long delayNanos, int kind, long argument) {
        host.calendar.add(instantAfter(delayNanos), host.sequence++, what(target, kind), argument);
    }

    /**
     * Schedules an event; among events of one instant, the one scheduled first happens first.
     *
     * @param target an entity of this simulation
     * @param delayNanos at least 0
     * @param kind 0 to 255
     * @param payload may be null
     * @throws IllegalArgumentException if the kind is out of its range, the delay is negative or reaches beyond the last
     *     instant, 2^63 - 1 ns
     */
    public void schedule(Entity target, long delayNanos, int kind, long argument, Object payload) {
        long time = instantAfter(delayNanos);
        long what = what(target, kind);
        if (payload != null) {
            what |= (long) payloads.keep(payload) << SLOT_SHIFT;
        }
        host.calendar.add(time, host.sequence++, what, argument);
    }

    /**
     * Creates a timer, not set, that calls its entity's handler with this kind and argument. It exists as long as the
     * simulation.
     *
     * @param kind 0 to 255
     *
     * @throws IllegalArgumentException if the kind is out of its range
     *
     * @throws IllegalStateException if the simulation has 2^28 - 1 timers already
     */
    public SimTimer timer(Entity target, int kind, long argument) {
        long what = what(target, kind) | TIMER;
        return new SimTimer(this, what | (long) timers.add() << SLOT_SHIFT, argument);
    }

    /** Creates a timer, not set, that runs this action. It exists as long as the simulation. */
    @Override
    public Timer timer(Runnable action) {
        if (actions == null) {
            actions = new Actions(this);
        }
        return actions.timer(action);
    }

    void arm(SimTimer timer, long delayNanos) {
        long time = instantAfter(delayNanos);
        long number = host.sequence++;
        if (timers.arm(slot(timer.what), time, number)) {
            host.calendar.add(time, number, timer.what, timer.argument);
            // During a prelude, the idle entries may be in the other calendar.
            if (timers.idle() > FEW_IDLE && timers.idle() > host.calendar.size() / 2 && !inPrelude()) {
                host.clearIdle();
            }
        }
    }

    void cancel(SimTimer timer) {
        timers.cancel(slot(timer.what));
    }

    boolean isArmed(SimTimer timer) {
        return timers.isArmed(slot(timer.what));
    }

    long due(SimTimer timer) {
        return timers.due(slot(timer.what)) + ahead;
    }

    private long instantAfter(long delayNanos) {
        long time = host.now + delayNanos;
        if ((delayNanos | time) < 0) {
            throw refused(delayNanos);
        }
        return time;
    }

    private IllegalArgumentException refused(long delayNanos) {
        return new IllegalArgumentException(
                delayNanos < 0
                        ? "an event cannot happen in the past: its delay is " + delayNanos + " ns"
                        : "an event cannot happen after the last instant, 2^63 - 1 ns: its delay is " + delayNanos
                                + " ns, and it is " + now() + " ns now");
    }

    private static long what(Entity target, int kind) {
        if (kind < 0 || kind >= KINDS) {
            throw new IllegalArgumentException("a kind must be 0 to 255, not " + kind);
        }
        return (long) target.id() << TARGET_SHIFT | kind;
    }

    /** Removes idle entries from the calendar; called when they are half of it, so that it pays. */
    private void clearIdle() {
        EventList kept = new EventList(timers);
        while (calendar.take(Long.MAX_VALUE)) {
            if (!isTimer(calendar.what) || !timers.drops(slot(calendar.what), calendar.sequence)) {
                kept.add(calendar.time, calendar.sequence, calendar.what, calendar.argument);
            }
        }
        calendar = kept;
    }

    static boolean isTimer(long what) {
        return (what & TIMER) != 0;
    }

    static int slot(long what) {
        return (int) (what >>> SLOT_SHIFT);
    }

    /** Returns the number of scheduled events and set timers. */
    public int pending() {
        return main.calendar.size() + (main.prelude == null ? 0 : main.prelude.calendar.size()) - timers.idle();
    }

    /** Returns the number of entries in the calendar, including idle ones. */
    int queued() {
        return calendar.size();
    }

    /** Returns the time of the next event; empty when there is none. */
    public OptionalLong nextTime() {
        while (calendar.take(Long.MAX_VALUE)) {
            long time = calendar.time;
            long entry = calendar.sequence;
            int slot = slot(calendar.what);
            if (!isTimer(calendar.what) || timers.firesBy(slot, entry)) {
                calendar.add(time, entry, calendar.what, calendar.argument);
                return OptionalLong.of(time);
            }
            fires(slot);
        }
        return OptionalLong.empty();
    }

    /**
     * Shows some of the next events, roughly in order, so that their data can be loaded into the processor's cache. It
     * leaves out timers, and events that are not close at hand.
     */
    public void preview(int most, EventPreview preview) {
        calendar.preview(most, (what, argument) -> {
            if (!isTimer(what)) {
                preview.comes(main.entities[(int) what >>> TARGET_SHIFT], (int) what & (KINDS - 1), argument);
            }
        });
    }

    /** Adds a hook that runs after every event, after the hooks added before. */
    public void afterEachEvent(EventHook hook) {
        EventHook earlier = main.hooks;
        main.hooks = earlier == null
                ? hook
                : (target, kind) -> {
                    earlier.after(target, kind);
                    hook.after(target, kind);
                };
    }

    /**
     * Aborts the simulation once the condition is true: the running loop throws an {@link IllegalStateException}. The
     * condition is only checked periodically, and does not affect the events before.
     */
    public void giveUpWhen(BooleanSupplier condition) {
        main.unwanted = condition;
    }

    /**
     * Notes that a request of the load began or ended, so that the events so far do not count as an endless loop. The caller
     * ensures that one instant has a limited number of requests.
     */
    public void progressed() {
        progressed = true;
    }

    /** Makes the running loop return after the current event. */
    public void stop() {
        host.stopped = true;
    }

    /** Runs the next event: moves the clock and calls the handler. Returns false when there is none. */
    public boolean step() {
        return advance(Long.MAX_VALUE, true);
    }

    /**
     * Runs the events that are due by this time. This is the only place where the clock moves to an event.
     *
     * @param once true to return after one event, as after {@link #stop}
     * @return false if it returns because no event is due
     */
    private boolean advance(long limit, boolean once) {
        while (calendar.take(limit)) {
            EventList taken = calendar;
            long time = taken.time;
            long what = taken.what;
            long argument = taken.argument;
            Object payload = null;
            int slot = slot(what);
            if (slot != 0) {
                if (!isTimer(what)) {
                    payload = payloads.release(slot);
                } else if (!fires(slot)) {
                    continue;
                }
            }
            moveClock(time);
            if ((++main.events & (LOOK_EVERY - 1)) == 0) {
                checkAbort(taken.sequence);
            }
            Entity target = main.entities[(int) what >>> TARGET_SHIFT];
            int kind = (int) what & (KINDS - 1);
            target.handle(kind, argument, payload);
            if (main.hooks != null) {
                main.hooks.after(target, kind);
            }
            if (once || stopped) {
                return true;
            }
        }
        return false;
    }

    private void moveClock(long time) {
        now = time;
        if (follower != null) {
            follower.now = time + follower.ahead;
        }
    }

    private void checkAbort(long current) {
        if (main.unwanted.getAsBoolean()) {
            throw new IllegalStateException("the simulation was given up");
        }
        reportProgress();
        if (follower != null) {
            follower.reportProgress();
        }
        standstill.sample(now, current, sequence);
    }

    private void reportProgress() {
        if (progressed) {
            progressed = false;
            host.standstill.reset();
        }
    }

    /** Returns whether the timer whose entry has been taken fires; otherwise puts the entry back or drops it. */
    private boolean fires(int timer) {
        EventList taken = calendar;
        long outcome = timers.comesUp(timer, taken.sequence);
        if (outcome >= 0) {
            taken.add(timers.due(timer), outcome, taken.what, taken.argument);
        }
        return outcome == TimerTable.FIRES;
    }

    /** Runs the next event if it is due by this time. Otherwise moves the clock to this time and returns false. */
    public boolean stepUntil(long timeNanos) {
        if (advance(timeNanos, true)) {
            return true;
        }
        moveClock(Math.max(now, timeNanos));
        return false;
    }

    /**
     * Runs all events up to and including this time, and moves the clock there unless the simulation is stopped
     * earlier.
     */
    public void runUntil(long timeNanos) {
        stopped = false;
        if (!advance(timeNanos, false)) {
            moveClock(Math.max(now, timeNanos));
        }
    }

    /**
     * Runs all events of this span, including its end, and moves the clock there unless the simulation is stopped
     * earlier.
     */
    public void runFor(long spanNanos) {
        runUntil(instantAfter(spanNanos));
    }

    /** Runs until no event is left. */
    public void run() {
        stopped = false;
        advance(Long.MAX_VALUE, false);
    }

    /** Returns what protocols and policies have counted. */
    public Counts counts() {
        return counts;
    }
}
