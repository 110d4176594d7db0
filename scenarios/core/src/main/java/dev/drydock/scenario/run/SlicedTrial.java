package dev.drydock.scenario.run;

import dev.drydock.record.CheckedTrial;
import dev.drydock.record.TrialId;
import dev.drydock.record.TrialOutcome;
import dev.drydock.scenario.Protocols;
import dev.drydock.sim.measure.Explaining;
import dev.drydock.sim.measure.Part;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.trial.TrialSpec;
import java.util.Optional;

/** One trial that is simulated a little at a time, and checked when it ends. */
public final class SlicedTrial {
    /** Events in a slice; they take about a millisecond. */
    public static final int EVENTS = 1_000;

    private final TrialId id;
    private final TrialSpec spec;
    private final Protocols protocols;
    private final RepeatedTrial trial;

    SlicedTrial(TrialId id, TrialSpec spec, long seed, Protocols protocols, boolean lean) {
        this.id = id;
        this.spec = spec;
        this.protocols = protocols;
        TrialRun run = TrialChecks.prepare(
                spec, seed, TrialChecks.hasHistory(id.variant() - 1, id.number()), protocols.measureProviders());
        for (Part part : run.parts()) {
            if (lean && part instanceof Explaining explaining) {
                explaining.skipCauses();
            }
        }
        this.trial = new RepeatedTrial(run, spec, seed, id.number());
    }

    /** Simulates a slice, and returns the result if it was the last. */
    public Optional<CheckedTrial> advance() {
        return trial.advance(EVENTS).map(this::checked);
    }

    /** Simulates the whole trial at once. */
    CheckedTrial finish() {
        return checked(trial.run(() -> false, RunProgress.SILENT, first -> {}));
    }

    /** Ends its guests, if it is left before its end. */
    public void close() {
        trial.close();
    }

    private CheckedTrial checked(TrialOutcome outcome) {
        return TrialChecks.kept(outcome, spec, id.variant() - 1, id.number(), protocols);
    }

    /** The part of its simulated time that is done, from 0 to 1. */
    public double share() {
        return Math.min(1, trial.now() / (double) Math.max(1, spec.measure().durationNanos()));
    }
}
