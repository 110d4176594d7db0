/** The agent on each machine: runs pods, probes and restarts their containers, and reports their status. */
package dev.drydock.orchestrator.kube.kubelet;
