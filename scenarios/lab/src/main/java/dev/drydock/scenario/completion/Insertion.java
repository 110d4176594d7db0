package dev.drydock.scenario.completion;

import java.util.List;
import java.util.Map;

/**
 * How a key or value is written at the cursor.
 *
 * @param before text before it, such as an opening bracket or a dash
 * @param after text after it, such as a closing bracket
 * @param column of the text before it, from 0
 * @param inline whether maps and lists are written between brackets
 */
record Insertion(String before, String after, int column, boolean inline) {

    Insertion inList() {
        return inline
                ? new Insertion(before + "[", "]" + after, column, true)
                : new Insertion(before + "- ", after, column, false);
    }

    Insertion inMap() {
        return inline ? new Insertion(before + "{ ", " }" + after, column, true) : this;
    }

    String of(String word) {
        return before + word + after;
    }

    /** Returns a key with what must follow it; without brackets, a map continues on the next line. */
    String ofKey(String name, Object value, KeySchema schema) {
        List<Map<String, Object>> forms = schema.alternatives(value);
        boolean map = all(forms, "object");
        boolean maps = all(forms, "array") && all(schema.elements(forms), "object");
        if (!inline && (map || maps)) {
            return before + name + ":\n" + " ".repeat(column + before.length() + 2) + (maps ? "- " : "");
        }
        String open = map ? "{ " : maps ? "[ { " : all(forms, "array") ? "[" : "";
        String close = map ? " }" : maps ? " } ]" : all(forms, "array") ? "]" : "";
        String end = close + after;
        return before + name + ": " + open + (end.isEmpty() ? "" : Proposal.CURSOR + end);
    }

    private static boolean all(List<Map<String, Object>> forms, String type) {
        for (Map<String, Object> form : forms) {
            if (!KeySchema.isOf(form, type)) {
                return false;
            }
        }
        return !forms.isEmpty();
    }
}
