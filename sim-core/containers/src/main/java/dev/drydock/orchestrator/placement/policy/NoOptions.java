package dev.drydock.orchestrator.placement.policy;

/** For policies without options. */
public record NoOptions() {}
