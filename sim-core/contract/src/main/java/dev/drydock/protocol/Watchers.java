package dev.drydock.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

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

    /** Up to 32 neighbours in the list that share one comparison. A set of them has one bit for each. */
    private static final class Neighbours<S> {
        /** The index of the first in the list. */
        private final int first;

        /** For each part, the set of those that watch it. */
        private final int[] watching = new int[Integer.SIZE];

        /** Null while all of them see every step. */
        private WatchedParts.Parts<S> parts;

        private int always;
        private int checked;

        /** Null for the last. */
        private Neighbours<S> next;

        Neighbours(int first) {
            this.first = first;
        }

        @SuppressWarnings("ReferenceEquality") // only saves comparisons
        boolean takes(int place, Optional<WatchedParts<S>> watch) {
            return place - first < Integer.SIZE
                    && (parts == null || watch.isEmpty() || watch.get().parts() == parts);
        }

        void add(int place, Optional<WatchedParts<S>> watch, boolean seesStates) {
            int bit = 1 << (place - first);
            checked |= bit;
            if (watch.isEmpty()) {
                always |= seesStates ? bit : 0;
                return;
            }
            parts = watch.get().parts();
            for (int left = watch.get().bits(); left != 0; left &= left - 1) {
                watching[Integer.numberOfTrailingZeros(left)] |= bit;
            }
        }

        /** Returns the set of those that must see a step. */
        int due(S before, S after) {
            int due = always;
            for (int left = parts == null ? 0 : parts.changed(before, after); left != 0; left &= left - 1) {
                due |= watching[Integer.numberOfTrailingZeros(left)];
            }
            return due & checked;
        }
    }

    private final List<Invariant<S>> invariants;
    private final Neighbours<S> head = new Neighbours<>(0);
    private final Listener listener;

    /** Starts to watch a run. */
    public Watchers(List<Invariant<S>> invariants, Listener listener) {
        this.invariants = new ArrayList<>(invariants);
        this.listener = listener;
        Neighbours<S> last = head;
        for (int place = 0; place < invariants.size(); place++) {
            Optional<WatchedParts<S>> watch = invariants.get(place).watches();
            if (!last.takes(place, watch)) {
                last.next = new Neighbours<>(place);
                last = last.next;
            }
            last.add(place, watch, !seesEffects(invariants.get(place)));
        }
    }

    /** Checks the state of a node that booted or recovered. */
    public void started(NodeId node, S state) {
        checkEach(node, invariant -> invariant.started(node, state));
    }

    /** Checks a step of a node. */
    public void stepped(NodeId node, S before, S after) {
        for (Neighbours<S> some = head; some != null; some = some.next) {
            for (int due = some.due(before, after); due != 0; due &= due - 1) {
                int place = some.first + Integer.numberOfTrailingZeros(due);
                report(some, place, node, invariants.get(place).stepped(node, before, after));
            }
        }
    }

    /** Returns true if an invariant looks at the effects of steps instead of their states. */
    public static boolean seesEffects(Invariant<?> invariant) {
        return invariant instanceof EffectInvariant || invariant instanceof DurabilityInvariant;
    }

    /** Checks the effects of a boot or a step; see {@link EffectInvariant#acted}. */
    public void acted(NodeId node, Optional<Input<?>> input, S state, List<Effect<?>> effects) {
        checkEach(
                node,
                invariant -> invariant instanceof EffectInvariant<S> each
                        ? each.acted(node, input, state, effects)
                        : Optional.empty());
    }

    /** Checks a message that can leave before a record is durable. */
    public void sentEarly(NodeId node, Message message, JournalRecord record) {
        checkEach(
                node,
                invariant -> invariant instanceof DurabilityInvariant<S> each
                                && each.makesClaim(message)
                                && each.reliesOn(message, record)
                        ? Optional.of(node + " sent " + message.getClass().getSimpleName()
                                + " without waiting until its record "
                                + record.getClass().getSimpleName()
                                + " was durable, so a crash could undo what the message claims")
                        : Optional.empty());
    }

    /** Checks a state whose node is still writing a record. */
    public void countedEarly(NodeId node, S state, JournalRecord record) {
        checkEach(
                node,
                invariant -> invariant instanceof DurabilityInvariant<S> each && each.counts(state, record)
                        ? Optional.of(node + " counted its own record "
                                + record.getClass().getSimpleName() + " before it was durable")
                        : Optional.empty());
    }

    private void checkEach(NodeId node, Function<Invariant<S>, Optional<String>> check) {
        for (Neighbours<S> some = head; some != null; some = some.next) {
            for (int due = some.checked; due != 0; due &= due - 1) {
                int place = some.first + Integer.numberOfTrailingZeros(due);
                report(some, place, node, check.apply(invariants.get(place)));
            }
        }
    }

    private void report(Neighbours<S> some, int place, NodeId node, Optional<String> violation) {
        if (violation.isPresent() && !listener.broken(place, node, violation.get())) {
            some.checked &= ~(1 << (place - some.first));
        }
    }
}
