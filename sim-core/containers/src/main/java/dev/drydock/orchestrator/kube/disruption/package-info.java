/** Voluntary disruption: budgets, evictions, drains. */
package dev.drydock.orchestrator.kube.disruption;
