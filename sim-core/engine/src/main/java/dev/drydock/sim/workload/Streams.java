package dev.drydock.sim.workload;

/** The names of the random streams of a workload. */
final class Streams {
    static final String CLIENTS = "clients";
    static final String ARRIVALS = "arrivals";
    static final String KINDS = "operations";
    static final String KEYS = "keys";
    static final String DELTAS = "deltas";
    static final String VALUES = "values";
    /** Suffix of the streams of kinds and keys that all processes share. */
    static final String OF_ALL = "";

    private Streams() {}

    /** Returns the suffix of the streams of kinds and keys of one client of a closed loop, from 0. */
    static String ofClient(int client) {
        return "/c" + client;
    }
}
