package dev.drydock.scenario.run;

import dev.drydock.record.TrialOutcome;
import dev.drydock.trial.TrialSpec;

/**
 * Runs single trials; called from several threads at once. Simulated and live trials differ only in this, so that
 * variants, checks, expectations and the record are the same for both.
 */
@FunctionalInterface
public interface TrialRunner {

    /**
     * Runs a trial.
     *
     * @param seed of the trial
     * @param number of the trial, from 1
     * @throws java.util.concurrent.CancellationException if the trial was stopped and does not count; no other follows
     */
    TrialOutcome run(TrialSpec spec, long seed, int number);
}
