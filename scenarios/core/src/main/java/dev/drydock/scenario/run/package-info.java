/** Runs the trials of a scenario on all cores, and merges their results in order. */
package dev.drydock.scenario.run;
