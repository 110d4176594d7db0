/** Swarm's scheduler: the node of each task, and the reason. Pure, as in swarmkit's {@code manager/scheduler}. */
package dev.drydock.orchestrator.swarm.scheduling;
