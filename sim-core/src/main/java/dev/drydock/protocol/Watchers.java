package dev.drydock.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Shows the states of a run to its invariants. A step goes only to those that {@linkplain Invariant#watches watch}
 * what it changed. They are called in the order of their list.
 *
 * @param <S> the state of one node
 */
public final class Watchers<S> {

    /** Receives violations. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Handles a violation, and returns true if the invariant is still to be checked.
         *
         * @param place the index of the invariant in its list
         */
        boolean broken(int place, NodeId node, String sentence);
    }

    private static final class Watcher<S> {
        private final Invariant<S> invariant;

        /** Null if it sees every step. */
        private final Watch.Parts<S> parts;

        private final int bits;
        private boolean checked = true;

        Watcher(Invariant<S> invariant) {
            Optional<Watch<S>> watch = invariant.watches();
            this.invariant = invariant;
            this.parts = watch.map(Watch::parts).orElse(null);
            this.bits = watch.map(Watch::bits).orElse(0);
        }
    }

    private final List<Watcher<S>> all = new ArrayList<>();
    private final Listener listener;

    /** Starts to watch a run. */
    public Watchers(List<Invariant<S>> invariants, Listener listener) {
        this.listener = listener;
        invariants.forEach(invariant -> all.add(new Watcher<>(invariant)));
    }

    /** Checks the state of a node that booted or recovered. */
    public void started(NodeId node, S state) {
        for (int place = 0; place < all.size(); place++) {
            Watcher<S> each = all.get(place);
            if (each.checked) {
                report(place, node, each.invariant.started(node, state));
            }
        }
    }

    /** Checks a step of a node. */
    @SuppressWarnings("ReferenceEquality") // only saves comparisons
    public void stepped(NodeId node, S before, S after) {
        Watch.Parts<S> compared = null;
        int changed = 0;
        for (int place = 0; place < all.size(); place++) {
            Watcher<S> each = all.get(place);
            if (each.parts != null && each.parts != compared) {
                compared = each.parts;
                changed = compared.changed(before, after);
            }
            if ((each.parts == null || (changed & each.bits) != 0) && each.checked) {
                report(place, node, each.invariant.stepped(node, before, after));
            }
        }
    }

    private void report(int place, NodeId node, Optional<String> violation) {
        if (violation.isPresent()) {
            all.get(place).checked = listener.broken(place, node, violation.get());
        }
    }
}
