package dev.drydock.check.model;

import dev.drydock.record.Call;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Searches for an order of one object's calls (Wing and Gong 1993), and remembers where it has been (Lowe, "Testing for
 * linearizability", 2017).
 *
 * <p>It continues the order that has got furthest, first with the call that ends next. Calls without an answer can be
 * combined in very many ways, so each that an order uses counts as a step back: the search first tries to do without it by
 * reordering the last calls.
 */
final class CallSearch<S> {
    private static final int STEPS_BETWEEN_QUESTIONS = 64;
    private static final int MOST_STATES = 1000;

    private final Spec<S> spec;
    private final Guide<S> guide;
    private final List<Call> calls;
    private final CallAgenda agenda;
    private final Visited<S> visited = new Visited<>();
    private final PriorityQueue<Step<S>> waiting =
            new PriorityQueue<>((one, other) -> Long.compare(other.priority, one.priority));

    /** The states at the position of {@link #deepest}. */
    private final Set<S> possible = new LinkedHashSet<>();

    /** How many calls an order must gain by a guess to be worth as much as without it: a few times the concurrency. */
    private final int price;

    private Step<S> deepest;
    private int queued;

    enum Result {
        ORDERED,
        IMPOSSIBLE,
        UNDECIDED
    }

    /** @param calls in order of invocation, including those that failed */
    CallSearch(Spec<S> spec, S initial, List<Call> calls, Guide<S> guide) {
        this.spec = spec;
        this.guide = guide;
        this.calls = calls;
        this.agenda = new CallAgenda(spec, calls, guide);
        this.price = 8 + 3 * agenda.meanOpen();
        this.deepest = agenda.start(initial);
        possible.add(initial);
        enqueue(deepest);
    }

    Result run(long maxSteps, BooleanSupplier stop) {
        for (long steps = 0; deepest.position < agenda.due.length; steps++) {
            if (waiting.isEmpty()) {
                return Result.IMPOSSIBLE;
            } else if (steps >= maxSteps || (steps % STEPS_BETWEEN_QUESTIONS == 0 && stop.getAsBoolean())) {
                return Result.UNDECIDED;
            }
            advance(waiting.remove());
        }
        return Result.ORDERED;
    }

    /** Estimates the cost of a step, in comparisons of two calls. */
    long workPerStep() {
        long open = 10L + agenda.meanOpen();
        return open * (open + agenda.optional.length);
    }

    /** Of steps that are worth the same, the latest comes first. */
    private void enqueue(Step<S> step) {
        int guesses = step.guesses + (step.tried > step.open.length ? 1 : 0);
        step.priority = ((long) (step.position - price * guesses) << Integer.SIZE) + Integer.toUnsignedLong(queued++);
        waiting.add(step);
    }

    /** Takes a step's next choice. A step is remembered only when the search comes back to it, which saves memory. */
    private void advance(Step<S> from) {
        Step<S> next = null;
        if (from.tried > 0) {
            visited.add(from);
        } else if (visited.has(from)) {
            return;
        } else {
            next = forced(from);
        }
        if (next == null) {
            next = chosen(from);
            if (next == null) {
                visited.add(from);
            }
            if (from.tried <= from.open.length + agenda.optional.length) {
                enqueue(from);
            }
        }
        if (next != null) {
            reach(next);
        }
    }

    /** What changes nothing may as well happen now, so no other choice needs to be tried. */
    private Step<S> forced(Step<S> from) {
        for (int call : from.open) {
            Step<S> next = agenda.readOnly.get(call) ? take(from, call) : null;
            if (next != null) {
                return next;
            }
        }
        for (int place = 0; guide.hasUrgent(from.state) && place < agenda.optional.length; place++) {
            int call = agenda.optional[place];
            Step<S> next = agenda.isAvailable(from, place) && guide.isUrgent(call) ? take(from, call) : null;
            if (next != null) {
                return next;
            }
        }
        return null;
    }

    /** The choices are the call that is due, the other open ones, and after a pause the optional ones. */
    private Step<S> chosen(Step<S> from) {
        int due = agenda.due[from.position];
        int end = from.open.length + 1 + (from.tried > from.open.length ? agenda.optional.length : 0);
        Step<S> next = null;
        while (next == null && from.tried < end) {
            int choice = from.tried++;
            int place = choice - from.open.length - 1;
            if (choice == 0) {
                next = take(from, due);
            } else if (place < 0) {
                next = from.open[choice - 1] == due ? null : take(from, from.open[choice - 1]);
            } else if (agenda.isAvailable(from, place)) {
                next = take(from, agenda.optional[place]);
                if (next != null) {
                    next.guesses++;
                }
            }
        }
        return next;
    }

    /** Returns null if the call cannot be the next. */
    private Step<S> take(Step<S> from, int call) {
        if (!agenda.isReady(from, call) || guide.isHopeless(call, from.state, agenda.deadline(from.position))) {
            return null;
        }
        S after = guide.step(spec, from.state, calls.get(call), call).orElse(null);
        if (after == null || (!calls.get(call).isAnswered() && after.equals(from.state))) {
            return null;
        }
        for (int other : from.open) {
            if (other != call && guide.spoils(call, from.state, after, other)) {
                return null;
            }
        }
        Step<S> next = agenda.after(from, call, after);
        next.guesses = from.guesses;
        return next;
    }

    private void reach(Step<S> step) {
        if (step.position > deepest.position) {
            deepest = step;
            possible.clear();
        }
        if (step.position == deepest.position && possible.size() < MOST_STATES) {
            possible.add(step.state);
        }
        enqueue(step);
    }

    /** Returns the call whose end no order got past. */
    Call culprit() {
        return calls.get(agenda.due[deepest.position]);
    }

    /** Returns the end of the longest order. */
    Step<S> deepest() {
        return deepest;
    }

    /** Describes the states in which the culprit was tried; they are all that are possible unless a guide excluded some. */
    List<String> possible() {
        return possible.stream()
                .map(state -> spec.describe(state, culprit()))
                .distinct()
                .toList();
    }

    /** Returns true if there were more states than {@link #possible} looked at. */
    boolean hasMoreStates() {
        return possible.size() == MOST_STATES;
    }
}
