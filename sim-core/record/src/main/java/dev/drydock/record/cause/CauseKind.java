package dev.drydock.record.cause;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A row in a model's table of causes: a kind of cause, or a detail that completes one. */
public sealed interface CauseKind
        permits CommonKind, RequestKind, ReplicaKind, RegistryKind, MessageKind, GroupKind, ScalingKind {
    /**
     * The templates and the traits of a kind. {@link TermText} describes their placeholders.
     *
     * @param name empty for a detail, and to take that of the first argument that has one; likewise the title
     * @param reason short and without brackets. It follows "because", or for a part of the time, "spent"
     * @param key {@code key}, {@code key: value} or {@code key of service}; empty to take that of the last argument that has one
     * @param parameters the names of the placeholders, in the order in which they first appear
     */
    record Row(
            String table,
            String name,
            String title,
            String reason,
            String key,
            List<CauseTrait> traits,
            List<String> parameters) {
        Row(String table, String name, String title, String reason, String key, List<CauseTrait> traits) {
            this(table, name, title, reason, key, traits, placeholders(name, title, reason, key));
        }

        private static List<String> placeholders(String... templates) {
            List<String> found = new ArrayList<>();
            for (String template : templates) {
                for (int at = template.indexOf('{'); at >= 0; at = template.indexOf('{', at + 1)) {
                    String parameter = TermText.before(template.substring(at + 1, template.indexOf('}', at)), ":");
                    if (!found.contains(parameter)) {
                        found.add(parameter);
                    }
                }
            }
            return List.copyOf(found);
        }
    }

    /** Returns its templates and traits. */
    Row row();

    /** Returns the name of its constant. */
    String name();

    /**
     * Returns it with an argument for each of its {@linkplain Row#parameters parameters}.
     *
     * @param arguments terms, kinds without parameters, numbers, and names such as those of services and keys; never clauses
     */
    default Term of(Object... arguments) {
        if (arguments.length != row().parameters().size()) {
            throw new IllegalArgumentException(name() + " needs " + row().parameters() + ", not " + List.of(arguments));
        }
        return new Term(
                row().table() + "." + name(), Stream.of(arguments).map(Term::of).toList(), "", 0, 0);
    }

    /** Returns the kind of a term that is not a plain value. */
    static CauseKind named(String kind) {
        String constant = TermText.after(kind, ".");
        return switch (TermText.before(kind, ".")) {
            case "request" -> RequestKind.valueOf(constant);
            case "replica" -> ReplicaKind.valueOf(constant);
            case "registry" -> RegistryKind.valueOf(constant);
            case "message" -> MessageKind.valueOf(constant);
            case "group" -> GroupKind.valueOf(constant);
            case "scaling" -> ScalingKind.valueOf(constant);
            default -> CommonKind.valueOf(constant);
        };
    }
}
