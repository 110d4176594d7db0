package dev.drydock.check.explore;

import dev.drydock.protocol.Role;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Optional;

/** One state of one node, with its number and the steps from it that are known. */
final class Node<S> extends Numbered {
    private static final VarHandle SLOT = MethodHandles.arrayElementVarHandle(Transition[].class);

    final NodeValue<S> value;
    /** The timeouts of the timers that are set. */
    final Stimulus[] timeouts;

    final Optional<S> state;
    final Optional<Role> role;
    final boolean awaitsSync;

    /** An open-addressed table by the number of the stimulus, at most three quarters full. */
    private volatile Transition<?>[] steps = new Transition<?>[4];

    private int known;

    Node(NodeValue<S> value, Stimulus[] timeouts) {
        this.value = value;
        this.timeouts = timeouts;
        state = Optional.ofNullable(value.state());
        role = Optional.ofNullable(value.role());
        awaitsSync = value.awaitsSync();
    }

    /** Returns the step for a stimulus; null if it is not known. Needs no lock. */
    @SuppressWarnings("unchecked") // Nothing else is stored.
    Transition<S> find(int stimulus) {
        Transition<?>[] table = steps;
        for (int slot = stimulus; ; slot++) {
            Transition<S> step = (Transition<S>) SLOT.getAcquire(table, slot & (table.length - 1));
            if (step == null || step.stimulus == stimulus) {
                return step;
            }
        }
    }

    void add(Transition<S> step) {
        known++;
        if (4 * known > 3 * steps.length) {
            Transition<?>[] larger = new Transition<?>[2 * steps.length];
            for (Transition<?> old : steps) {
                if (old != null) {
                    put(larger, old);
                }
            }
            steps = larger;
        }
        put(steps, step);
    }

    private static void put(Transition<?>[] table, Transition<?> step) {
        int slot = step.stimulus;
        while (table[slot & (table.length - 1)] != null) {
            slot++;
        }
        SLOT.setRelease(table, slot & (table.length - 1), step);
    }
}
