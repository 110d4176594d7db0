package dev.drydock.sim.fault;

import java.util.List;

/** Selects the nodes that a fault hits. The choice is made when the fault starts. */
public sealed interface NodeSelector {

    /** The running leader with the highest term; no node when there is none. */
    record Leader() implements NodeSelector {}

    /** A random running member that is not the leader. */
    record Follower() implements NodeSelector {}

    /** A random running member. */
    record Any() implements NodeSelector {}

    /** A random running node that is not a member of the group. */
    record Spare() implements NodeSelector {}

    /** All nodes, including spares. */
    record All() implements NodeSelector {}

    /** All nodes that no other part of the same fault selects. */
    record Others() implements NodeSelector {}

    /**
     * Nodes by name, or all nodes at a place by the name of the place.
     *
     * @param names such as {@code n3} or {@code dallas}; at least one
     */
    record Named(List<String> names) implements NodeSelector {
        public Named {
            names = List.copyOf(names);
            if (names.isEmpty()) {
                throw new IllegalArgumentException("at least one node must be named");
            }
        }
    }

    /** Parses {@code leader}, {@code follower}, {@code any}, {@code spare}, {@code all}, {@code others}, or a name. */
    static NodeSelector parse(String text) {
        return switch (text) {
            case "leader" -> new Leader();
            case "follower" -> new Follower();
            case "any" -> new Any();
            case "spare" -> new Spare();
            case "all" -> new All();
            case "others" -> new Others();
            default -> new Named(List.of(text));
        };
    }
}
