package dev.drydock.raft.membership;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.RequestId;
import dev.drydock.protocol.collection.NodeLists;
import dev.drydock.protocol.collection.OperatorRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.IntToLongFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The members of a group and the rule for its majorities (§6). While the configuration is <em>joint</em> (C_old,new), a
 * decision needs a majority of the voters and a separate majority of the old voters. All majorities in Raft are counted
 * here.
 *
 * <p>All lists are in ascending order and without duplicates.
 *
 * @param voters the voting members; at least one (C_new while joint)
 * @param oldVoters while joint, the members that vote as well (C_old); otherwise empty
 * @param learners nodes that receive the log but are not counted (dissertation §4.2.1): newcomers until they have
 *     caught up, and nodes that may have forgotten their promises
 * @param demotions the latest demotion of each current member that ever forgot its promises
 * @param requests the latest change requested by each operator, for the most recent operators; an earlier request that
 *     arrives late is not carried out again
 */
public record Configuration(
        List<NodeId> voters,
        List<NodeId> oldVoters,
        List<NodeId> learners,
        List<Demotion> demotions,
        List<RequestId> requests) {

    /**
     * The demotion of a node whose journal was corrupt.
     *
     * @param mark the node's own mark for this corruption of its journal
     * @param wasVoter whether it is to get its vote back; not so a newcomer or a permanent learner
     */
    public record Demotion(NodeId node, long mark, boolean wasVoter) {
        /** The demotion of a voter. */
        public Demotion(NodeId node, long mark) {
            this(node, mark, true);
        }
    }

    public Configuration {
        voters = ascending(voters);
        oldVoters = ascending(oldVoters);
        learners = ascending(learners);
        demotions = List.copyOf(demotions);
        requests = List.copyOf(requests);
        if (voters.isEmpty()) {
            throw new IllegalArgumentException("a configuration has at least one voter");
        }
        if (learners.stream().anyMatch(voters::contains)) {
            throw new IllegalArgumentException("a node is a voter or a learner, not both");
        }
    }

    private static List<NodeId> ascending(List<NodeId> nodes) {
        return List.copyOf(new TreeSet<>(nodes));
    }

    /** Returns a configuration with these voters only. */
    public static Configuration of(List<NodeId> voters) {
        return new Configuration(voters, List.of(), List.of(), List.of(), List.of());
    }

    /** Whether this is C_old,new. */
    public boolean isJoint() {
        return !oldVoters.isEmpty();
    }

    /** Whether a node is among the voters or the old voters. */
    public boolean isVoter(NodeId node) {
        return NodeLists.has(voters, node) || NodeLists.has(oldVoters, node);
    }

    /** All nodes of the group in ascending order: voters, old voters and learners. */
    public List<NodeId> everyone() {
        if (oldVoters.isEmpty() && learners.isEmpty()) {
            return voters;
        }
        TreeSet<NodeId> everyone = new TreeSet<>(voters);
        everyone.addAll(oldVoters);
        everyone.addAll(learners);
        return List.copyOf(everyone);
    }

    /** All nodes of the group except one. */
    public List<NodeId> peersOf(NodeId self) {
        return without(everyone(), self);
    }

    /** The mark of a node's latest demotion; empty if it was never demoted. */
    public OptionalLong mark(NodeId node) {
        for (Demotion demotion : demotions) {
            if (demotion.node().equals(node)) {
                return OptionalLong.of(demotion.mark());
            }
        }
        return OptionalLong.empty();
    }

    /** Whether a node is a learner only because it was demoted. */
    public boolean isReturning(NodeId node) {
        return !demotions.isEmpty()
                && NodeLists.has(learners, node)
                && demotions.stream().anyMatch(demotion -> demotion.node().equals(node) && demotion.wasVoter());
    }

    /** Whether the nodes that agree are a majority of the voters and, while joint, of the old voters (§6). */
    public boolean isQuorum(Predicate<NodeId> agrees) {
        return isMajority(voters, agrees) && (oldVoters.isEmpty() || isMajority(oldVoters, agrees));
    }

    private static boolean isMajority(List<NodeId> voters, Predicate<NodeId> agrees) {
        int count = 0;
        for (int i = 0; i < voters.size(); i++) {
            count += agrees.test(voters.get(i)) ? 1 : 0;
        }
        return 2 * count > voters.size();
    }

    /** Returns the highest index that a quorum has, given the matching index of each voter. */
    public long agreedIndex(ToLongFunction<NodeId> matchIndex) {
        return agreedIndex(matchIndex, 0);
    }

    /** Returns the highest index that a quorum has, or {@code atLeast} if that is higher. */
    public long agreedIndex(ToLongFunction<NodeId> matchIndex, long atLeast) {
        long agreed = majorityIndex(voters, matchIndex, atLeast);
        return oldVoters.isEmpty() ? agreed : Math.min(agreed, majorityIndex(oldVoters, matchIndex, atLeast));
    }

    private static long majorityIndex(List<NodeId> voters, ToLongFunction<NodeId> matchIndex, long atLeast) {
        return majorityIndex(voters.size(), place -> matchIndex.applyAsLong(voters.get(place)), atLeast);
    }

    /**
     * Returns the highest index that a majority of this many voters has, or {@code atLeast} if that is higher. It rises
     * from index to index as long as a majority is beyond: usually once or not at all.
     *
     * @param matchIndex for each voter, numbered from 0
     */
    public static long majorityIndex(int voters, IntToLongFunction matchIndex, long atLeast) {
        int majority = voters / 2 + 1;
        long agreed = atLeast;
        int beyond;
        do {
            beyond = 0;
            long next = Long.MAX_VALUE;
            for (int i = 0; i < voters; i++) {
                long index = matchIndex.applyAsLong(i);
                beyond += index > agreed ? 1 : 0;
                next = Math.min(next, index > agreed ? index : Long.MAX_VALUE);
            }
            agreed = beyond >= majority ? next : agreed;
        } while (beyond > majority);
        return agreed;
    }

    /** Returns this configuration with more learners. */
    public Configuration withLearners(List<NodeId> more) {
        List<NodeId> all = new ArrayList<>(learners);
        all.addAll(more);
        return new Configuration(voters, oldVoters, all, demotions, requests);
    }

    /** Returns this configuration without a node. */
    public Configuration without(NodeId node) {
        return new Configuration(
                without(voters, node),
                without(oldVoters, node),
                without(learners, node),
                demotions.stream()
                        .filter(demotion -> !demotion.node().equals(node))
                        .toList(),
                requests);
    }

    /** Returns this configuration with a learner promoted to voter. */
    public Configuration promoted(NodeId learner) {
        List<NodeId> more = new ArrayList<>(voters);
        more.add(learner);
        return new Configuration(more, oldVoters, without(learners, learner), demotions, requests);
    }

    /** Returns this configuration with a node demoted to learner because its journal was corrupt. */
    public Configuration demoted(NodeId node, long mark) {
        List<Demotion> latest = new ArrayList<>(without(node).demotions());
        latest.add(new Demotion(node, mark, isVoter(node) || isReturning(node)));
        List<NodeId> more = new ArrayList<>(learners);
        more.add(node);
        return new Configuration(without(voters, node), oldVoters, more, latest, requests);
    }

    /** Returns this configuration with the operator's request that led to it. */
    public Configuration askedBy(RequestId request) {
        return new Configuration(voters, oldVoters, learners, demotions, OperatorRequests.with(requests, request));
    }

    /** Whether it already reflects a later request of the same operator. */
    public boolean isLaterThan(RequestId request) {
        return OperatorRequests.haveLater(requests, request);
    }

    /** Returns the joint configuration C_old,new on the way from another configuration to this one. */
    public Configuration jointWith(Configuration old) {
        return new Configuration(voters, old.voters, learners, demotions, requests);
    }

    /** Returns C_new, which follows this joint configuration. */
    public Configuration settled() {
        return new Configuration(voters, List.of(), learners, demotions, requests);
    }

    /** The approximate size in a message or on disk, in bytes. */
    public int bytes() {
        return 4
                + 4 * (voters.size() + oldVoters.size() + learners.size())
                + 12 * demotions.size()
                + 16 * requests.size();
    }

    private static List<NodeId> without(List<NodeId> nodes, NodeId node) {
        List<NodeId> others = new ArrayList<>(nodes);
        others.remove(node);
        return List.copyOf(others);
    }

    /** For example {@code n1 n2 n3 (from n1 n2) learning n4}. */
    @Override
    public String toString() {
        return words(voters)
                + (oldVoters.isEmpty() ? "" : " (from " + words(oldVoters) + ")")
                + (learners.isEmpty() ? "" : " learning " + words(learners));
    }

    private static String words(List<NodeId> nodes) {
        return String.join(" ", nodes.stream().map(NodeId::toString).toList());
    }
}
