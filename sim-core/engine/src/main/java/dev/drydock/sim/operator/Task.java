package dev.drydock.sim.operator;

import dev.drydock.protocol.About;
import dev.drydock.protocol.NodeId;
import dev.drydock.sim.fault.NodeSelector;
import java.util.List;
import java.util.Optional;

/** A task that an operator gives to a group. The nodes concerned are chosen when the task starts. */
public sealed interface Task {

    /** Adds members, one after the other. */
    record Add(
            @About(value = "Makes these nodes members.", key = "add", example = "n3")
            NodeSelector nodes) implements Task {}

    /** Removes members, one after the other. */
    record Remove(
            @About(value = "Removes these members from the group.", key = "remove", example = "leader")
            NodeSelector nodes)
            implements Task {}

    /** Replaces the whole membership at once. */
    record Members(
            @About(
                    value = "Makes exactly these nodes the members, in one change.",
                    key = "members",
                    example = "[n1, n2]")
            List<NodeId> nodes)
            implements Task {
        public Members {
            nodes = nodes.stream().distinct().sorted().toList();
            if (nodes.isEmpty()) {
                throw new IllegalArgumentException("a group needs at least one member");
            }
        }
    }

    /**
     * Transfers leadership.
     *
     * @param to the next leader; the member that is best prepared when empty
     */
    @About(
            value = "Transfers leadership to this member; best: to the most up-to-date one.",
            key = "transfer",
            example = "follower")
    record Transfer(Optional<NodeSelector> to) implements Task {}
}
