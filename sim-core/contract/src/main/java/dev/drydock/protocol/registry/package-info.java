/** A service registry as a replicated state machine, as ZooKeeper, etcd and Consul are used. */
package dev.drydock.protocol.registry;
