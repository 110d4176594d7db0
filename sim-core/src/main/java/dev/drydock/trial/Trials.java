package dev.drydock.trial;

import dev.drydock.engine.balance.ServiceWitness;
import dev.drydock.engine.node.Witness;
import dev.drydock.record.TraceEvent;
import dev.drydock.record.TrialOutcome;
import dev.drydock.sim.Simulation;
import dev.drydock.sim.measure.TrialRun;
import dev.drydock.sim.trace.Tracing;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Creates and runs trials. A specification and a seed determine everything that happens in a trial. */
public final class Trials {
    private Trials() {}

    /**
     * Runs a trial.
     *
     * @param seed the root seed of all random numbers
     * @param number number of the trial in its run, from 1, for the record
     */
    public static TrialOutcome run(TrialSpec spec, long seed, int number) {
        return run(spec, seed, number, null, () -> false);
    }

    /**
     * Runs a trial and reports all its events in order. Tracing does not affect the trial.
     *
     * @param trace receives every event; null for none
     * @param unwanted checked periodically on the trial's thread; if it returns true, the trial is aborted
     * @throws IllegalStateException if a protocol or a policy throws, or the trial is aborted; the message contains the
     *     simulated time and the seed
     */
    public static TrialOutcome run(
            TrialSpec spec, long seed, int number, Consumer<TraceEvent> trace, BooleanSupplier unwanted) {
        return of(spec, seed, trace).run(seed, number, unwanted);
    }

    /**
     * Creates a trial that has not started. The group may be the registry of the services, or the managers of the
     * orchestrator; services and the group may run in containers.
     *
     * @param trace receives every event; null for none
     */
    public static TrialRun of(TrialSpec spec, long seed, Consumer<TraceEvent> trace) {
        return of(spec, seed, trace, null, null);
    }

    /**
     * Creates a trial that has not started, for a tool that steps through it.
     *
     * @param trace receives every event; null for none
     * @param witness sees everything that happens to the nodes of the group; null for none
     */
    public static TrialRun of(TrialSpec spec, long seed, Consumer<TraceEvent> trace, Witness witness) {
        return of(spec, seed, trace, witness, null);
    }

    /**
     * Creates a trial that has not started, for a tool that steps through it.
     *
     * @param trace receives every event; null for none
     * @param witness sees everything that happens to the nodes of the group; null for none
     * @param serviceWitness sees everything that happens to the services; null for none
     */
    public static TrialRun of(
            TrialSpec spec, long seed, Consumer<TraceEvent> trace, Witness witness, ServiceWitness serviceWitness) {
        return of(spec, seed, trace, witness, serviceWitness, 1);
    }

    /**
     * Like the method without a shard, but the trace and the witness see this one instead of the first. The trial is the same.
     *
     * @param shard from 1
     * @throws dev.drydock.protocol.InputException if the group has no such shard
     */
    public static TrialRun of(
            TrialSpec spec,
            long seed,
            Consumer<TraceEvent> trace,
            Witness witness,
            ServiceWitness serviceWitness,
            int shard) {
        Simulation simulation = new Simulation(seed);
        Tracing tracing = new Tracing(simulation, trace, witness, serviceWitness);
        tracing.hashEvents();
        tracing.showShard(shard);
        return Assembly.of(spec, simulation, tracing);
    }
}
