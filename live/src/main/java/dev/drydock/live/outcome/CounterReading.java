package dev.drydock.live.outcome;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The counters of a process at one moment, since its last start. A lower count than before indicates a restart. Between
 * readings counts are interpolated linearly, so a controller reads them periodically, and immediately before it kills a
 * process.
 *
 * @param nanos by {@link System#nanoTime}
 * @param counters by name; the constants are those from which measures are computed
 */
public record CounterReading(long nanos, String process, SortedMap<String, Long> counters) {
    /** Prefix of a message type: number of messages that a node sent to others. */
    public static final String MESSAGES = "messages.";
    /** Prefix of a message type: bytes of these messages on the connections, including frames. */
    public static final String BYTES = "bytes.";
    /** Syncs of a node's journal. */
    public static final String SYNCS = "syncs";
    /** Bytes appended to a node's journal. */
    public static final String JOURNAL_BYTES = "journalBytes";
    /** Bytes of checkpoints written by a node. */
    public static final String CHECKPOINT_BYTES = "checkpointBytes";

    /** Requests accepted by a server. */
    public static final String REQUESTS = "requests";
    /** Total busy time of a server's cores, in nanoseconds. */
    public static final String BUSY = "busy.nanos";
    /** Sum over requests of their time at a server, waiting and in service, in nanoseconds. */
    public static final String PRESENT = "present.nanos";
    /** Requests at a server now. Unlike the others it can fall; see {@link CounterTotals#held}. */
    public static final String HELD = "requests.held";
    /** Time that a server's cores spent on requests whose client had stopped waiting, in nanoseconds. A balancer counts it if the server was not told in time. */
    public static final String WASTED = "wasted.nanos";
    /** Processor time of the whole process of a server in a container, in nanoseconds. */
    public static final String PROCESS = "process.nanos";
    /** The part of it that the scenario asks for. */
    public static final String COMPUTED = "computed.nanos";

    /** Connections that a server closed because it had too many. */
    public static final String TURNED_AWAY = "connections.turnedAway";
    /** Ejections of servers by a balancer. */
    public static final String EJECTIONS = "ejections";
    /** Openings of circuit breakers. */
    public static final String BREAKER_OPENINGS = "breakerOpenings";
    /** Probes sent by a balancer. */
    public static final String PROBES = "probes";
    /** Time for which a balancer ignored health, in nanoseconds. */
    public static final String PANIC = "panic.nanos";

    /** Attempts sent by a balancer. */
    public static final String PICKS = "picks";
    /** Attempts sent to servers in other zones than the balancer's. */
    public static final String CROSSED = "crossed";

    /** Prefix of what a protocol or policy counted for a measure of its own. */
    public static final String COUNTED = "counted.";

    private static final List<String> SINGLE = List.of(
            SYNCS,
            JOURNAL_BYTES,
            CHECKPOINT_BYTES,
            REQUESTS,
            BUSY,
            PRESENT,
            WASTED,
            PROCESS,
            COMPUTED,
            EJECTIONS,
            BREAKER_OPENINGS,
            PROBES,
            PANIC,
            PICKS,
            CROSSED);

    public CounterReading {
        counters = Collections.unmodifiableSortedMap(new TreeMap<>(counters));
    }

    /** Returns true if measures are computed from a counter; such counters never decrease between restarts. */
    static boolean isUsed(String counter) {
        return counter.startsWith(MESSAGES)
                || counter.startsWith(BYTES)
                || counter.startsWith(COUNTED)
                || SINGLE.contains(counter);
    }
}
