package dev.drydock.orchestrator.swarm.scheduling;

/**
 * How suitable a node is for another task of a group; the lowest rank is the best.
 *
 * @param failures recent failures of the group on the node, or 0 if they are too few to count
 * @param ofService active tasks of the group's service
 * @param tasks all active tasks
 */
record Rank(int failures, int ofService, int tasks) implements Comparable<Rank> {
    static Rank of(NodeInfo node, TaskGroup group, long now) {
        int failures = node.recentFailures(group, now);
        return new Rank(
                failures >= SwarmScheduler.MAX_FAILURES ? failures : 0, node.active(group.service()), node.active());
    }

    /** Returns a number of active tasks from which no node has a better rank than this. */
    int unbeatenFrom() {
        return failures == 0 && ofService == 0 ? tasks : Integer.MAX_VALUE;
    }

    @Override
    public int compareTo(Rank that) {
        if (failures != that.failures) {
            return Integer.compare(failures, that.failures);
        }
        return ofService != that.ofService
                ? Integer.compare(ofService, that.ofService)
                : Integer.compare(tasks, that.tasks);
    }
}
