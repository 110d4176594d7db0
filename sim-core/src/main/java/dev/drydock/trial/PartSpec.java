package dev.drydock.trial;

import dev.drydock.sim.measure.Part;

/** One part of a trial: its kind, and what the scenario says about it. */
public record PartSpec<O extends Record>(PartKind<O> kind, O options) {
    Part create(Assembly trial) {
        return kind.create(options, trial);
    }
}
