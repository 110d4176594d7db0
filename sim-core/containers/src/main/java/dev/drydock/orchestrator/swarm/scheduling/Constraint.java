package dev.drydock.orchestrator.swarm.scheduling;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A placement constraint, such as {@code node.labels.zone == a} (swarmkit, {@code manager/constraint}). Values are
 * compared case-insensitively and as a whole, without wildcards.
 *
 * @param key as written
 * @param equal true for {@code ==}, false for {@code !=}
 */
public record Constraint(String key, boolean equal, String value) {
    static final String NODE_LABEL = "node.labels.";
    static final String ENGINE_LABEL = "engine.labels.";

    private static final Pattern KEY = Pattern.compile("[a-z_][a-z0-9\\-_.]+", Pattern.CASE_INSENSITIVE);
    private static final Pattern VALUE =
            Pattern.compile("[a-z0-9:\\-_\\s.*()?+\\[\\]\\\\^$|/]+", Pattern.CASE_INSENSITIVE);

    /**
     * Parses {@code key == value} or {@code key != value}.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static Constraint parse(String text) {
        refusal(text).ifPresent(why -> {
            throw new IllegalArgumentException(why);
        });
        return translated(text);
    }

    /** Says why Swarm refuses the key or value of a constraint; empty if both are valid. */
    public static Optional<String> refusal(String text) {
        Constraint read = translated(text);
        if (!KEY.matcher(read.key).matches()) {
            return Optional.of("key '" + read.key + "' of constraint '" + text
                    + "' is invalid: Swarm needs a name of letters, digits, '-', '_' and '.'");
        }
        return VALUE.matcher(read.value).matches()
                ? Optional.empty()
                : Optional.of("value '" + read.value + "' of constraint '" + text
                        + "' is invalid: Swarm needs letters, digits or : - _ . * ( ) ? + [ ] \\ ^ $ | /");
    }

    /**
     * Parses a constraint with any key and value, such as one translated from a Kubernetes selector.
     *
     * @throws IllegalArgumentException unless it has a key and exactly one operator
     */
    public static Constraint translated(String text) {
        int at = Math.max(text.indexOf("=="), text.indexOf("!="));
        if (at <= 0 || text.indexOf('=') < at || text.lastIndexOf('=') > at + 1) {
            throw new IllegalArgumentException(
                    "a constraint must look like 'node.labels.zone == a' or 'node.role != manager', not '" + text
                            + "'");
        }
        String value = text.substring(at + 2).strip();
        return new Constraint(text.substring(0, at).strip(), text.charAt(at) == '=', value);
    }

    /** True if the constraint holds when the key has these values. */
    public boolean matches(String... whats) {
        for (String what : whats) {
            if (value.equalsIgnoreCase(what)) {
                return equal;
            }
        }
        return !equal;
    }

    /** True if the constraint holds on a node; false if Swarm does not know the key. */
    public boolean holds(NodeInfo node) {
        String lower = key.toLowerCase(Locale.ROOT);
        return switch (lower) {
            case "node.id" -> matches(node.id());
            case "node.hostname" -> matches(node.hostname());
            case "node.ip" -> matches("");
            case "node.role" -> matches(node.isManager() ? "manager" : "worker");
            case "node.platform.os" -> matches(node.os());
            case "node.platform.arch" -> matches(node.arch());
            default -> {
                String label = labelOf(key);
                yield label != null && (value.isEmpty() ? node.hasLabel(label) == equal : matches(node.label(label)));
            }
        };
    }

    /** True if it is about the id, address or platform of a node, which the model only assumes. */
    public boolean isOnAssumedValue() {
        return key.toLowerCase(Locale.ROOT).matches("node\\.(id|ip|platform\\..*)");
    }

    /** Returns the label named by a key such as {@code node.labels.zone}, or null. */
    public static String labelOf(String key) {
        for (String prefix : List.of(NODE_LABEL, ENGINE_LABEL)) {
            if (key.length() > prefix.length() && key.regionMatches(true, 0, prefix, 0, prefix.length())) {
                return key.substring(prefix.length());
            }
        }
        return null;
    }

    @Override
    public String toString() {
        return key + (equal ? " == " : " != ") + value;
    }
}
