package dev.drydock.protocol;

/** The name of a timer. A protocol implements it with an enum, which provides both methods. */
public interface TimerName {

    /** Returns the number of this timer among those of the protocol, from 0. */
    int ordinal();

    /** Returns the name shown in traces. */
    String name();

    /** Returns false if this timer is exact even at a node whose timers count {@linkplain ProtocolProvider#tick ticks}. */
    default boolean countsTicks() {
        return true;
    }
}
