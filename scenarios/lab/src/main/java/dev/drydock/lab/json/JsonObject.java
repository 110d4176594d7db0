package dev.drydock.lab.json;

import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** A JSON object from the page; values that are missing or blank are not there. */
public record JsonObject(Map<?, ?> all) {
    private static final LoadSettings ANY_SIZE =
            LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();

    /** Reads an object. All JSON is YAML, except for characters that YAML wants to be escaped. */
    public static JsonObject of(String json) {
        StringBuilder escaped = new StringBuilder(json.length());
        json.chars().forEach(each -> {
            if ((each >= 0x7f && each < 0xa0) || each >= 0xfffe) {
                escaped.append("\\u").append(Integer.toHexString(0x10000 | each).substring(1));
            } else {
                escaped.append((char) each);
            }
        });
        return new JsonObject((Map<?, ?>) new Load(ANY_SIZE).loadFromString(escaped.toString()));
    }

    public Optional<String> text(String name) {
        return Optional.ofNullable(all.get(name))
                .map(each -> each.toString().strip())
                .filter(each -> !each.isEmpty());
    }

    public boolean isTrue(String name) {
        return Boolean.TRUE.equals(all.get(name));
    }
}
