/** Kubernetes' API server: stores pods, nodes and specifications, and notifies watchers of changes. */
package dev.drydock.orchestrator.kube.api;
