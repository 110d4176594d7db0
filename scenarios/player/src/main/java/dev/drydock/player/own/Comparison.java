package dev.drydock.player.own;

import dev.drydock.protocol.InputException;
import java.util.List;

/**
 * The value that a condition asks for: a text such as {@code n2}, or a number after an optional sign, such as {@code >= 3}.
 *
 * @param sign {@code =} if none was given
 */
record Comparison(String sign, String value) {
    private static final List<String> SIGNS = List.of("=", ">=", "<=", ">", "<");
    private static final List<String> SPOKEN = List.of("", "at least ", "at most ", "more than ", "less than ");
    private static final int MOST_DIGITS = 18;

    /** @param name of what is compared, for errors */
    static Comparison of(String name, List<String> words) {
        boolean signed = !words.isEmpty() && SIGNS.contains(words.getFirst());
        Comparison read = new Comparison(
                signed ? words.getFirst() : "=", String.join(" ", words.subList(signed ? 1 : 0, words.size())));
        if (read.value.isEmpty()) {
            throw new InputException("a value must follow '" + name + "'");
        }
        if (read.value.matches("[<>=].*")) {
            throw new InputException("a sign must be one of " + String.join(" ", SIGNS) + ", with a space after it");
        }
        return read.sign.equals("=") ? read : read.numeric(name);
    }

    /** Returns itself, or throws an {@link InputException} unless the value is a number. */
    Comparison numeric(String name) {
        if (!isNumber(value)) {
            throw new InputException("'" + name + "' must be compared with a whole number, not '" + value + "'");
        }
        return this;
    }

    boolean accepts(String actual) {
        if (sign.equals("=") || !isNumber(actual)) {
            // As in "accepted red in 1.1".
            return actual.equals(value) || actual.startsWith(value + " in ");
        }
        return accepts(Long.parseLong(actual));
    }

    /** The value must be {@linkplain #numeric numeric}. */
    boolean accepts(long actual) {
        int order = Long.compare(actual, Long.parseLong(value));
        return order == 0 ? sign.endsWith("=") : sign.startsWith(order > 0 ? ">" : "<");
    }

    private static boolean isNumber(String text) {
        boolean digits = !text.isEmpty() && text.length() <= MOST_DIGITS;
        for (int place = 0; digits && place < text.length(); place++) {
            digits = text.charAt(place) >= '0' && text.charAt(place) <= '9';
        }
        return digits;
    }

    @Override
    public String toString() {
        return SPOKEN.get(SIGNS.indexOf(sign)) + value;
    }
}
