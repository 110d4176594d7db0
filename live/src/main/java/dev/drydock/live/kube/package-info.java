/** A private Kubernetes control plane: real programs on loopback, without kubelets or containers. */
package dev.drydock.live.kube;
