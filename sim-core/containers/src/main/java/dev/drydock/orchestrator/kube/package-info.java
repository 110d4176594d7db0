/** Kubernetes as an orchestrator, assembled from the components in the sub-packages. */
package dev.drydock.orchestrator.kube;
