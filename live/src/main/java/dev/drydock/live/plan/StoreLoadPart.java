package dev.drydock.live.plan;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A load generator that contains all clients of a group's store.
 *
 * @param script their operations
 * @param untilNanos when the last operation of a closed loop may begin, since the start of the run
 * @param valueBytes approximate length of a written value; longer if uniqueness requires it
 * @param nodes client address of every node of the group, by number
 * @param members numbers of the initial members, ascending; only members receive requests
 * @param sites locations of clients; the process with number p is at site p modulo their number
 * @param contact which node they ask first
 * @param patience their time-outs
 * @param bounds limits of the generator
 * @param firstSession session number of process 0; those of the others follow
 * @param seed for random numbers drawn during the run: delays, losses, pauses before retries
 * @param system the real system whose nodes these are; empty for Drydock's own
 */
public record StoreLoadPart(
        StoreScript script,
        long untilNanos,
        int valueBytes,
        SortedMap<Integer, Address> nodes,
        List<Integer> members,
        List<Site> sites,
        Contact contact,
        Patience patience,
        LoadBounds bounds,
        long firstSession,
        long seed,
        Optional<StorePlan> system)
        implements ProcessPart {
    private static final int LONGEST_VALUE = 1 << 20;

    public StoreLoadPart {
        members = List.copyOf(members);
        sites = List.copyOf(sites);
        if (valueBytes < 1 || valueBytes > LONGEST_VALUE) {
            throw new IllegalArgumentException(
                    "the size of a value must be from 1 byte to 1 MiB, not " + valueBytes + " bytes");
        }
        if (members.isEmpty() || !nodes.keySet().containsAll(members)) {
            throw new IllegalArgumentException("members must not be empty, and each needs an address, not " + members);
        }
        if (sites.isEmpty()) {
            throw new IllegalArgumentException("clients must have at least one site");
        }
        for (Site site : sites) {
            SortedSet<Integer> missing = new TreeSet<>(nodes.keySet());
            missing.removeAll(site.links().keySet());
            if (!missing.isEmpty()) {
                throw new IllegalArgumentException("every site must have a link to every node; missing: " + missing);
            }
        }
        if (firstSession < 0) {
            throw new IllegalArgumentException("firstSession must not be negative, not " + firstSession);
        }
    }

    /**
     * A location of clients.
     *
     * @param links to every node, by its number
     */
    public record Site(SortedMap<Integer, ClientLink> links) {}

    /**
     * Simulated network conditions between a client site and a node, in addition to the real network.
     *
     * @param there for a request, before it is written
     * @param back for an answer, after it was read
     */
    public record ClientLink(LinkPlan there, LinkPlan back) {
        /** No changes to the real network. */
        public static final ClientLink BARE = new ClientLink(LinkPlan.BARE, LinkPlan.BARE);
    }

    /**
     * Whether clients ask the nearest member instead of the presumed leader.
     *
     * @param nearReads for reads
     * @param nearOthers for all other operations
     */
    public record Contact(boolean nearReads, boolean nearOthers) {
        /** Always the leader. */
        public static final Contact LEADER = new Contact(false, false);
    }

    /**
     * Time-outs of clients.
     *
     * @param timeoutNanos for one attempt, before the request is repeated at another node; at least 1
     * @param giveUpNanos for an operation, from its intended start; at least {@code timeoutNanos}
     * @param proofNanos for all final reads after a run together; at least 1
     */
    public record Patience(long timeoutNanos, long giveUpNanos, long proofNanos) {
        public Patience {
            if (timeoutNanos < 1 || giveUpNanos < timeoutNanos || proofNanos < 1) {
                throw new IllegalArgumentException(
                        "time-outs must be above 0, and giveUpNanos at least timeoutNanos, not " + timeoutNanos + ", "
                                + giveUpNanos + ", " + proofNanos);
            }
        }
    }
}
