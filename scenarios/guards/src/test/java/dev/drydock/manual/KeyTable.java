package dev.drydock.manual;

import static dev.drydock.manual.Markdown.code;

import dev.drydock.scenario.text.YamlPrinter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The keys of a map as a table: a row for each, followed by the rows of the keys below it. */
final class KeyTable {
    static final List<String> COLUMNS = List.of("key", "type", "default", "meaning");

    private static final Pattern DEFAULT = Pattern.compile("(.*) Default: (.*)\\.");

    private final BiFunction<String, Schema, Optional<String>> elsewhere;
    private final ValueTypes types;

    /**
     * @param elsewhere given the path and the schema of a value, returns a link if another table describes it
     */
    KeyTable(ValueTypes types, BiFunction<String, Schema, Optional<String>> elsewhere) {
        this.types = types;
        this.elsewhere = elsewhere;
    }

    void write(Markdown page, Schema map) {
        page.table(COLUMNS, rows("", map));
    }

    /** A key, which several forms of a value may have in common. */
    private record Key(String name, Schema schema, boolean required) {}

    List<List<String>> rows(String prefix, Schema value) {
        List<Schema> maps = value.maps();
        List<String> selectors = maps.size() < 2
                ? List.of()
                : maps.stream().map(map -> selector(map, maps)).toList();
        Map<Key, List<String>> owners = new LinkedHashMap<>();
        for (int i = 0; i < maps.size(); i++) {
            Schema map = maps.get(i);
            String selector = selectors.isEmpty() ? "" : selectors.get(i);
            List<String> names = new ArrayList<>(map.keys().keySet());
            if (names.remove(selector)) {
                names.addFirst(selector);
            }
            for (String name : names) {
                Key key =
                        new Key(name, map.keys().get(name), map.list("required").contains(name));
                owners.computeIfAbsent(key, any -> new ArrayList<>()).add(selector);
            }
        }
        List<List<String>> rows = new ArrayList<>();
        List<List<String>> common = new ArrayList<>();
        owners.forEach((key, with) -> (with.size() > 1 ? common : rows)
                .addAll(rows(prefix + key.name(), key, with.contains(key.name()), only(key, with, selectors))));
        rows.addAll(common);
        for (Schema map : maps) {
            map.child("additionalProperties")
                    .ifPresent(others -> rows.addAll(rows(prefix + "NAME", new Key("NAME", others, false), false, "")));
        }
        return rows;
    }

    /** Returns the key that tells a form from the others. */
    private static String selector(Schema map, List<Schema> maps) {
        List<String> own = map.keys().keySet().stream()
                .filter(name -> maps.stream()
                        .noneMatch(other ->
                                !other.equals(map) && other.list("required").contains(name)))
                .toList();
        return own.stream()
                .filter(map.list("required")::contains)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no required key selects the form " + own));
    }

    /** Says which forms have a key, unless all do. */
    private static String only(Key key, List<String> with, List<String> selectors) {
        if (selectors.isEmpty() || with.contains(key.name()) || with.size() == selectors.size()) {
            return "";
        }
        List<String> without =
                selectors.stream().filter(each -> !with.contains(each)).toList();
        boolean few = with.size() <= without.size();
        return (few ? "With " : "Not with ")
                + Markdown.oneOf(
                        (few ? with : without).stream().map(Markdown::code).toList()) + ": ";
    }

    private List<List<String>> rows(String path, Key key, boolean selects, String only) {
        Schema schema = key.schema();
        List<List<String>> below = new ArrayList<>();
        String type = type(path, schema, below);
        Matcher stated = DEFAULT.matcher(schema.text("description"));
        String meaning = Markdown.sentence(stated.matches() ? stated.group(1) : schema.text("description"));
        String absent = stated.matches() ? Markdown.text(stated.group(2)) : byDefault(schema);
        boolean showExample = below.isEmpty()
                && schema.get("enum").isEmpty()
                && schema.maps().isEmpty()
                && !schema.text("x-example").isEmpty();
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of(
                selects ? "**" + code(path) + "**" : code(path),
                type,
                selects ? "" : key.required() ? "required" : absent,
                (meaning.startsWith("With ") ? "" : only)
                        + meaning
                        + (showExample ? " Example: " + code(schema.text("x-example")) + "." : "")));
        rows.addAll(below);
        return rows;
    }

    /** Returns the type of a value, and adds the rows of the keys in it. */
    private String type(String path, Schema value, List<List<String>> below) {
        Optional<String> link = elsewhere.apply(path, value);
        if (link.isEmpty()) {
            below.addAll(rows(path + ".", value));
        }
        List<String> forms = new ArrayList<>();
        for (Schema form : value.forms()) {
            if (!form.keys().isEmpty()) {
                forms.add(link.orElse("map"));
            } else if (form.child("items").isPresent()) {
                String item = type(path + "[]", form.child("items").orElseThrow(), below);
                forms.add(forms.contains(item) ? "a list of them" : "list of " + item);
            } else if (form.child("additionalProperties").isPresent()) {
                Schema each = form.child("additionalProperties").orElseThrow();
                String type = type(path + ".NAME", each, below);
                forms.add(type.contains(", or ") ? "for each name: " + type : type + " by name");
            } else {
                forms.add(elsewhere.apply(path, form).orElseGet(() -> types.of(form)));
            }
        }
        return forms.stream().distinct().collect(Collectors.joining(", or "));
    }

    private static String byDefault(Schema schema) {
        return schema.get("default")
                .map(value -> {
                    if (!schema.keys().isEmpty() && repeatsKeys(schema, value)) {
                        return "those of its keys";
                    }
                    return isNothing(value) ? "none" : code(YamlPrinter.flow(value));
                })
                .orElse("");
    }

    private static boolean isNothing(Object value) {
        return value.equals("")
                || value.equals(List.of())
                || (value instanceof Map<?, ?> map && map.values().stream().allMatch(KeyTable::isNothing));
    }

    /** Returns true if the default of a map says no more than the rows of its keys. */
    private static boolean repeatsKeys(Schema schema, Object value) {
        return value instanceof Map<?, ?> map
                && map.entrySet().stream().allMatch(entry -> {
                    Schema key = schema.keys().get(entry.getKey().toString());
                    return key.get("default").equals(Optional.of(entry.getValue()))
                            || key.text("description").contains("Default: " + entry.getValue());
                });
    }
}
