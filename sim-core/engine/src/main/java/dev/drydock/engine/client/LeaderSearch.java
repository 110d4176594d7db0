package dev.drydock.engine.client;

import dev.drydock.protocol.balance.Randomness;
import java.util.Arrays;

/**
 * Chooses the nodes that the clients of a group contact. All clients share what they learn from answers: which node
 * leads, which is near, and which did not answer recently. A redirection is followed immediately, up to a few times in
 * a row; after that, or if there is no leader, the client pauses first, twice as long each time.
 *
 * <p>Clients and nodes are identified by numbers; nodes are numbered from 0.
 */
public final class LeaderSearch {
    /** Stands for no node. */
    public static final int NOBODY = -1;

    private static final int REDIRECTS_AT_ONCE = 3;
    private static final long FIRST_PAUSE_NANOS = 10_000_000;
    private static final long LONGEST_PAUSE_NANOS = 160_000_000;

    private final Group group;
    private final NearestMember nearest;
    private final long avoidNanos;
    private final long[] avoidedUntil;
    private int leader = NOBODY;

    /** The members of a group and their distances from clients. Client c is at place c modulo the number of places. */
    public interface Group {
        /** Returns the number of places at which clients are; at least 1. */
        int places();

        /** Returns the mean latency between a place and a node, in nanoseconds. */
        double latency(int place, int node);

        /** Returns the nodes that may currently be members, in ascending order; at least one. */
        int[] members();

        /** Returns true while the outcome of a change is open, so that some of these nodes are not members. */
        default boolean isChanging() {
            return false;
        }
    }

    /**
     * Starts without a known leader.
     *
     * @param nodes maximum number of nodes
     * @param avoidNanos how long clients that want a near node avoid one that did not answer, in nanoseconds
     */
    public LeaderSearch(Group group, int nodes, long avoidNanos) {
        this.group = group;
        this.nearest = new NearestMember(group);
        this.avoidNanos = avoidNanos;
        this.avoidedUntil = new long[nodes];
        Arrays.fill(avoidedUntil, Long.MIN_VALUE);
    }

    /**
     * Returns the first node to contact.
     *
     * @param near true if any node can serve the request, so that the nearest is used instead of the leader
     * @param now in nanoseconds
     */
    public int first(long client, boolean near, long now) {
        if (near) {
            return answering(client, now);
        }
        return leader == NOBODY ? nearest(client) : leader;
    }

    /**
     * Returns the first node for a client that may have no time for a second: the leader if one is known and wanted, else
     * the nearest that is not avoided, else the one whose silence is longest ago.
     */
    int firstThatAnswers(long client, boolean near, long now) {
        if (!near && leader != NOBODY) {
            return leader;
        }
        int best = answering(client, now);
        for (int member : group.members()) {
            best = avoidedUntil[best] > Math.max(now, avoidedUntil[member]) ? member : best;
        }
        return best;
    }

    /** Returns true if clients believe some node to be the leader. */
    public boolean knowsLeader() {
        return leader != NOBODY;
    }

    /** Returns the member with which a client stays: clients take the members in turn. */
    public int home(int client) {
        int[] members = group.members();
        return members[client % members.length];
    }

    /**
     * Returns the next node to try after one that did not help. If that was the leader, it is no longer considered to
     * be. While the members change, all are tried in turn, because the nearest ones may have left the group.
     */
    public int after(long client, boolean near, int node, long now) {
        if (leader == node) {
            leader = NOBODY;
        }
        if (near && !group.isChanging()) {
            int answering = answering(client, now);
            return answering == node ? following(node) : answering;
        }
        return leader == NOBODY ? following(node) : leader;
    }

    /**
     * Returns how many clients, numbered from 0, are needed to spread them evenly over their places, and those of each
     * place over the members nearest to it.
     */
    public int round() {
        return nearest.round();
    }

    /** Records that a node did not answer in time. */
    public void silent(int node, long now) {
        avoidedUntil[node] = now + avoidNanos;
    }

    /** Records a node's answer. The node is the leader, unless it was chosen for being near. */
    public void answered(int node, boolean near) {
        leader = near ? leader : node;
        avoidedUntil[node] = Long.MIN_VALUE;
    }

    /**
     * Records that a node redirected a client. Returns true if the hint names another node.
     *
     * @param hint the leader according to the node; {@link #NOBODY} if it knows none
     */
    public boolean redirected(int from, int hint) {
        if (leader == from) {
            leader = NOBODY;
        }
        boolean helps = hint != NOBODY && hint != from;
        if (helps) {
            leader = hint;
        }
        return helps;
    }

    /** Returns true if a client follows a redirection immediately after this number of redirections in a row. */
    public static boolean followsAtOnce(int redirects) {
        return redirects < REDIRECTS_AT_ONCE;
    }

    /**
     * Draws the pause of a client that has been turned away this many times: it doubles each time, minus a random part
     * of up to half.
     */
    public static long pause(int times, Randomness random) {
        long longest = Math.min(LONGEST_PAUSE_NANOS, FIRST_PAUSE_NANOS << Math.min(times, 10));
        return random.nextBetween(longest / 2, longest);
    }

    /** Returns the member with the next higher number, or the first after the last. */
    private int following(int node) {
        int[] members = group.members();
        for (int member : members) {
            if (member > node) {
                return member;
            }
        }
        return members[0];
    }

    private int nearest(long client) {
        return nearest.to(client, node -> true);
    }

    /** Returns the nearest member that is not avoided; the nearest of all if every one is avoided. */
    private int answering(long client, long now) {
        int near = nearest.to(client, node -> avoidedUntil[node] <= now);
        return near == NOBODY ? nearest(client) : near;
    }
}
