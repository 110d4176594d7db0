/**
 * What the models of ZooKeeper, etcd and Consul share: a catalog that a consensus group replicates, and the
 * connections of clients to the nodes of that group.
 */
package dev.drydock.sim.registry.ensemble;
