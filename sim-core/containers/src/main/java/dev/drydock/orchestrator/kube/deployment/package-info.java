/** Deployments and ReplicaSets: the arithmetic of their rollouts, and their controllers. */
package dev.drydock.orchestrator.kube.deployment;
