package dev.drydock.scenario.form;

import dev.drydock.scenario.text.YamlValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The value of a key that was pasted from a real system, so that an error can show it under the right key.
 *
 * @param text as it is written; empty for a map or a list
 * @param parts the entries of a map, in their order
 */
public record GivenValue(String text, Map<String, GivenValue> parts) {
    /** The unit of a real setting whose numbers have none, or one that is not known. */
    public static final long NO_UNIT = 0;

    public static final long MILLISECONDS = 1_000_000;
    public static final long SECONDS = 1_000_000_000;

    private static final String NUMBER = "\\d{1,9}(\\.\\d{1,9})?";

    private static final int DEEPEST = 5;
    private static final String WHOLE = "\\d{1,9}";
    private static final String DURATION = NUMBER + "(ms|s|m|h)";

    static GivenValue of(YamlValue value) {
        return of(value, DEEPEST);
    }

    private static GivenValue of(YamlValue value, int depth) {
        // Envoy has lists of one block, such as health_checks.
        if (depth > 0
                && value.elements().size() == 1
                && value.elements().getFirst().isMap()) {
            return of(value.elements().getFirst(), depth - 1);
        }
        Map<String, GivenValue> parts = new LinkedHashMap<>();
        if (value.isMap() && depth > 0) {
            value.entries().forEach((key, part) -> parts.put(key, of(part, depth - 1)));
        }
        // Envoy wraps some numbers in a map.
        GivenValue wrapped = parts.getOrDefault("default_value", parts.size() == 1 ? parts.get("value") : null);
        return wrapped != null ? wrapped : new GivenValue(value.text().orElse(""), parts);
    }

    /**
     * Returns this value written like an example, or the example if it is of another kind.
     *
     * @param unitNanos what a bare number means in the real system, if the example is a duration
     */
    public String like(String example, long unitNanos) {
        return as(example, unitNanos).orElse(example);
    }

    /** Returns this value written like an example; empty if it is of another kind. */
    private Optional<String> as(String example, long unitNanos) {
        if (example.matches(DURATION) && text.matches(WHOLE) && unitNanos != NO_UNIT) {
            return Optional.of(Quantity.DURATION.print(Long.parseLong(text) * unitNanos));
        }
        for (String kind : new String[] {DURATION, WHOLE, "true|false"}) {
            if (example.matches(kind) && text.matches(kind)) {
                return Optional.of(text);
            }
        }
        return Optional.empty();
    }
}
