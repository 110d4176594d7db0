package dev.drydock.cli.play;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.Quantity;
import java.util.List;

/** A line of a session, and its words as numbers and times. */
final class TypedLine {
    private final String text;
    private final List<String> words;

    /** @param typed may begin with a dollar sign, as commands in scripts do */
    TypedLine(String typed) {
        text = typed.strip().replaceFirst("^\\$\\s*", "").replaceAll("\\s+", " ");
        words = List.of(text.split(" "));
    }

    String text() {
        return text;
    }

    /** Returns the first word; empty for an empty line. */
    String name() {
        return words.get(0);
    }

    int size() {
        return words.size();
    }

    String word(int place) {
        return words.get(place);
    }

    boolean isNumber(int place) {
        return place < words.size() && words.get(place).matches("[0-9]{1,9}");
    }

    int number(int place) {
        if (!isNumber(place)) {
            boolean isTooLarge = place < words.size() && words.get(place).matches("[0-9]+");
            throw new InputException("'" + name() + "' needs a whole number" + (isTooLarge ? " below 1000000000" : "")
                    + (place < words.size() ? ", not '" + words.get(place) + "'" : ""));
        }
        return Integer.parseInt(words.get(place));
    }

    /** Returns the time of a place that is not the number of a step, in nanoseconds. */
    long time(int place) {
        if (place >= words.size()) {
            throw new InputException("'" + name() + "' needs a step such as 214 or a time such as 21.3s");
        }
        return Quantity.DURATION.parse(words.get(place));
    }
}
