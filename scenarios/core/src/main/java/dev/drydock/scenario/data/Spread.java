package dev.drydock.scenario.data;

/** Where arrivals are placed within the tick of a coarse clock. */
public enum Spread {
    /** Independently of each other, as many clients send them; the same in every trial. */
    RANDOM,
    /** At equal distances, as a load generator with a constant rate sends them. */
    EVEN,
    /** All at the start of the tick, as written. */
    NONE
}
