package dev.drydock.sim.node;

import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The members of a group as its operator knows them. If a requested change was never answered, it may have taken effect
 * or not, so that there are several possible memberships. Only voters count as members; learners are kept apart.
 */
public final class Membership {
    private final List<NodeId> initial;
    private final int least;
    private final NavigableSet<NodeId> learners = new TreeSet<>();
    private List<NavigableSet<NodeId>> settled;
    private UnaryOperator<NavigableSet<NodeId>> pending;
    private Runnable beforeChange = () -> {};

    /** The numbers of the nodes in any settled membership. */
    private final BitSet included = new BitSet();

    /** The indices of the known members; null until they are asked for, and after a change. */
    private int[] knownIndices;

    /** The indices of the members in each possible membership; null likewise. */
    private int[][] possibleIndices;

    /**
     * Creates a membership without changes.
     *
     * @param initial the initial members, in ascending order; at least one
     * @param least the smallest number of members, whatever the operator does
     */
    public Membership(List<NodeId> initial, int least) {
        this.initial = List.copyOf(initial);
        this.least = least;
        settle(List.of(new TreeSet<>(initial)));
    }

    /** Creates a membership with learners. */
    public Membership(List<NodeId> initial, List<NodeId> learners, int least) {
        this(initial, least);
        this.learners.addAll(learners);
    }

    /** Sets what is run before the members or learners change. */
    public void beforeChange(Runnable listener) {
        beforeChange = listener;
    }

    /** True if a node began as a learner, and has been neither promoted nor removed as far as is known. */
    public boolean isLearner(NodeId node) {
        return !learners.isEmpty() && learners.contains(node);
    }

    /** Records that a node was removed by name, which is the only way to remove a learner. */
    public void removed(NodeId node) {
        beforeChange.run();
        learners.remove(node);
        knownIndices = null;
    }

    /** Returns the initial members, in ascending order. */
    public List<NodeId> initial() {
        return initial;
    }

    /** Returns the smallest number of members, whatever the operator does. */
    public int least() {
        return least;
    }

    /** Returns the members: while the outcome of a change is open, the old and the new members. */
    public NavigableSet<NodeId> known() {
        List<NavigableSet<NodeId>> possible = possible();
        if (possible.size() == 1) {
            return Collections.unmodifiableNavigableSet(possible.getFirst());
        }
        NavigableSet<NodeId> known = new TreeSet<>();
        possible.forEach(known::addAll);
        return known;
    }

    /** Returns the indices of the nodes that clients ask, the {@link #known} members and the learners, in ascending order. The array is shared: do not change it. */
    public int[] knownIndices() {
        if (knownIndices == null) {
            NavigableSet<NodeId> asked = new TreeSet<>(learners);
            asked.addAll(known());
            knownIndices = indices(asked);
        }
        return knownIndices;
    }

    /** True while more than one membership is possible. */
    public boolean isChanging() {
        return possible().size() > 1;
    }

    /** Returns the index of the known member after a node, in the order of numbers; after the last comes the first. */
    public int following(int index) {
        NavigableSet<NodeId> known = known();
        NodeId next = known.higher(new NodeId(index + 1));
        return (next == null ? known.first() : next).number() - 1;
    }

    /** True if a node may be a member, without regard to a change in progress. */
    public boolean includes(NodeId node) {
        return included.get(node.number());
    }

    private void settle(List<NavigableSet<NodeId>> memberships) {
        beforeChange.run();
        settled = memberships;
        included.clear();
        memberships.forEach(members -> members.forEach(member -> included.set(member.number())));
    }

    /** True if the condition holds for a majority in every membership that is possible. */
    public boolean majority(Predicate<NodeId> holds) {
        return majorityOfIndices(index -> holds.test(new NodeId(index + 1)));
    }

    /** Like {@link #majority}, for a condition on the indices of nodes. */
    boolean majorityOfIndices(IntPredicate holds) {
        if (possibleIndices == null) {
            possibleIndices = possible().stream().map(Membership::indices).toArray(int[][]::new);
        }
        for (int[] members : possibleIndices) {
            int count = 0;
            for (int member : members) {
                count += holds.test(member) ? 1 : 0;
            }
            if (2 * count <= members.length) {
                return false;
            }
        }
        return true;
    }

    private static int[] indices(NavigableSet<NodeId> nodes) {
        return nodes.stream().mapToInt(node -> node.number() - 1).toArray();
    }

    /** Records that a change was requested; it may take effect at any time. */
    public void changing(UnaryOperator<NavigableSet<NodeId>> change) {
        pending = change;
        possibleIndices = null;
        knownIndices = null;
    }

    /** Records that the requested change took effect. */
    public void changed() {
        settle(changed(settled));
        learners.removeIf(learner -> settled.stream().allMatch(members -> members.contains(learner)));
        changing(null);
    }

    /** Records that the requested change certainly had no effect. */
    public void unchanged() {
        changing(null);
    }

    /** Records that the outcome of the requested change will never be known. */
    public void unsettled() {
        settle(possible());
        changing(null);
    }

    /** Returns each membership that may be in effect. They are shared: do not change them. */
    public List<NavigableSet<NodeId>> possible() {
        if (pending == null) {
            return settled;
        }
        List<NavigableSet<NodeId>> possible = new ArrayList<>(settled);
        for (NavigableSet<NodeId> members : changed(settled)) {
            if (!possible.contains(members)) {
                possible.add(members);
            }
        }
        return possible;
    }

    private List<NavigableSet<NodeId>> changed(List<NavigableSet<NodeId>> before) {
        return before.stream()
                .<NavigableSet<NodeId>>map(members -> new TreeSet<>(pending.apply(new TreeSet<>(members))))
                .distinct()
                .toList();
    }
}
