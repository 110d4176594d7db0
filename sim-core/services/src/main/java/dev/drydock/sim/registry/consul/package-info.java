/**
 * Consul as a registry: an agent beside each server checks it and reports to the catalog, gossip finds dead
 * machines, and balancers read the catalog with blocking queries or DNS.
 */
package dev.drydock.sim.registry.consul;
