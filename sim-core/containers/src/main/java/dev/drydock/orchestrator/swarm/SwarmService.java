package dev.drydock.orchestrator.swarm;

import dev.drydock.sim.orchestration.RolloutStatus;
import java.util.Comparator;

/** A service in the store. Changed only within a commit. */
final class SwarmService {
    final String name;
    final boolean global;
    SwarmServiceSpec spec;
    long version;
    /** The specification before the last change, or null. */
    private SwarmServiceSpec previous;

    private long previousVersion;
    private long versions;
    RolloutStatus status = RolloutStatus.NONE;
    /**
     * The update or rollback whose end has not been reported yet; {@code NONE} if there is none. It outlasts {@link #status},
     * which every change resets, and which Swarm sets only if there are tasks to replace.
     */
    RolloutStatus unfinished = RolloutStatus.NONE;

    SwarmService(String name, boolean global, SwarmServiceSpec spec) {
        this.name = name;
        this.global = global;
        this.spec = spec;
    }

    boolean hasPrevious() {
        return previous != null;
    }

    /** Applies an operator's change; a running or paused update is cancelled. */
    void change(SwarmServiceSpec other) {
        previous = spec;
        previousVersion = version;
        spec = other;
        version = ++versions;
        status = RolloutStatus.NONE;
    }

    /** Restores the previous specification, which must exist. */
    void rollBack(boolean byOperator) {
        SwarmServiceSpec left = spec;
        long leftVersion = version;
        spec = previous;
        version = previousVersion;
        previous = byOperator ? left : null;
        previousVersion = leftVersion;
        status = RolloutStatus.ROLLBACK_STARTED;
    }

    SlotKey key(SwarmTask task) {
        return global ? new SlotKey(name, 0, task.node) : new SlotKey(name, task.slot, -1);
    }

    /**
     * Identifies a slot: the tasks in it replace each other.
     *
     * @param slot of a replicated service, from 1
     * @param node of a global service
     */
    record SlotKey(String service, int slot, int node) implements Comparable<SlotKey> {
        private static final Comparator<SlotKey> ORDER = Comparator.comparing(SlotKey::service)
                .thenComparingInt(SlotKey::slot)
                .thenComparingInt(SlotKey::node);

        @Override
        public int compareTo(SlotKey that) {
            return ORDER.compare(this, that);
        }
    }
}
