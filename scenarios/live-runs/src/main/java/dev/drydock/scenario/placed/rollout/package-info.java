/** Follows an update or a drain in the model of Kubernetes and on a real control plane, and compares the two. */
package dev.drydock.scenario.placed.rollout;
