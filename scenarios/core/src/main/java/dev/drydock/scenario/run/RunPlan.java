package dev.drydock.scenario.run;

import dev.drydock.record.BlockStore;

/**
 * How a run goes about its trials.
 *
 * @param together see {@link Stopping}
 * @param blocks where the values of all trials are kept
 * @param isPilot true if its trials only determine the warm-up of another run
 * @param ownWarmups true if a pilot gives each variant its own warm-up
 */
record RunPlan(Schedule schedule, boolean together, BlockStore blocks, boolean isPilot, boolean ownWarmups) {
    /** A plan that keeps everything in memory, and lets each variant stop by itself. */
    RunPlan(Schedule schedule) {
        this(schedule, false, BlockStore.inMemory(), false, false);
    }

    /** Returns the plan of a pilot with this number of variants. */
    static RunPlan ofPilot(int variants) {
        return new RunPlan(new Schedule(variants, Pilot.TRIALS), false, BlockStore.inMemory(), true, false);
    }
}
