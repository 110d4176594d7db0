/** Machines that host containers, and their faults. */
package dev.drydock.sim.machine;
