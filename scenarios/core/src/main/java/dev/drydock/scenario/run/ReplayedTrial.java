package dev.drydock.scenario.run;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.trial.TrialSpec;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Repeats a single trial, with every check. */
public final class ReplayedTrial {
    private ReplayedTrial() {}

    /**
     * Runs a trial and checks its history.
     *
     * @param seed of the trial
     * @param trace receives every event
     */
    public static TrialOutcome run(TrialSpec spec, long seed, int number, Consumer<TraceEvent> trace) {
        return run(spec, seed, number, trace, () -> false);
    }

    /**
     * Like the other method, but throws an {@link IllegalStateException} soon after the result is no longer wanted.
     *
     * @param unwanted polled periodically
     */
    public static TrialOutcome run(
            TrialSpec spec, long seed, int number, Consumer<TraceEvent> trace, BooleanSupplier unwanted) {
        CheckedTrial trial =
                TrialChecks.of(TrialChecks.prepare(spec, seed, trace, List.of()).run(seed, number, unwanted));
        return new TrialOutcome(trial.record(), trial.history(), trial.latencies());
    }
}
