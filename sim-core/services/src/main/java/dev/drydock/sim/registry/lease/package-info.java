/**
 * A generic registry: servers keep leases alive with heartbeats that go through the log, the leader expires the leases
 * of silent servers, and balancers poll or watch the list.
 */
package dev.drydock.sim.registry.lease;
