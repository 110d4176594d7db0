package dev.drydock.sim.node;

import dev.drydock.engine.node.NodeClock;
import dev.drydock.engine.node.NodeMoment;
import dev.drydock.protocol.Input;
import dev.drydock.protocol.Message;
import dev.drydock.protocol.TimerName;
import dev.drydock.sim.Entity;
import dev.drydock.sim.SimTimer;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.random.RandomStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The timers of one node. A timer that fires while the node is busy or paused takes effect later unless it is set
 * again.
 */
final class NodeTimers<M extends Message> {
    private static final long NO_MARK = -1;

    private final Simulation simulation;
    private final Entity node;
    private final int kind;
    private final NodeClock clock;
    private final RandomStream random;
    private Slot<M>[] slots = newSlots(4);

    /** By the node's clock; 0 if timers are exact. */
    private long tickNanos;

    /** The time of a tick that is not in the future. */
    private long tickedAt;

    /** Null if timers take effect when they fire. */
    private ToLongFunction<TimerName> hold;

    private static final class Slot<M extends Message> {
        private final SimTimer timer;
        private final Input.Timeout<M> input;
        private int stamp;
        private boolean due;

        /** While it is due: the reading of the processor's clock that it waits for. */
        private long mark;

        Slot(SimTimer timer, TimerName name) {
            this.timer = timer;
            this.input = new Input.Timeout<>(name);
        }
    }

    /**
     * Creates a node's timers, none of them set.
     *
     * @param kind of the node's event when a timer fires; its argument is the timer's ordinal
     */
    NodeTimers(Simulation simulation, Entity node, int kind, NodeClock clock, RandomStream random) {
        this.simulation = simulation;
        this.node = node;
        this.kind = kind;
        this.clock = clock;
        this.random = random;
    }

    void set(TimerName name, long minNanos, long maxNanos) {
        Slot<M> slot = slot(name);
        slot.stamp++;
        slot.due = false;
        long nanos = random.nextBetween(minNanos, maxNanos);
        slot.timer.arm(tickNanos == 0 || !name.countsTicks() ? clock.trueNanos(nanos) : untilTick(nanos / tickNanos));
    }

    /** Lets timers count ticks of this length, with a random phase. */
    void countTicks(long nanos) {
        tickNanos = nanos;
        tickedAt = simulation.now() - random.nextBetween(0, nanos - 1);
    }

    private long untilTick(long ticks) {
        long sinceTick = (simulation.now() - tickedAt) % Math.max(1, clock.trueNanos(tickNanos));
        tickedAt = simulation.now() - sinceTick;
        return Math.max(0, ticks * clock.trueNanos(tickNanos) - sinceTick);
    }

    /** Returns the timers that are set, by the clock of the trial. */
    List<NodeMoment.Due> due() {
        List<NodeMoment.Due> due = new ArrayList<>();
        long ahead = simulation.now() - simulation.main().now();
        for (Slot<M> slot : slots) {
            if (slot != null && slot.timer.isArmed()) {
                due.add(new NodeMoment.Due(slot.input.timer(), slot.timer.dueNanos() - ahead));
            }
        }
        return due;
    }

    void cancel(TimerName name) {
        int ordinal = name.ordinal();
        if (ordinal < slots.length && slots[ordinal] != null) {
            cancel(slots[ordinal]);
        }
    }

    /** Changes the drift of the clock, also for what is left of the timers that are set. */
    void drift(double ppm) {
        double before = clock.rate();
        clock.drift(simulation.now(), ppm);
        for (Slot<M> slot : slots) {
            if (slot != null && slot.timer.isArmed() && !slot.due && clock.rate() != before) {
                slot.timer.arm(clock.trueNanos((long) ((slot.timer.dueNanos() - simulation.now()) * before)));
            }
        }
    }

    void cancelAll() {
        for (Slot<M> slot : slots) {
            if (slot != null) {
                cancel(slot);
            }
        }
    }

    /**
     * Lets a timer that has just fired fire once more after a delay, unless it is set again; returns false the second
     * time.
     *
     * @param mark the reading of the processor's clock that is expected after the delay
     */
    boolean postpone(int ordinal, long delayNanos, long mark) {
        Slot<M> slot = slots[ordinal];
        if (slot.due) {
            return false;
        }
        slot.due = true;
        slot.mark = mark;
        slot.timer.arm(delayNanos);
        return true;
    }

    /** Returns the mark of a timer that was {@linkplain #postpone postponed}, once; otherwise one that is long past. */
    long takeMark(int ordinal) {
        Slot<M> slot = slots[ordinal];
        long mark = slot.due ? slot.mark : NO_MARK;
        slot.mark = NO_MARK;
        return mark;
    }

    /** Holds timers back; see {@link SimNode#holdTimers}. */
    void hold(ToLongFunction<TimerName> nanos) {
        hold = nanos;
    }

    /** Returns true if a timer that has just fired is held back; it then fires again later, unless it is set again. */
    boolean holdBack(int ordinal) {
        long nanos = hold == null ? 0 : hold.applyAsLong(slots[ordinal].input.timer());
        if (nanos > 0) {
            slots[ordinal].timer.arm(nanos);
        }
        return nanos > 0;
    }

    /** Lets some of the timers that are set fire now. */
    void expire(Predicate<TimerName> which) {
        for (Slot<M> slot : slots) {
            if (slot != null && slot.timer.isArmed() && which.test(slot.input.timer())) {
                slot.mark = NO_MARK;
                slot.timer.arm(0);
            }
        }
    }

    /** Returns the argument for a timer's event that has to wait: its ordinal, with its setting when it fired in the upper half. */
    long stamped(long argument) {
        return argument >>> 32 != 0 ? argument : ((slots[(int) argument].stamp + 1L) << 32) | argument;
    }

    /** True if an argument is {@link #stamped}, and its timer has been set or cancelled since. */
    boolean isStale(long argument) {
        long stamp = argument >>> 32;
        return stamp != 0 && stamp != slots[(int) argument].stamp + 1L;
    }

    /** Returns the protocol's input when a timer fires. */
    Input<M> fire(int ordinal) {
        Slot<M> slot = slots[ordinal];
        slot.due = false;
        slot.stamp++;
        return slot.input;
    }

    private void cancel(Slot<M> slot) {
        slot.stamp++;
        slot.due = false;
        slot.timer.cancel();
    }

    private Slot<M> slot(TimerName name) {
        int ordinal = name.ordinal();
        if (ordinal >= slots.length) {
            slots = Arrays.copyOf(slots, ordinal + 4);
        }
        if (slots[ordinal] == null) {
            slots[ordinal] = new Slot<>(simulation.timer(node, kind, ordinal), name);
        }
        return slots[ordinal];
    }

    @SuppressWarnings("unchecked") // An array of a generic type has no other way into the world.
    private static <M extends Message> Slot<M>[] newSlots(int count) {
        return (Slot<M>[]) new Slot<?>[count];
    }
}
