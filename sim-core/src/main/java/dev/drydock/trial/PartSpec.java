package dev.drydock.trial;

import dev.drydock.protocol.InputException;
import dev.drydock.sim.measure.Part;

/** One part of a trial: its kind, and what the scenario says about it. */
public record PartSpec<O extends Record>(PartKind<O> kind, O options) {
    Part create(Assembly trial) {
        Part part = kind.create(options, trial);
        if (part == null) {
            throw new InputException(kind.getClass().getName() + ".create must return a part, not null");
        }
        return part;
    }
}
