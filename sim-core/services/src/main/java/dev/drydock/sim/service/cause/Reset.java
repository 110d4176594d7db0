package dev.drydock.sim.service.cause;

/** Applying a manifest has lowered the number of replicas that an autoscaler had chosen. */
public record Reset(int from, int to) {}
