package dev.drydock.record;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the nodes of a live group counted while it worked undisturbed, from which its costs are fitted.
 *
 * @param periods at most one for each trial
 */
public record LiveCounters(List<Period> periods) {

    /** Processor time of a node's program or of a load generator, in user and kernel mode. */
    public static final String PROCESSOR = "processor.nanos";

    /** Processor time of Drydock's process beside a real store's node, which relays its links. */
    public static final String RELAY = "relay.nanos";

    /** Number of syncs of a node's log. */
    public static final String SYNCS = "sync.count";

    /** Duration of all these syncs. */
    public static final String SYNC_TIME = "sync.nanos";

    /** Prefix of a number of nanoseconds: the syncs that took at most that long. */
    public static final String SYNCS_WITHIN = "sync.within.";

    public LiveCounters {
        periods = List.copyOf(periods);
    }

    /**
     * The longest part of a trial's measured time, before its first fault, in which no node started or changed its role.
     *
     * @param variant from 0
     * @param trial from 1
     * @param cores of the machine that all processes shared
     * @param busyCores those that any program used, on average over the whole measured time; 0 if that is unknown
     * @param begun operations that were due in the period
     * @param succeeded operations that succeeded in it
     * @param medianNanos of their latencies
     */
    public record Period(
            int variant,
            int trial,
            long fromNanos,
            long toNanos,
            int cores,
            double busyCores,
            long begun,
            long succeeded,
            long medianNanos,
            List<Counted> nodes,
            List<Counted> generators) {

        public Period {
            nodes = List.copyOf(nodes);
            generators = List.copyOf(generators);
        }
    }

    /**
     * By how much the counters of a process rose between its first and its last reading in a period.
     *
     * @param nanos the time between these readings
     */
    public record Counted(String process, boolean leader, long nanos, SortedMap<String, Long> counters) {

        public Counted {
            counters = Collections.unmodifiableSortedMap(new TreeMap<>(counters));
        }

        /** Returns the rise of a counter in a second; 0 if the process does not have it. */
        public double perSecond(String counter) {
            return counters.getOrDefault(counter, 0L) * 1e9 / nanos;
        }
    }
}
