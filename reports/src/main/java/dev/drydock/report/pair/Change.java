package dev.drydock.report.pair;

import dev.drydock.protocol.text.ShortText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A difference in what went into two runs, with its value, version or hash in each. */
public record Change(Kind kind, String name, String a, String b) {
    public static final String NONE = "none";
    public static final String UNKNOWN = "unknown hash";

    /** Longer values are shortened. */
    public static final int LONGEST = 60;

    /** What has changed. */
    public enum Kind {
        /** A key of the scenario, or the version, build or world. */
        VALUE,
        FILE,
        PLUGIN,
        ORDER_OF_PLUGINS
    }

    /** Returns the names whose values differ. A hash that is not known differs from all. */
    public static List<Change> between(Kind kind, Map<String, String> a, Map<String, String> b) {
        return Stream.concat(a.keySet().stream(), b.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(a.get(name), b.get(name)) || UNKNOWN.equals(a.get(name)))
                .map(name -> new Change(
                        kind,
                        name,
                        ShortText.of(a.getOrDefault(name, NONE), LONGEST),
                        ShortText.of(b.getOrDefault(name, NONE), LONGEST)))
                .toList();
    }

    /** Returns the changes with one for each key whose value has become a mapping, or the other way round. */
    static List<Change> joined(List<Change> changes) {
        List<Change> joined = new ArrayList<>(changes);
        for (Change whole : changes) {
            boolean isNew = whole.a.equals(NONE);
            List<Change> parts = changes.stream()
                    .filter(part -> part.name.startsWith(whole.name + ".") && (isNew ? part.b : part.a).equals(NONE))
                    .toList();
            if ((isNew || whole.b.equals(NONE)) && !whole.isOfFile() && !parts.isEmpty()) {
                String mapping = ShortText.of(
                        parts.stream()
                                .map(part ->
                                        part.name.substring(whole.name.length() + 1) + ": " + (isNew ? part.a : part.b))
                                .collect(Collectors.joining(", ", "{ ", " }")),
                        LONGEST);
                Change one = new Change(whole.kind, whole.name, isNew ? mapping : whole.a, isNew ? whole.b : mapping);
                joined.removeAll(parts);
                joined.replaceAll(each -> each.equals(whole) ? one : each);
            }
        }
        return joined;
    }

    /** Returns words such as {@code plug-in mine}. */
    public String what() {
        return switch (kind) {
            case VALUE -> name;
            case FILE -> "file " + name;
            case PLUGIN -> "plug-in " + name;
            case ORDER_OF_PLUGINS -> "order of plug-ins";
        };
    }

    /** Returns true if its values are hashes. */
    boolean isOfFile() {
        return kind == Kind.FILE || kind == Kind.PLUGIN;
    }
}
