package dev.drydock.check;

import dev.drydock.record.Operation;
import java.util.Arrays;
import java.util.List;

/**
 * The relevant operations on one key, as arrays, for {@link Search}. Not modified after construction.
 *
 * <p>Mandatory operations (known to have taken effect) are numbered from 0 to {@link #mandatory} - 1 in order of
 * invocation. Their invocations and returns are the events of {@link EventOrder}. Optional operations (with an unknown
 * outcome) follow, grouped by kind and within a kind in order of invocation.
 */
final class KeyHistory {

    /**
     * An operation encoded for {@link Register}.
     *
     * @param place position in order of invocation
     */
    record Coded(Operation source, int place, byte action, int expected, int value, boolean mandatory) {}

    /** Numbers of values and kinds of operations, and the initial value of the register. */
    record Codes(int values, int kinds, int initial) {}

    /** The operation behind each number. */
    final Operation[] source;

    /** The position of each operation in order of invocation, among all from which the history was built. */
    final int[] place;

    final byte[] action;
    final int[] expected;
    final int[] value;

    /** Operations of the same kind have the same action, expected value and value; they differ only in their times. */
    final int[] kind;

    /** The event of the invocation; for an optional operation, the first event after its invocation. */
    final int[] call;

    /** The event of the return, for mandatory operations. */
    final int[] ret;

    /**
     * For mandatory operations, the operation of the same process that returned exactly when this one was invoked, and
     * therefore precedes it, or -1.
     */
    final int[] after;

    /** The first number of each kind of optional operation, followed by the total number of operations. */
    final int[] optionalKinds;

    final Codes codes;

    KeyHistory(List<Coded> all, EventOrder events, int[] kind, int[] after, Codes codes) {
        source = new Operation[all.size()];
        place = new int[source.length];
        expected = new int[source.length];
        value = new int[source.length];
        action = new byte[source.length];
        call = Arrays.copyOf(events.call, source.length);
        ret = events.ret;
        for (int i = 0; i < source.length; i++) {
            Coded coded = all.get(i);
            source[i] = coded.source();
            place[i] = coded.place();
            expected[i] = coded.expected();
            value[i] = coded.value();
            action[i] = coded.action();
            if (i >= ret.length) {
                call[i] = events.firstAfter(source[i].invokedNanos());
            }
        }
        this.kind = kind;
        this.after = after;
        optionalKinds = optionalKinds(kind, ret.length);
        this.codes = codes;
    }

    private static int[] optionalKinds(int[] kind, int mandatory) {
        int[] starts = new int[kind.length - mandatory + 1];
        int count = 0;
        for (int i = mandatory; i < kind.length; i++) {
            if (i == mandatory || kind[i] != kind[i - 1]) {
                starts[count++] = i;
            }
        }
        starts[count++] = kind.length;
        return Arrays.copyOf(starts, count);
    }

    /** Returns the number of operations, mandatory and optional. */
    int size() {
        return source.length;
    }

    /** Returns the number of operations known to have taken effect. */
    int mandatory() {
        return ret.length;
    }
}
