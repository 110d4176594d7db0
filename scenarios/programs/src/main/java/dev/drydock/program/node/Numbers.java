package dev.drydock.program.node;

import dev.drydock.record.WrittenValue;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The keys and values of lin-kv as integers, which typed programs rely on. Key {@code k3} is 3, and a number is itself. A
 * short word, as in scripts, becomes a negative number, so that any node's answer can be read back without a table.
 */
final class Numbers {
    private static final Pattern KEY = Pattern.compile("k(0|[1-9]\\d{0,14})");
    private static final Pattern NUMBER = Pattern.compile("0|[1-9]\\d{0,14}");

    /** Seven of these letters stay below 2^53, up to which JavaScript counts exactly. */
    private static final Pattern WORD = Pattern.compile("[ -~]{1,7}");

    private static final int LETTERS = '~' - ' ' + 1;

    /** The letter that becomes -1. */
    private static final char FIRST = '-';

    /** No trial counts its values this far. */
    private static final int NEVER_WRITTEN = 999_999_999;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private Numbers() {}

    static JsonNode key(String key) {
        return KEY.matcher(key).matches() ? value(key.substring(1)) : word(key);
    }

    static JsonNode value(String value) {
        return NUMBER.matcher(value).matches() ? NODES.numberNode(Long.parseLong(value)) : word(value);
    }

    /** Returns what a compare-and-set expects. A load has no negative numbers, since programs may use unsigned types. */
    static JsonNode expected(String value) {
        return value.equals(WrittenValue.NEVER_WRITTEN) ? NODES.numberNode(NEVER_WRITTEN) : value(value);
    }

    private static JsonNode word(String word) {
        if (!WORD.matcher(word).matches()) {
            return NODES.stringNode(word);
        }
        long number = 0;
        for (int i = 0; i < word.length(); i++) {
            number = number * LETTERS + Math.floorMod(word.charAt(i) - FIRST, LETTERS) + 1;
        }
        return NODES.numberNode(-number);
    }

    /** Returns the value that {@link #value} has made this of; the JSON text of anything else, which no client has written. */
    static String text(JsonNode value) {
        if (value.isString() && value(value.asString()).isString()) {
            return value.asString();
        }
        if (!value.isIntegralNumber() || !value.canConvertToLong() || value.longValue() >= 0) {
            return value.toString();
        }
        StringBuilder word = new StringBuilder();
        for (long rest = -value.longValue(); rest > 0; rest = (rest - 1) / LETTERS) {
            word.append((char) (' ' + (FIRST - ' ' + (rest - 1) % LETTERS) % LETTERS));
        }
        String read = word.reverse().toString();
        return value(read).toString().equals(value.toString()) ? read : value.toString();
    }
}
