/**
 * ZooKeeper as a registry: sessions that expire on a grid of ticks, ephemeral nodes, and one-time watches.
 */
package dev.drydock.sim.registry.zookeeper;
