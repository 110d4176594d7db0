package dev.drydock.scenario.run;

import dev.drydock.record.TrialOrder;
import dev.drydock.record.TrialResult;

/**
 * Supplies the finished trials of a run: from other processes, from files, or from a {@link TrialSimulator}. The run merges
 * them in order, so its results do not depend on the source. Called from several threads at once.
 */
@FunctionalInterface
public interface TrialSource {
    /** Returns the result of this trial, waiting for it if need be. */
    TrialResult resultOf(TrialOrder order);
}
