package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.protocol.StateView;
import dev.drydock.protocol.TimerName;
import java.util.List;
import java.util.Optional;

/**
 * One frame of a play: all that the tape does not know of a moment. It is kept for every frame, so that people can look
 * around without playing anything again.
 *
 * @param firstStep of those that led to it; equal to {@code position} if no node did anything
 * @param position number of steps so far
 * @param event what happened if no node did anything; otherwise empty
 * @param nanos the time of the group
 * @param messages those in flight, oldest first
 * @param nodes n1 first
 * @param leader its number; 0 if there is none
 */
public record Outlook(
        int firstStep,
        int position,
        String event,
        long nanos,
        List<Flight> messages,
        List<Node> nodes,
        List<Cut> cuts,
        int leader) {

    /**
     * A node, and whether it has an unfinished write.
     *
     * @param disk what it would start with; empty while it is up
     */
    public record Node(boolean isUp, boolean isWriting, List<Due> timers, Optional<StateView> disk) {}

    /** A timer that was set at one time and is due at another. */
    public record Due(int node, TimerName timer, long since, long nanos) {}

    /** A link that is cut in this direction. */
    public record Cut(int from, int to) {}

    /**
     * A message in flight.
     *
     * @param id the same in every frame
     * @param arrives when it is delivered if time runs
     */
    public record Flight(int id, Envelope<?> envelope, long sent, long arrives) {}

    int size() {
        return nodes.size();
    }

    boolean isUp(int node) {
        return node <= size() && nodes.get(node - 1).isUp();
    }

    boolean isCut(int from, int to) {
        return cuts.contains(new Cut(from, to));
    }

    /** True if a node can neither send to any other nor receive from it. */
    boolean isCutOff(int node) {
        for (int other = 1; other <= size(); other++) {
            if (other != node && !(isCut(node, other) && isCut(other, node))) {
                return false;
            }
        }
        return true;
    }
}
