package dev.drydock.scenario.keys;

import dev.drydock.protocol.InputException;
import dev.drydock.scenario.form.Form;
import dev.drydock.scenario.form.ListForm;
import dev.drydock.scenario.form.MapForm;
import dev.drydock.scenario.form.SchemaDefinitions;
import dev.drydock.scenario.text.Document;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.YamlValue;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The block {@code sweep}: values by the path of their key, and points, which set several keys together. */
public record SweepForm() implements Form<Map<String, Object>> {
    /** The entry with the points: a list of them, or a map from names to them. */
    public static final String POINTS = "points";

    private static final String EXAMPLE = "{ nodes.group.count: 5, workload.arrivals.poisson: 200/s }";
    private static final Form<Map<String, Object>> KEYS = new MapForm<>("paths of keys", new SweptForm());
    private static final Form<Map<String, Object>> POINT = new MapForm<>("paths of keys", new AnyForm());

    /** Returns the points of a sweep in their order; none if it has no such entry. */
    public static List<YamlValue> points(YamlValue sweep) {
        return sweep.under(POINTS)
                .map(points -> points.isMap() ? List.copyOf(points.entries().values()) : points.elements())
                .orElse(List.of());
    }

    /** Returns the keys that the points of a valid scenario set, in the order of the first; none without points. */
    public static List<String> keysOfPoints(Document document) {
        return document.root().under("sweep").map(SweepForm::keysOfPoints).orElse(List.of());
    }

    private static List<String> keysOfPoints(YamlValue sweep) {
        List<YamlValue> points = points(sweep);
        return points.isEmpty()
                ? List.of()
                : List.copyOf(points.getFirst().entries().keySet());
    }

    @Override
    public Optional<Map<String, Object>> read(YamlValue value) {
        Optional<YamlValue> points = value.under(POINTS);
        if (points.isPresent() && !areValid(points.get(), points(value))) {
            return Optional.empty();
        }
        try {
            checkSweepable(keysOfPoints(value));
        } catch (InputException e) {
            return points.orElseThrow().mistake(String.valueOf(e.getMessage()));
        }
        return KEYS.read(value);
    }

    /** Refuses a sweep over the keys of files that have all variants in them. */
    static void checkSweepable(Collection<String> paths) {
        for (String path : paths) {
            for (String key : List.of(MonitorKeys.KEY, FigureKeys.KEY)) {
                if ((path + ".").startsWith(key + ".")) {
                    throw new InputException("all variants must have the same " + key
                            + ", because they share its files: remove " + path + " from the sweep");
                }
            }
        }
    }

    private static boolean areValid(YamlValue all, List<YamlValue> points) {
        if (points.isEmpty()) {
            all.mistake(
                    "must be a list with at least one point, such as [" + EXAMPLE + "], or a map from names to points");
            return false;
        }
        Map<Map<String, Object>, YamlValue> seen = new LinkedHashMap<>();
        for (YamlValue point : points) {
            if (point.entries().isEmpty()) {
                point.mistake("a point must be a map with a value for each of its keys, such as " + EXAMPLE + ", not "
                        + (point.isMap() ? "an empty one" : point.described()));
                return false;
            }
            Optional<Map<String, Object>> values = POINT.read(point);
            if (values.isEmpty() || !hasKeysOf(points.getFirst(), point)) {
                return false;
            }
            YamlValue same = seen.putIfAbsent(values.get(), point);
            if (same != null) {
                point.mistake("all points must differ, but this one repeats " + same.path() + "; remove one of them");
                return false;
            }
        }
        return true;
    }

    private static boolean hasKeysOf(YamlValue first, YamlValue point) {
        Set<String> wanted = first.entries().keySet();
        Set<String> given = point.entries().keySet();
        String rule = "all points must set the same keys, but ";
        for (String key : given) {
            if (!wanted.contains(key)) {
                point.mistakeAtKey(
                        key,
                        rule + "the first does not set this one; "
                                + Nearest.to(key, wanted)
                                        .filter(near -> !given.contains(near))
                                        .map(near -> "did you mean '" + near + "'?")
                                        .orElse("add it to every point"));
                return false;
            }
        }
        for (String key : wanted) {
            if (!given.contains(key)) {
                point.mistake(rule + "this one lacks " + key + "; add a value for it");
                return false;
            }
        }
        return true;
    }

    @Override
    public Object print(Map<String, Object> value) {
        return KEYS.print(value);
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        Map<String, Object> points = new LinkedHashMap<>();
        points.put(
                "description",
                "Points that set several keys together, such as [" + EXAMPLE
                        + "]: a list, or a map from names to points. All set the same keys.");
        points.put(
                "anyOf",
                List.of(
                        new ListForm<>(POINT, false).schema(definitions),
                        new MapForm<>("names", POINT).schema(definitions)));
        Map<String, Object> schema = new LinkedHashMap<>(KEYS.schema(definitions));
        schema.put("properties", Map.of(POINTS, points));
        Map<String, Object> values = new LinkedHashMap<>(new SweptForm().schema(definitions));
        values.put("description", "The values to try for the key with this path.");
        schema.put("additionalProperties", values);
        return schema;
    }

    @Override
    public String expected() {
        return KEYS.expected();
    }
}
