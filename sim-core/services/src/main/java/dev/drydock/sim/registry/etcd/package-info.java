/**
 * etcd as a registry: keys with leases that only the leader renews, and watches from a revision.
 */
package dev.drydock.sim.registry.etcd;
