package dev.drydock.live.plan;

import java.util.List;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;

/**
 * A node of a group.
 *
 * @param self its number
 * @param protocol its name in scenarios
 * @param options of the protocol, as JSON of its provider's options record
 * @param members numbers of the initial members, ascending
 * @param peers peer address of every node of the group, including this one, by number
 * @param clients client address of every node of the group, by number
 * @param links network conditions towards each other node, by number; {@link LinkPlan#BARE} if missing
 * @param security how peers authenticate
 * @param folder that contains the journal
 * @param initialLog number of log entries at the very first start
 * @param clock the node's own clock
 * @param trace true to emit every message, timer and write as an event
 * @param firstLeader number of the node that is to win the first election; 0 for any
 * @param blockingDisk true to send nothing while the journal is being written
 * @param valueBytes length of the values that the run's clients write; 0 if none do
 * @param giveUpNanos how long they wait for an operation; 0 without clients
 */
public record NodePart(
        int self,
        String protocol,
        JsonNode options,
        List<Integer> members,
        SortedMap<Integer, Address> peers,
        SortedMap<Integer, Address> clients,
        SortedMap<Integer, LinkPlan> links,
        Security security,
        String folder,
        int initialLog,
        ClockPlan clock,
        boolean trace,
        int firstLeader,
        boolean blockingDisk,
        int valueBytes,
        long giveUpNanos)
        implements ProcessPart {

    /**
     * The error of a node's clock.
     *
     * @param offsetNanos how far it is ahead when the run begins
     * @param driftPpm how much too fast it runs, in parts per million
     */
    public record ClockPlan(long offsetNanos, double driftPpm) {
        /** A clock without error. */
        public static final ClockPlan TRUE = new ClockPlan(0, 0);
    }
}
