package dev.drydock.record;

/**
 * The machine that executed a run, and the duration: the only part of a record that differs between two runs with the
 * same seed.
 */
public record Machine(
        String operatingSystem, String architecture, int processors, String java, String startedAt, long wallMillis) {}
