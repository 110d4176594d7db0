package dev.drydock.check.model;

import java.util.BitSet;

/** A point of a search: the last call of an order, and what is left to do after it. */
final class Step<S> {
    /** Null at the start. */
    final Step<S> before;

    final int call;
    final S state;

    /** In {@link CallAgenda#due}: the first call that has not taken effect. */
    final int position;

    /** The calls that have begun and must still take effect, in ascending order. */
    final int[] open;

    /** The calls of {@link CallAgenda#optional} that have taken effect, by position there. Steps share it. */
    final BitSet used;

    /** How many optional calls the order has that were a choice. */
    int guesses;

    /** How many choices of the next call were tried. */
    int tried;

    /** Steps with a higher priority are continued first. */
    long priority;

    Step(Step<S> before, int call, S state, int position, int[] open, BitSet used) {
        this.before = before;
        this.call = call;
        this.state = state;
        this.position = position;
        this.open = open;
        this.used = used;
    }
}
