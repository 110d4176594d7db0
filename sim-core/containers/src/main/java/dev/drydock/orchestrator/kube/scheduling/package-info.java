/**
 * Kubernetes' scheduler (kubernetes/kubernetes, pkg/scheduler): queue, filters, scores with the default weights,
 * preemption. Pure: independent of the simulation, and randomness is passed as an argument.
 */
package dev.drydock.orchestrator.kube.scheduling;
