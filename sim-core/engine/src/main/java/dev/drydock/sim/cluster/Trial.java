package dev.drydock.sim.cluster;

import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.record.course.ClientProgress;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.trace.Tracing;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs a simulated cluster by itself; the specification and the seed determine everything that happens. */
public final class Trial {
    /** Name of the verdict on whether clients made progress after the last fault. */
    public static final String PROGRESS = ClientProgress.NAME;

    private Trial() {}

    /**
     * Runs a trial.
     *
     * @param seed of all random draws
     * @param number of the trial, from 1, for its record
     */
    public static TrialOutcome run(ClusterSpec spec, long seed, int number) {
        return run(spec, seed, number, null);
    }

    /**
     * Runs a trial with a trace, which does not change what happens.
     *
     * @param trace receives every event, in order; or null
     * @throws IllegalStateException if the protocol throws; the message gives the time and the seed
     */
    public static TrialOutcome run(ClusterSpec spec, long seed, int number, Consumer<TraceEvent> trace) {
        return run(spec, seed, number, trace, () -> false);
    }

    /**
     * Runs a trial that is aborted once a condition is true.
     *
     * @see Simulation#giveUpWhen
     */
    public static TrialOutcome run(
            ClusterSpec spec, long seed, int number, Consumer<TraceEvent> trace, BooleanSupplier unwanted) {
        Simulation simulation = new Simulation(seed);
        Tracing tracing = new Tracing(simulation, trace);
        tracing.hashEvents();
        return new TrialRun(
                        simulation, tracing, spec.measure(), List.of(ClusterRun.of(spec, simulation, tracing, null)))
                .run(seed, number, unwanted);
    }
}
