package dev.drydock.player.own;

import dev.drydock.check.schedule.Envelope;
import dev.drydock.check.schedule.Group;
import dev.drydock.protocol.TimerName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What decides what could happen next in a group at one position. It is kept for every position, so that people can look
 * around without playing anything again.
 *
 * @param messages those under way, oldest first
 * @param nodes n1 first
 * @param leader its number; 0 if there is none
 */
record Outlook(List<Envelope<?>> messages, List<Node> nodes, Set<Cut> cuts, int leader) {

    /** A node, and whether it has an unfinished write. */
    record Node(boolean isUp, boolean isWriting, List<Due> timers) {}

    /** A timer that is set. */
    record Due(int node, TimerName timer, long nanos) {}

    /** A link that is cut in this direction. */
    record Cut(int from, int to) {}

    /** @param cuts as they are since the last command */
    static Outlook of(Group<?, ?> group, Set<Cut> cuts) {
        List<Node> nodes = new ArrayList<>();
        for (int node = 1; node <= group.size(); node++) {
            List<Due> timers = new ArrayList<>();
            for (TimerName timer : group.node(node).timers()) {
                timers.add(new Due(node, timer, group.node(node).dueNanos(timer)));
            }
            nodes.add(new Node(group.isUp(node), group.node(node).awaitsSync(), timers));
        }
        return new Outlook(
                List.copyOf(group.messages()), nodes, cuts, group.leader().orElse(0));
    }

    /** Returns the links that are cut, which only commands change. */
    static Set<Cut> cuts(Group<?, ?> group) {
        Set<Cut> cuts = new HashSet<>();
        for (int from = 1; from <= group.size(); from++) {
            for (int to = 1; to <= group.size(); to++) {
                if (from != to && group.isCut(from, to)) {
                    cuts.add(new Cut(from, to));
                }
            }
        }
        return cuts;
    }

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
