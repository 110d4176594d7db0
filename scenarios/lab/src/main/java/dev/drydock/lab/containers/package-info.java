/** Compose files and Kubernetes manifests in the page: {@code lint}, {@code place} and {@code rollout}. */
package dev.drydock.lab.containers;
