package dev.drydock.live.comparison;

import java.util.Set;

/** A possible reason for a difference between a live run and the simulated one. */
enum Cause {
    BUSY,
    REAL_CLIENTS,
    REAL_STORE,
    STEPS,
    DISK,
    LINKS,
    PROXY,
    WORK,
    GENERATOR,
    WARM_UP,
    START;

    private static final Set<Cause> OF_ELECTIONS = Set.of(LINKS, START, DISK);
    private static final Set<Cause> OF_OUTAGES = Set.of(REAL_CLIENTS, LINKS, START, DISK);
    private static final Set<Cause> OF_READS = Set.of(REAL_STORE, STEPS, LINKS, GENERATOR, WARM_UP);
    private static final Set<Cause> OF_WRITES = Set.of(REAL_STORE, STEPS, DISK, LINKS, GENERATOR, WARM_UP);
    private static final Set<Cause> OF_SERVICES = Set.of(PROXY, WORK, GENERATOR, WARM_UP);
    private static final Set<Cause> OF_RATES = Set.of(GENERATOR);

    /** Returns true if its delay is added once to a time, and cannot build up in a queue. */
    boolean addsOnce() {
        return this == START || this == GENERATOR;
    }

    /** Returns true if this reason can affect a measure. */
    boolean explains(String measure) {
        if (this == BUSY) {
            return true;
        }
        if (measure.matches("lost\\.(operations|reads|writes|cas)|operations\\.unknown")) {
            return OF_OUTAGES.contains(this);
        }
        String first = measure.contains(".") ? measure.substring(0, measure.indexOf('.')) : measure;
        return switch (first) {
            case "read" -> OF_READS.contains(this);
            case "write", "cas", "all" -> OF_WRITES.contains(this);
            case "leaderless", "firstLeader", "elections" -> OF_ELECTIONS.contains(this);
            case "recovery", "unavailability", "outage" -> OF_OUTAGES.contains(this);
            case "throughput", "goodput", "messagesPerOperation", "bytesPerOperation", "syncsPerOperation" ->
                OF_RATES.contains(this) || (this == DISK && first.startsWith("syncs"));
            default -> first.matches("\\d+") ? OF_ELECTIONS.contains(this) : OF_SERVICES.contains(this);
        };
    }
}
