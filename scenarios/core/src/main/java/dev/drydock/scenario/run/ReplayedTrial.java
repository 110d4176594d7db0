package dev.drydock.scenario.run;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import dev.drydock.trial.Trials;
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
        return run(spec, seed, number, Trials.of(spec, seed, trace), unwanted, true);
    }

    /**
     * Like the other method, for a trial that was created from this specification and seed and has not started.
     *
     * @param wholeHistory false to keep only the beginning of a long history
     */
    public static TrialOutcome run(
            TrialSpec spec, long seed, int number, TrialRun created, BooleanSupplier unwanted, boolean wholeHistory) {
        TrialRun run = TrialChecks.limited(created, spec, wholeHistory ? Integer.MAX_VALUE : 0);
        CheckedTrial trial = TrialChecks.of(TrialChecks.withStaleReads(run.run(seed, number, unwanted), spec), spec);
        return new TrialOutcome(trial.record(), trial.history(), trial.latencies());
    }
}
