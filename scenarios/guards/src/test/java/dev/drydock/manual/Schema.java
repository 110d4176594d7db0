package dev.drydock.manual;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A part of the JSON Schema of scenario files. */
record Schema(Map<?, ?> keywords) {
    Optional<Object> get(String keyword) {
        return Optional.ofNullable(keywords.get(keyword));
    }

    /** Returns the text of a keyword; empty if it is absent. */
    String text(String keyword) {
        return get(keyword).map(Object::toString).orElse("");
    }

    /** Returns the values of a keyword that has one or several. */
    List<?> list(String keyword) {
        Object value = keywords.get(keyword);
        return value == null ? List.of() : value instanceof List<?> list ? list : List.of(value);
    }

    Optional<Schema> child(String keyword) {
        return keywords.get(keyword) instanceof Map<?, ?> map ? Optional.of(new Schema(map)) : Optional.empty();
    }

    /** Returns the schemas under {@code properties} or {@code definitions}. */
    Map<String, Schema> named(String keyword) {
        Map<String, Schema> named = new LinkedHashMap<>();
        child(keyword)
                .ifPresent(all -> all.keywords.forEach(
                        (name, schema) -> named.put(name.toString(), new Schema((Map<?, ?>) schema))));
        return named;
    }

    Map<String, Schema> keys() {
        return named("properties");
    }

    /** Returns its alternatives, or else itself. */
    List<Schema> forms() {
        return get("anyOf").isEmpty()
                ? List.of(this)
                : list("anyOf").stream()
                        .flatMap(form -> new Schema((Map<?, ?>) form).forms().stream())
                        .toList();
    }

    /** Returns those of its forms that are maps with fixed keys. */
    List<Schema> maps() {
        return forms().stream().filter(form -> !form.keys().isEmpty()).toList();
    }

    /** Returns the schemas of the values directly in it, without following references. */
    Stream<Schema> children() {
        return forms().stream()
                .flatMap(form -> Stream.concat(
                        form.keys().values().stream(),
                        Stream.of("items", "additionalProperties").flatMap(each -> form.child(each).stream())));
    }

    /** Returns the name of the definition that it refers to. */
    Optional<String> reference() {
        return list("allOf").stream()
                .map(each -> new Schema((Map<?, ?>) each).text("$ref").replace("#/definitions/", ""))
                .findFirst();
    }

    /** Returns what it accepts, without what only describes the key that has it. */
    Schema shape() {
        Map<?, ?> shape = new LinkedHashMap<>(keywords);
        Stream.of("description", "default", "x-example").forEach(shape::remove);
        return new Schema(shape);
    }
}
