/** The simulated disk: a journal with write and sync latency, group commit, and the effects of crashes. */
package dev.drydock.sim.disk;
