package dev.drydock.player.services;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Texts by number, so that many rows can share one; a limited number of different ones. */
final class SharedTexts {
    /** Number of the missing text. */
    static final int NONE = -1;

    private static final int MOST = 100_000;

    private final List<String> texts = new ArrayList<>();
    private final Map<String, Integer> numbers = new HashMap<>();

    /** Returns the number of a text, which may be null; {@link #NONE} if there are too many different ones. */
    int number(String text) {
        if (text == null) {
            return NONE;
        }
        Integer known = numbers.get(text);
        if (known != null) {
            return known;
        }
        if (texts.size() == MOST) {
            return NONE;
        }
        texts.add(text);
        numbers.put(text, texts.size() - 1);
        return texts.size() - 1;
    }

    /** Returns the text with a number; null for {@link #NONE}. */
    String text(int number) {
        return number == NONE ? null : texts.get(number);
    }
}
