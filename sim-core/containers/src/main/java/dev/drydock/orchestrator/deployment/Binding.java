package dev.drydock.orchestrator.deployment;

/** Connects a service to the workload whose replicas are its servers. */
public record Binding(String service, String workload) {}
