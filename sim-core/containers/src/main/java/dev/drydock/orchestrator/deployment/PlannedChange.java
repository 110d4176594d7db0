package dev.drydock.orchestrator.deployment;

import dev.drydock.sim.orchestration.Change;
import dev.drydock.sim.random.Distribution;

/**
 * A change that an operator requests.
 *
 * @param at time from the start of the run
 */
public record PlannedChange(Distribution at, Change change) {}
