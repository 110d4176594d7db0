package dev.drydock.scenario.form;

import dev.drydock.scenario.text.KeyPath;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds what a key is called in a figure. As the first sentence of Javadoc is a summary, so the first clause of a key's
 * description is its label, if it is a short phrase that can stand alone.
 */
public final class KeyLabels {
    private static final int LONGEST = 34;

    /** What makes a clause a question, a sentence or a unit, or refers to something outside it. */
    private static final Pattern NO_LABEL =
            Pattern.compile("(?i)^(\\d|\\w+ed )|\\b(how|what|when|whether|which|is|are|does|use|per second"
                    + "|it|its|this|that|these|they|them|then|there|same|other|otherwise)\\b");

    private KeyLabels() {}

    /** Returns the description of the key at a path such as {@code faults[0].for}; empty if it has none of its own. */
    public static Optional<String> about(Form<?> form, String path) {
        return about(form, KeyPath.steps(path));
    }

    /** Like {@link #about(Form, String)}, for a path that has been split. */
    public static Optional<String> about(Form<?> form, List<String> steps) {
        List<String> all = KeyLookup.all(form, KeyPath.keys(steps), Optional.empty()).stream()
                .map(key -> key.map(Key::about).orElse(""))
                .distinct()
                .toList();
        return all.isEmpty() ? Optional.empty() : Optional.of(all.size() == 1 ? all.getFirst() : "");
    }

    /** Returns the label in a description: {@code Nodes in the group} for {@code Number of nodes in the group. ...}. */
    public static Optional<String> in(String about) {
        String clause = about.split("[.,;:(]( |$)| \\(", -1)[0];
        boolean whole = !about.startsWith(clause + ":");
        String label = clause.replaceFirst("^(The|An?|Number of(?= \\S+ )) ", "");
        return whole
                        && label.contains(" ")
                        && label.length() <= LONGEST
                        && !NO_LABEL.matcher(label).find()
                ? Optional.of(Character.toUpperCase(label.charAt(0)) + label.substring(1))
                : Optional.empty();
    }
}
