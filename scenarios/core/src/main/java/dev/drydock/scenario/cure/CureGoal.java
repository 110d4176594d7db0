package dev.drydock.scenario.cure;

import dev.drydock.record.Measure;
import dev.drydock.record.VariantRecord;
import java.util.List;
import java.util.Optional;

/** What a command with its own judge wants of a search, in place of the scenario's expectations. No event is blamed. */
public interface CureGoal {
    /** Returns the variant that misses the goal, from 0. */
    int variant();

    /** Returns the goal in a few words. */
    String name();

    /** Returns the measure whose change a cure reports. */
    Optional<Measure> measure();

    boolean isMetBy(VariantRecord rerun);

    /** Returns what to try, the most promising first. */
    List<Candidate> changes();

    /** Spells the key or a setting of a candidate as the user's files do; empty if it only repeats what they say. */
    String spelled(String keyOrSetting);
}
