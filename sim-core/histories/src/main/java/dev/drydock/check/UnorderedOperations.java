package dev.drydock.check;

import java.util.Arrays;

/**
 * The operations of one key that a {@link Search} has not put in order yet, and the trail of those that are in order.
 * The events of mandatory operations form a doubly linked list, from which operations are removed and to which they are
 * restored in reverse order (Knuth's dancing links), both in constant time.
 */
final class UnorderedOperations {
    private static final int NONE = -1;

    private final KeyHistory history;
    private final Values values;
    private final int end;
    private final int[] next;
    private final int[] previous;
    /** For an invocation, its operation; for a return, the bitwise complement of its operation. */
    private final int[] event;
    /** The number of mandatory operations invoked up to each event. */
    private final int[] invokedUpTo;

    /** For each kind of optional operation, the first that is not in order. */
    private final int[] nextOptional;

    private final int[] optionalKindOf;
    private final long[] inOrder;
    private final int optionalWords;
    private final int[] trail;
    private int trailLength;
    private int mandatoryLeft;

    UnorderedOperations(KeyHistory history, Values values) {
        this.history = history;
        this.values = values;
        mandatoryLeft = history.mandatory();
        end = 2 * mandatoryLeft + 1;
        next = new int[end + 1];
        previous = new int[end + 1];
        event = new int[end + 1];
        invokedUpTo = new int[end + 1];
        linkEvents();
        int[] starts = history.optionalKinds;
        nextOptional = Arrays.copyOf(starts, starts.length - 1);
        optionalKindOf = new int[history.size() - history.mandatory()];
        for (int kind = 0; kind < nextOptional.length; kind++) {
            Arrays.fill(
                    optionalKindOf, starts[kind] - history.mandatory(), starts[kind + 1] - history.mandatory(), kind);
        }
        optionalWords = (optionalKindOf.length + 63) >>> 6;
        inOrder = new long[((history.mandatory() + 63) >>> 6) + optionalWords];
        trail = new int[history.size()];
    }

    private void linkEvents() {
        for (int operation = 0; operation < history.mandatory(); operation++) {
            event[history.call[operation]] = operation;
            event[history.ret[operation]] = ~operation;
        }
        for (int i = 0; i <= end; i++) {
            next[i] = i + 1;
            previous[i] = i - 1;
            invokedUpTo[i] = i == 0 ? 0 : invokedUpTo[i - 1] + (i < end && event[i] >= 0 ? 1 : 0);
        }
    }

    /** Returns true if every mandatory operation is in order. */
    boolean isEmpty() {
        return mandatoryLeft == 0;
    }

    /** Returns the number of operations in order; {@link #undo} returns to such a mark. */
    int trail() {
        return trailLength;
    }

    /** Returns the operation at a position of the trail. */
    int trail(int place) {
        return trail[place];
    }

    /** Returns the operations in order. */
    int[] order() {
        return Arrays.copyOf(trail, trailLength);
    }

    /** Returns one more than the last event. */
    int end() {
        return end;
    }

    /** Returns the first remaining event after the given one (0 for the first of all), or {@link #end}. */
    int next(int after) {
        return next[after];
    }

    /** Returns true if an event is an invocation; {@link #end} is not. */
    boolean isInvocation(int at) {
        return at != end && event[at] >= 0;
    }

    /** Returns the operation invoked by an event. */
    int operation(int at) {
        return event[at];
    }

    /** Returns the first remaining return, or {@link #end}. Operations invoked before it are possible next. */
    int firstReturn() {
        int i = next[0];
        while (isInvocation(i)) {
            i = next[i];
        }
        return i;
    }

    /** Returns the operation whose return an event is. */
    int returning(int at) {
        return ~event[at];
    }

    /** Returns the value that the operation with the first remaining return must see, or -1 if it sees none. */
    int awaitedFirst() {
        int operation = ~event[firstReturn()];
        return values.sees(operation) ? history.expected[operation] : NONE;
    }

    /** Returns the first remaining operation of an optional kind, or -1. */
    int optional(int kind) {
        return nextOptional[kind] < history.optionalKinds[kind + 1] ? nextOptional[kind] : NONE;
    }

    /** Returns the kind of an optional operation, as an index. */
    int optionalKind(int operation) {
        return optionalKindOf[operation - history.mandatory()];
    }

    /** Returns the number of kinds of optional operations. */
    int optionalKinds() {
        return nextOptional.length;
    }

    /** Puts an operation in order. */
    void take(int operation) {
        trail[trailLength++] = operation;
        flip(operation);
        values.lift(operation);
        if (operation < history.mandatory()) {
            mandatoryLeft--;
            unlink(history.call[operation]);
            unlink(history.ret[operation]);
        } else {
            nextOptional[optionalKind(operation)]++;
        }
    }

    /** Removes the latest operations from the order until only this number is left. */
    void undo(int mark) {
        while (trailLength > mark) {
            int operation = trail[--trailLength];
            flip(operation);
            values.restore(operation);
            if (operation < history.mandatory()) {
                mandatoryLeft++;
                link(history.ret[operation]);
                link(history.call[operation]);
            } else {
                nextOptional[optionalKind(operation)]--;
            }
        }
    }

    /** Puts every read and failed compare-and-set in order that is possible in this state. */
    void absorb(int state) {
        int i = next[0];
        while (isInvocation(i)) {
            int operation = event[i];
            int last = previous[i];
            if (!values.makes(operation) && possible(operation, state)) {
                take(operation);
                i = next[last];
            } else {
                i = next[i];
            }
        }
    }

    /** Returns true if an operation, invoked before the first remaining return, may come next in this state. */
    boolean possible(int operation, int state) {
        return predecessorInOrder(operation) && step(operation, state) != Register.ILLEGAL;
    }

    /** Returns the state after an operation, or {@link Register#ILLEGAL}. */
    int step(int operation, int state) {
        return Register.step(state, history.action[operation], history.expected[operation], history.value[operation]);
    }

    private boolean predecessorInOrder(int operation) {
        int predecessor = history.after[operation];
        return predecessor == NONE || (inOrder[predecessor >>> 6] & (1L << predecessor)) != 0;
    }

    /** Returns the maximum number of words that {@link #appendTo} appends before those of the optional operations. */
    int longestConfiguration() {
        return inOrder.length - optionalWords + 2;
    }

    /** Returns the number of words at the end of a configuration that represent the optional operations in order. */
    int optionalWords() {
        return optionalWords;
    }

    /**
     * Appends the words of the configuration: the state, and the operations that are in order. All operations invoked
     * before the first remaining one are in order, and none invoked after the first remaining return is, so the bits
     * between are sufficient.
     */
    void appendTo(DeadConfigurations configuration, int state) {
        int first = event[next[0]];
        int words = (invokedUpTo[firstReturn()] + 63) >>> 6;
        configuration.append(((long) state << 32) | first);
        configuration.append(words);
        for (int i = first >>> 6; i < words; i++) {
            configuration.append(inOrder[i]);
        }
        for (int i = inOrder.length - optionalWords; i < inOrder.length; i++) {
            configuration.append(inOrder[i]);
        }
    }

    private void flip(int operation) {
        int bit = operation < history.mandatory()
                ? operation
                : operation - history.mandatory() + ((inOrder.length - optionalWords) << 6);
        inOrder[bit >>> 6] ^= 1L << bit;
    }

    private void unlink(int i) {
        next[previous[i]] = next[i];
        previous[next[i]] = previous[i];
    }

    private void link(int i) {
        next[previous[i]] = i;
        previous[next[i]] = i;
    }
}
