package dev.drydock.check.explore;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Takes messages out of states once they can no longer matter, such as the replies of an earlier term. Without that, most
 * states differ only in such leftovers.
 *
 * <p>It assumes that a message which would change nothing at its receiver now never will, and then checks that: the
 * message is tried on every state that the receiver has been seen to reach from there. If it has an effect on one, it is
 * kept in all states that lead to that one, and the search must begin again. Until then the search has only lost some
 * messages, so what it has found is real.
 */
final class Pruning<S> {

    /** What is known about one state of a node. */
    private static final class Place<S> {
        final Set<Integer> next = new LinkedHashSet<>();
        final List<Integer> previous = new ArrayList<>();
        /** The idle steps of the messages that were taken out here, or in a state before. */
        final List<Transition<S>> missing = new ArrayList<>();
    }

    private final Nodes<S, ?> nodes;
    private final Map<Integer, Place<S>> places = new HashMap<>();
    /** The steps that were taken, or whose messages were taken out, since the last check. */
    private final List<Transition<S>> news = new ArrayList<>();
    /** The steps of messages that must be kept from the next beginning on. */
    private final List<Transition<S>> revived = new ArrayList<>();

    private final Deque<Transition<S>> toFollow = new ArrayDeque<>();

    Pruning(Nodes<S, ?> nodes) {
        this.nodes = nodes;
    }

    /** Takes note of a step that a move has taken. */
    void taken(Transition<S> step) {
        if (!step.reported) {
            report(step);
        }
    }

    /** Returns true if a message can be taken out of a state in which its receiver would take this step. */
    boolean removes(Transition<S> step) {
        if (!step.isUseless() || step.kept) {
            return false;
        }
        taken(step);
        return true;
    }

    private synchronized void report(Transition<S> step) {
        if (!step.reported) {
            step.reported = true;
            news.add(step);
        }
    }

    /** Returns true if no message that was taken out since the beginning could have had an effect so far. */
    boolean check() {
        for (Transition<S> each : news) {
            for (int renaming = 0; renaming < nodes.symmetry.size(); renaming++) {
                Transition<S> step = nodes.image(each, renaming);
                if (step.isUseless()) {
                    miss(step);
                } else if (step.from != step.to && place(step.from).next.add(step.to)) {
                    place(step.to).previous.add(step.from);
                    List.copyOf(place(step.from).missing).forEach(idle -> follow(idle, step.to));
                }
            }
        }
        news.clear();
        while (!toFollow.isEmpty()) {
            Transition<S> idle = toFollow.pop();
            place(idle.from).next.forEach(node -> follow(idle, node));
        }
        return revived.isEmpty();
    }

    /** Prepares a new beginning, which keeps the messages that have turned out to matter. */
    void beginAgain() {
        revived.forEach(step -> step.kept = true);
        revived.clear();
    }

    private Place<S> place(int node) {
        return places.computeIfAbsent(node, any -> new Place<>());
    }

    private void miss(Transition<S> idle) {
        if (!idle.missing) {
            idle.missing = true;
            place(idle.from).missing.add(idle);
            toFollow.push(idle);
        }
    }

    /** Tries a message that is missing in one state on a state that follows it. */
    private void follow(Transition<S> idle, int node) {
        Transition<S> later = nodes.step(nodes.node(node), idle.stimulus);
        if (later.isUseless()) {
            miss(later);
        }
        if (!later.isUseless() || later.matters) {
            revive(idle);
        }
    }

    private void revive(Transition<S> first) {
        Deque<Transition<S>> open = new ArrayDeque<>(List.of(first));
        while (!open.isEmpty()) {
            Transition<S> idle = open.pop();
            if (!idle.matters) {
                idle.matters = true;
                revived.add(idle);
                for (int node : place(idle.from).previous) {
                    Transition<S> earlier = nodes.node(node).find(idle.stimulus);
                    if (earlier != null && earlier.missing) {
                        open.push(earlier);
                    }
                }
            }
        }
    }
}
