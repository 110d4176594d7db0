package dev.drydock.imports.haproxy;

import dev.drydock.balance.proxy.Unit;
import dev.drydock.imports.draft.Place;
import dev.drydock.protocol.InputException;
import java.util.List;

/**
 * A directive, or an option of a server.
 *
 * @param name may be shown only if {@link Keywords} knows it
 * @param lacksVariable whether it uses a variable that has no value
 */
record Line(String name, List<String> arguments, Place place, boolean lacksVariable) {
    /** Returns an argument, counted from 0; empty if there is none. */
    String word(int index) {
        return index < arguments.size() ? arguments.get(index) : "";
    }

    /** Returns another directive at the same place. */
    Line with(String other, List<String> words) {
        return new Line(other, words, place, lacksVariable);
    }

    /** Returns it under another name, without its first argument. */
    Line shifted(String other) {
        return with(other, arguments.stream().skip(1).toList());
    }

    int number(int least, int most) {
        long value = word(0).matches("-?\\d{1,10}") ? Long.parseLong(word(0)) : Long.MIN_VALUE;
        if (value < least || value > most) {
            throw needs("a whole number from " + least + " to " + most);
        }
        return (int) value;
    }

    /** Returns its time, rounded up as HAProxy does. */
    long millis() {
        return Unit.MILLIS
                .nanos(word(0))
                .map(nanos -> Math.ceilDiv(nanos, 1_000_000))
                .filter(millis -> millis <= Integer.MAX_VALUE && word(0).matches("\\d+(us|ms|s|m|h|d)?"))
                .orElseThrow(() -> needs("a time without decimals, such as 1500ms or 5s, of at most 24 days"));
    }

    String oneOf(String... words) {
        if (!List.of(words).contains(word(0))) {
            throw needs("one of " + String.join(", ", words));
        }
        return word(0);
    }

    InputException needs(String what) {
        return place.error(name + " needs " + what + (lacksVariable ? "; set its variable with --env NAME=VALUE" : ""));
    }
}
