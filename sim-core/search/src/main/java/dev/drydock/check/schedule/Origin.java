package dev.drydock.check.schedule;

/**
 * Identifies a message or write by the action that caused it. It does not change when other actions are removed from
 * the schedule, as a position in a queue would.
 *
 * @param action the number of the action
 * @param node the node that sent or wrote it
 * @param to the receiver of a message, 0 for a write
 * @param which its number among those with the same action, node and receiver, from 1
 */
record Origin(int action, int node, int to, int which) implements Comparable<Origin> {
    @Override
    public int compareTo(Origin other) {
        int order = Integer.compare(action, other.action);
        order = order != 0 ? order : Integer.compare(node, other.node);
        order = order != 0 ? order : Integer.compare(to, other.to);
        return order != 0 ? order : Integer.compare(which, other.which);
    }
}
