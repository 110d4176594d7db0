package dev.drydock.scenario.run;

import dev.drydock.record.TrialOutcome;
import dev.drydock.scenario.Protocols;
import dev.drydock.scenario.Variant;
import dev.drydock.sim.measure.TrialRun;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Simulates the trials on the calling thread, a slice at a time, for a host that has other things to do in between, such
 * as a web page. The results equal those of {@link Runner}.
 */
public final class SlicedRunner extends Run {
    /** Events between two questions whether the slice is over; they take about a millisecond. */
    private static final int EVENTS = 1_000;

    private final long durationNanos;
    private final int pilotTrials;
    private SlicedRunner pilot;
    private Planned planned;
    private TrialRun trial;

    /**
     * @param trials of each variant; the minimum if a precision is set
     */
    public SlicedRunner(List<Variant> variants, Protocols protocols, int trials) {
        this(
                variants,
                protocols,
                new RunPlan(Schedule.interleaved(Collections.nCopies(variants.size(), trials), Shard.WHOLE)));
    }

    SlicedRunner(List<Variant> variants, Protocols protocols, RunPlan plan) {
        super(variants, protocols, plan);
        checkMemory();
        this.durationNanos = Math.max(1, variants.get(0).scenario().durationNanos());
        List<Variant> piloted = pilotVariants();
        this.pilot = piloted.isEmpty() ? null : new SlicedRunner(piloted, protocols, RunPlan.ofPilot(piloted.size()));
        this.pilotTrials = pilot == null ? 0 : pilot.planned();
    }

    /**
     * Runs until the slice or the whole run is over.
     *
     * @param sliceIsOver asked about every millisecond
     * @return false if the run is over
     */
    public boolean advance(BooleanSupplier sliceIsOver) {
        while (!isOver()) {
            if (pilot != null && !pilot.isOver()) {
                pilot.advance(sliceIsOver);
            } else if (pilot != null) {
                warmUpLike(pilot);
                pilot = null;
            } else {
                advance();
            }
            if (sliceIsOver.getAsBoolean()) {
                break;
            }
        }
        return !isOver();
    }

    private void advance() {
        if (trial == null) {
            planned = next();
        }
        try {
            if (trial == null) {
                trial = prepare(planned);
            }
            Optional<TrialOutcome> outcome = trial.advance(EVENTS, planned.seed(), planned.number());
            if (outcome.isPresent()) {
                trial = null;
                merge(planned, checked(planned, outcome.get()), RunProgress.SILENT);
            }
        } catch (RuntimeException | Error e) {
            stop();
            throw explained(planned, e);
        }
    }

    /** The part of the planned simulated time that is done, from 0 to 1; the pilot counts too. */
    public double share() {
        double all = pilotTrials + planned();
        if (pilot != null) {
            return pilot.share() * pilotTrials / all;
        }
        double current = trial == null ? 0 : Math.min(1, trial.now() / (double) durationNanos);
        return (pilotTrials + done() + current) / all;
    }
}
