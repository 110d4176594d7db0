/** The HorizontalPodAutoscaler: computes a number of replicas from metrics. */
package dev.drydock.orchestrator.kube.autoscaling;
