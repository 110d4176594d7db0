package dev.drydock.check.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An event in a schedule that is being reduced. A step on a message or a write refers to its {@link Origin}, not to its
 * position in the queue, where another may take its place. So removing a step also removes all that it caused.
 *
 * @param number names the step in origins
 * @param about the message or write; empty to take the one at the event's position
 * @param reading what its node's clock must show in this step; empty if the clock is left alone
 */
record Step(int number, Event event, Optional<Origin> about, Optional<Reading> reading) {

    /** A node's clock shows {@code shownNanos} at the time {@code nowNanos}. */
    record Reading(int node, long nowNanos, long shownNanos) {}

    /** Returns steps that act on whatever is at the positions that the events name. */
    static List<Step> of(List<? extends Event> events) {
        List<Step> steps = new ArrayList<>();
        for (Event event : events) {
            steps.add(new Step(steps.size() + 1, event, Optional.empty(), Optional.empty()));
        }
        return steps;
    }

    Step with(Event other) {
        return new Step(number, other, about, reading);
    }
}
