package dev.drydock.record;

import java.util.Optional;

/** Something about a run that changes how it is reported. A run that has it also has a note about it. */
public enum Circumstance {
    /** The machine of a live run was too busy to measure. The value is the note. */
    BUSY,
    /** A real system, such as {@code etcd 3.4.23}, took the place of the nodes or balancers. */
    SYSTEM,
    /** The services were listed in a real registry, such as {@code Consul 1.7.3}. */
    REGISTRY,
    /** No seed repeats the trials, as in real time. The value is empty. */
    UNREPEATABLE,
    /** The last node, such as {@code n5}, is called n0. Only runs of 0.4.0 use its number, and have a note. */
    NODE_ZERO,
    /** A comparison is about a real service. The value is the contender that is its policy today. */
    CURRENT_POLICY;

    /** Returns its value in a run; empty if the run does not have it. */
    public Optional<String> of(RunRecord run) {
        return Optional.ofNullable(run.setup().circumstances().get(this));
    }

    /** Returns the real system of a run, or else its real registry; empty if it had neither. */
    public static Optional<String> realSystemOf(RunRecord run) {
        return SYSTEM.of(run).or(() -> REGISTRY.of(run));
    }
}
