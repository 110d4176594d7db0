/**
 * A deployment at run time: machines, an orchestrator with its workloads, operators' changes, faults, and the services
 * and groups that run on its containers.
 */
package dev.drydock.orchestrator.deployment;
