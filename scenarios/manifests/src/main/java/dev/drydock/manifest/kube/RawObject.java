package dev.drydock.manifest.kube;

import dev.drydock.scenario.text.ScenarioText;
import dev.drydock.scenario.text.YamlValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * An object of any kind, valid or not, with the values that kubectl would send.
 *
 * @param line on which it begins, from 1
 * @param content maps, lists, texts, numbers, booleans and nulls
 */
public record RawObject(String file, int line, Map<String, Object> content) {
    /** Returns the objects of files in their order, with the items of lists. What is not an object is skipped. */
    public static List<RawObject> in(List<ScenarioText> files) {
        List<RawObject> objects = new ArrayList<>();
        Documents documents = new Documents(new Findings(false), manifest -> {});
        documents.divertTo(objects::add);
        files.forEach(documents::read);
        return objects;
    }

    static RawObject of(String file, YamlValue value, String kind, String apiVersion) {
        Map<String, Object> content = map(value);
        content.put("kind", kind);
        content.put("apiVersion", apiVersion);
        return new RawObject(file, value.place().line(), content);
    }

    private static Map<String, Object> map(YamlValue value) {
        Map<String, Object> map = new LinkedHashMap<>();
        value.entries().forEach((key, entry) -> map.put(key, plain(entry)));
        return map;
    }

    private static Object plain(YamlValue value) {
        if (value.isMap()) {
            return map(value);
        }
        if (value.isList()) {
            return value.elements().stream().map(RawObject::plain).toList();
        }
        String text = YamlScalars.canonical(value).orElse("");
        return switch (YamlScalars.of(value)) {
            case NOTHING -> null;
            case TRUTH -> Boolean.valueOf(text);
            case NUMBER -> number(text);
            case TEXT -> text;
        };
    }

    private static Object number(String text) {
        try {
            return text.matches("-?\\d{1,18}") ? (Object) Long.valueOf(text) : new BigDecimal(text);
        } catch (NumberFormatException notInJson) {
            return text;
        }
    }
}
