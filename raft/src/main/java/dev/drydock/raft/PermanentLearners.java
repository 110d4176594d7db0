package dev.drydock.raft;

import dev.drydock.protocol.NodeId;
import dev.drydock.protocol.collection.NodeLists;
import dev.drydock.raft.membership.Configuration;
import dev.drydock.raft.role.LeaderTasks;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The learners that a leader promotes only when an operator asks for it. A configuration lists them like any learner, so
 * they are told apart by the option that names them.
 *
 * @param named in ascending order
 */
record PermanentLearners(List<NodeId> named) {
    static PermanentLearners of(RaftOptions options) {
        return new PermanentLearners(List.copyOf(new TreeSet<>(RaftOptions.nodes(options.learners()))));
    }

    /** Returns the configuration with which a group begins. */
    Configuration initial(List<NodeId> members) {
        List<NodeId> voters = new ArrayList<>(members);
        voters.removeAll(named);
        return new Configuration(voters, List.of(), named, List.of(), List.of());
    }

    /** Whether a node is one of them. One that was promoted, and then demoted for a corrupt journal, is not. */
    boolean has(Configuration configuration, NodeId node) {
        return NodeLists.has(named, node)
                && NodeLists.has(configuration.learners(), node)
                && !configuration.isReturning(node);
    }

    /** Whether a node is one of them, and the change under way neither promotes nor removes it. */
    boolean stays(Configuration configuration, LeaderTasks tasks, NodeId node) {
        return has(configuration, node)
                && tasks.change().filter(change -> change.names(node)).isEmpty();
    }

    /** Whether a configuration has no other learners. */
    boolean areAllLearners(Configuration configuration) {
        for (NodeId learner : configuration.learners()) {
            if (!has(configuration, learner)) {
                return false;
            }
        }
        return true;
    }
}
