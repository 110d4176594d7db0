/** Many groups on shared machines: how keys and replicas are divided, and what measures and balances them. */
package dev.drydock.sim.shard;
