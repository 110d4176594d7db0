package dev.drydock.check.schedule.guided;

import java.util.Set;

/**
 * What a search has decided about one schedule before its {@link Strategy} takes over.
 *
 * @param limits those of the search
 * @param faults the kinds that this schedule may cause
 * @param plain whether it belongs to a plain {@link Era}
 * @param length about the number of events that a guided schedule adds
 */
record Plan(Driver<?, ?> driver, Limits limits, Set<Fault> faults, boolean plain, int length) {}
