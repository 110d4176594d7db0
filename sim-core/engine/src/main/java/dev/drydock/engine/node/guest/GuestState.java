package dev.drydock.engine.node.guest;

import dev.drydock.protocol.Input;
import dev.drydock.protocol.Start;
import dev.drydock.protocol.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The state of a guest: the inputs since its boot, with their times. The newest state owns the live object. Two states are
 * equal only if they are the same, so a search never merges them.
 */
public final class GuestState {
    private static final StateView NO_VIEW = StateView.of(List.of());

    final Start start;

    /** Null before the first step, as are the two below. */
    final GuestState before;

    final Input<GuestMessage> input;
    final Moment moment;

    /** Null if it has moved on to a later state, or has not booted. */
    LiveGuest live;

    /** What the first step has fixed for all later ones. */
    long seed;

    long bootedAt;

    /** When its next task is due, since the boot. */
    long due;

    /** The state after the step that is being taken from this one; it stays if that step throws. */
    GuestState unfinished;

    /** Those of the step to this state; null once it has moved on, so that a trial that is not watched keeps none. */
    StepEffects effects;

    /** Null unless {@link #keep} was called. */
    private GuestStep kept;

    private final int inputs;

    GuestState(Start start) {
        this.start = start;
        this.before = null;
        this.input = null;
        this.moment = null;
        this.inputs = 0;
    }

    GuestState(GuestState before, Input<GuestMessage> input, Moment moment) {
        this.start = before.start;
        this.before = before;
        this.input = input;
        this.moment = moment;
        this.inputs = before.inputs + 1;
        this.seed = before.seed;
        this.bootedAt = before.bootedAt;
    }

    /** Returns what the guest shows in this state; nothing if the state has not kept that, and does not own it. */
    public StateView view() {
        return kept != null ? kept.view() : live == null || live.isClosed() ? NO_VIEW : live.view();
    }

    /**
     * Returns what the guest did in the step to this state, and keeps it. The first call must come before the next step.
     * Empty before the first step.
     */
    public Optional<GuestStep> keep() {
        if (kept == null && effects != null) {
            StateView was = before.kept == null ? NO_VIEW : before.kept.view();
            StateView is = live.isClosed() ? was : live.view();
            boolean changes = !is.equals(was);
            // Equal views share their memory.
            kept = new GuestStep(
                    inputs == 1, List.copyOf(effects.done), List.copyOf(effects.logged), changes ? is : was, changes);
        }
        return Optional.ofNullable(kept);
    }

    /** Returns the input that led to this state; null before the first step. */
    public Input<GuestMessage> input() {
        return input;
    }

    /** Returns how far the guest came, if a step from this state has thrown an exception. */
    public Optional<GuestState> failedStep() {
        return Optional.ofNullable(unfinished);
    }

    /** Returns what the guest has {@linkplain dev.drydock.protocol.guest.Guest#reached reached}, if this state owns it. */
    public Optional<String> reached() {
        return live == null || live.isClosed() ? Optional.empty() : live.reached();
    }

    /** Returns true if this state owns a guest that has booted, and is ready for clients. */
    public boolean isReady() {
        return live != null && live.isReady();
    }

    /** Returns the states after each of its inputs, oldest first. */
    List<GuestState> steps() {
        List<GuestState> steps = new ArrayList<>(inputs);
        for (GuestState step = this; step.before != null; step = step.before) {
            steps.add(step);
        }
        return steps.reversed();
    }

    @Override
    public String toString() {
        return "after " + inputs + (inputs == 1 ? " input" : " inputs");
    }
}
