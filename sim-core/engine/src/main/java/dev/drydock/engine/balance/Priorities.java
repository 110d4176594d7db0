package dev.drydock.engine.balance;

import dev.drydock.protocol.balance.Policy;
import java.util.List;
import java.util.function.Supplier;

/**
 * The order in which balancers fall back on servers.
 *
 * @param levels by server: its priority, 0 first, or {@link #BACKUP}; empty if all are 0
 * @param overprovisioning a priority keeps all its traffic while this factor times its healthy share is at least 1
 */
public record Priorities(List<Integer> levels, double overprovisioning) {
    /** The level of servers that are used only while no other is. */
    public static final int BACKUP = Integer.MAX_VALUE;

    /** All servers are equal; the factor is Envoy's default. */
    public static final Priorities NONE = new Priorities(List.of(), 1.4);

    /** @throws IllegalArgumentException with a sentence for the user */
    public Priorities {
        levels = levels.stream().allMatch(level -> level == 0) ? List.of() : List.copyOf(levels);
        if (!levels.isEmpty() && levels.stream().allMatch(level -> level == BACKUP)) {
            throw new IllegalArgumentException(
                    "at least one server must not be a backup: remove 'backup' from a group");
        }
    }

    /** Returns the level of a server. */
    public int of(int server) {
        return levels.isEmpty() ? 0 : levels.get(server);
    }

    /** Returns the levels that servers have, in order. */
    public List<Integer> distinct() {
        return levels.stream().distinct().sorted().toList();
    }

    /**
     * Creates the policy of one balancer: the given one if all servers are equal, otherwise one that has an instance of it
     * for each level. A {@link Dispatcher} and its {@link Roster} need nothing else to follow the priorities.
     *
     * @param byKey whether equal keys must go to the same level, as for policies that hash them
     */
    public Policy policy(Supplier<Policy> create, boolean byKey) {
        return distinct().size() < 2 ? create.get() : new PriorityPolicy(this, create, byKey);
    }
}
