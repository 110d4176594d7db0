package dev.drydock.trial;

import dev.drydock.record.Measure;
import dev.drydock.sim.measure.Part;
import java.util.List;
import java.util.Optional;

/**
 * A kind of {@link Part} of a trial, such as a consensus group: what it measures, how it is created, and whether it runs
 * live. New kinds implement {@link PartProvider}.
 *
 * @param <O> what a scenario says about it
 */
public interface PartKind<O extends Record> {
    /** Returns its key in scenario files. */
    String key();

    /** Declares every measure to which its parts give a value. */
    List<Measure> measures();

    /** Creates the part of one trial, which has not started. */
    Part create(O options, Assembly trial);

    /** Returns the sentence with which live runs refuse it; empty if they support it. */
    default Optional<String> whyNotLive() {
        return Optional.of("live runs do not support " + key() + ": remove it");
    }
}
