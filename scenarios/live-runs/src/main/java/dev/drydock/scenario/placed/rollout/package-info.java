/**
 * Follows an update or a drain in the model of Kubernetes and on a real control plane, and compares the two.
 *
 * <p>{@code ModelledChange} and {@code RealChange} follow the change, {@code SimulatedPods} runs the real pods in the
 * model of the kubelet, {@code UpdateVerdict} judges the prediction, and {@code ChangeResult} compares.
 */
package dev.drydock.scenario.placed.rollout;
