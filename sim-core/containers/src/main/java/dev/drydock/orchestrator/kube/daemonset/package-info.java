/** DaemonSets: one pod on each node. */
package dev.drydock.orchestrator.kube.daemonset;
