/** Faults of the servers of a service, in simulated and live runs. */
package dev.drydock.sim.service.fault;
