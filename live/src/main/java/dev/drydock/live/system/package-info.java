/**
 * Real systems in live runs: ZooKeeper, etcd and Consul. Each is a {@link dev.drydock.live.system.RealSystem}, and a
 * {@link dev.drydock.live.system.SystemProcess} runs it in a container.
 */
package dev.drydock.live.system;
