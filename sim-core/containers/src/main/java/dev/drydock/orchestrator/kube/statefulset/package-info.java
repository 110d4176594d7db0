/** StatefulSets: pods with stable names, started one after the other. */
package dev.drydock.orchestrator.kube.statefulset;
