package dev.drydock.sim.fault;

import java.util.Locale;
import java.util.function.DoubleBinaryOperator;

/** The ways in which faults damage single nodes. Simulated and live nodes each implement them. */
public enum Damage {
    /** The processor is slower by a factor. */
    SLOW_PROCESSOR(1, (a, b) -> Math.min(a * b, Fault.SLOWEST)),
    /** The disk is slower by a factor. */
    SLOW_DISK(1, (a, b) -> Math.min(a * b, Fault.SLOWEST)),
    /** Writes fail because there is no space, if this is above 0. */
    FULL_DISK(0, Math::max),
    /** The disk confirms writes that a crash loses, if this is above 0. */
    LYING_DISK(0, Math::max),
    /** The clock drifts by this many parts per million; with {@code NaN}, as it did at the start. */
    CLOCK_DRIFT(Double.NaN, (a, b) -> b),
    /** The clock jumps by this number of nanoseconds, permanently. */
    CLOCK_JUMP,
    /** Bits flip in a durable record of the journal, permanently. */
    CORRUPT_JOURNAL;

    final double none;
    /** Combines the amounts of two overlapping faults, the earlier one first; null if the damage is permanent. */
    @SuppressWarnings("ImmutableEnumChecker") // A function without a state.
    final DoubleBinaryOperator together;

    Damage() {
        this(0, null);
    }

    Damage(double none, DoubleBinaryOperator together) {
        this.none = none;
        this.together = together;
    }

    /** True if the damage can be undone, false if it is permanent. */
    public boolean lasts() {
        return together != null;
    }

    /** True if this amount of a damage that lasts means that it has ended. */
    public boolean isNone(double amount) {
        return Double.compare(amount, none) == 0;
    }

    /** Returns the name, such as {@code slow-disk}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
