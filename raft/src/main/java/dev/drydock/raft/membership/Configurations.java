package dev.drydock.raft.membership;

import dev.drydock.protocol.NodeId;
import java.util.ArrayList;
import java.util.List;

/**
 * The configurations in a node's log, in the order of their indices. "A server always uses the latest configuration in
 * its log, regardless of whether the entry is committed" (§6); if that entry is deleted, the previous configuration
 * applies again.
 *
 * @param placed the configurations; the first is the one in effect where the log begins; never empty
 */
public record Configurations(List<Placed> placed) {

    /** A configuration and the index of its entry; 0 for the initial one. */
    public record Placed(long index, Configuration configuration) {}

    public Configurations {
        placed = List.copyOf(placed);
    }

    /** Returns the configurations of a log that begins after an index, where this configuration was in effect. */
    public static Configurations from(long index, Configuration configuration) {
        return new Configurations(List.of(new Placed(index, configuration)));
    }

    /** The number of voters in the latest configuration; 0 if it is joint or has learners. */
    public int plainVoters() {
        Configuration latest = latest();
        return latest.isJoint() || !latest.learners().isEmpty()
                ? 0
                : latest.voters().size();
    }

    /** The latest configuration, which is the one in use. */
    public Configuration latest() {
        return placed.get(placed.size() - 1).configuration();
    }

    /** The index of the latest configuration's entry. */
    public long latestIndex() {
        return placed.get(placed.size() - 1).index();
    }

    /** Returns the configuration in effect after the entry at an index. */
    public Configuration at(long index) {
        return placed.get(placeAt(index)).configuration();
    }

    /** Whether a node is a voter in the configuration in effect after an index, or in a later one. */
    public boolean hasVoterSince(long index, NodeId node) {
        for (int place = placed.size() - 1; place >= 0; place--) {
            if (placed.get(place).configuration().isVoter(node)) {
                return true;
            }
            if (placed.get(place).index() <= index) {
                return false;
            }
        }
        return false;
    }

    private int placeAt(long index) {
        int place = placed.size() - 1;
        while (place > 0 && placed.get(place).index() > index) {
            place--;
        }
        return place;
    }

    /** Returns these and one more configuration, whose index is higher than all others. */
    public Configurations with(long index, Configuration configuration) {
        List<Placed> more = new ArrayList<>(placed);
        more.add(new Placed(index, configuration));
        return new Configurations(more);
    }

    /** Returns these without the configurations after an index; the first one always remains. */
    public Configurations truncate(long lastIndex) {
        if (lastIndex >= latestIndex()) {
            return this;
        }
        int last = placeAt(lastIndex);
        return last == placed.size() - 1 ? this : new Configurations(placed.subList(0, last + 1));
    }

    /** Returns these without the configurations that a log no longer needs when it begins after an index. */
    public Configurations compact(long index) {
        int first = placeAt(index);
        return first == 0 ? this : new Configurations(placed.subList(first, placed.size()));
    }
}
