/**
 * Docker Swarm: services, tasks and their slots, scheduler, updates, restarts, agents and their heartbeats
 * (moby/swarmkit).
 */
package dev.drydock.orchestrator.swarm;
