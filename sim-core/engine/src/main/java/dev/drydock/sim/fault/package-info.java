/**
 * The faults of a run, simulated or live: when they happen, which nodes they hit, their effect, and how overlapping
 * faults combine. This package uses only distributions and random streams of the simulator, so that live runs can use
 * it.
 */
package dev.drydock.sim.fault;
