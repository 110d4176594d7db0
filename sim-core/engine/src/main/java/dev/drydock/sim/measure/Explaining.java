package dev.drydock.sim.measure;

/** A {@link Part} that spends notable time on explaining its results. */
public interface Explaining {
    /** Leaves its causes and its split of latency out of the record; called before the start. No measure or verdict may change. */
    void skipCauses();
}
