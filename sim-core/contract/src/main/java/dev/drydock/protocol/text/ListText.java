package dev.drydock.protocol.text;

import java.util.Collection;
import java.util.List;

/** Formats lists for sentences, and shortens long ones. An empty list gives an empty text. */
public final class ListText {
    private ListText() {}

    /** Joins all items, the last with a conjunction: {@code a, b and c}. */
    public static String of(Collection<?> items, String conjunction) {
        List<String> all = items.stream().map(String::valueOf).toList();
        return all.size() < 2
                ? String.join("", all)
                : String.join(", ", all.subList(0, all.size() - 1)) + " " + conjunction + " " + all.getLast();
    }

    /** Names about this many items: {@code a, b and 3 more}. A single further item is named, not counted. */
    public static String some(Collection<?> items, int named) {
        return items.size() <= named + 1 ? of(items, "and") : first(items, named, ", ");
    }

    /** Names at most this many items, and counts the rest: {@code a, b and 1 more}, or {@code a; b; and 1 more}. */
    public static String first(Collection<?> items, int named, String separator) {
        String shown = String.join(
                separator, items.stream().limit(named).map(String::valueOf).toList());
        return items.size() <= named
                ? shown
                : shown + (separator.startsWith(";") ? ";" : "") + " and " + (items.size() - named) + " more";
    }
}
