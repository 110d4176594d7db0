package dev.drydock.record.edn;

/**
 * An invocation or a completion by a client.
 *
 * @param function as its {@link Vocabulary} names it; null for a completion that does not name it
 * @param key the key, if it is given separately from the value; otherwise null
 * @param value as written; null for none
 * @param error as written; null for none
 * @param index position in the history, or {@link #UNKNOWN}
 */
record ClientEvent(
        int line,
        int column,
        EventType type,
        int process,
        String function,
        EdnValue key,
        EdnValue value,
        String error,
        long index,
        PlaceUnit unit,
        int number) {
    static final long UNKNOWN = Long.MIN_VALUE;

    TextPlace place() {
        return new TextPlace(line, column);
    }

    /** Returns its place in words, such as {@code line 20}. */
    String where() {
        return unit.of(number);
    }
}
