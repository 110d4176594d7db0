/** The tracing of a run: a hash over all its events, and a readable trace. */
package dev.drydock.sim.trace;
