package dev.drydock.scenario.form;

import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A value with several alternative forms: a word, a list, or maps that are distinguished by a key that only one of them
 * has.
 *
 * @param what for messages: {@code a fault}
 * @param example for messages: <code>{ at: 20s, crash: leader }</code>
 */
public record ChoiceForm<T>(String what, String example, List<Alternative<? extends T>> alternatives)
        implements Form<T> {
    public ChoiceForm {
        alternatives = List.copyOf(alternatives);
    }

    /**
     * One of the forms.
     *
     * @param key the key that identifies it; {@link #WORD} or {@link #LIST} for values that are not maps
     * @param printed accepts the values that are printed in this form; the first match counts
     */
    public record Alternative<T>(String key, Form<T> form, Predicate<Object> printed) {
        public static final String WORD = "(word)";
        public static final String LIST = "(list)";

        /** A form for values of one class. */
        public static <T> Alternative<T> of(String key, Class<?> type, Form<T> form) {
            return new Alternative<>(key, form, type::isInstance);
        }

        /** Returns the form; a {@linkplain DeferredForm deferred} one is built now. */
        @Override
        public Form<T> form() {
            return DeferredForm.built(form);
        }

        boolean isMap() {
            return !key.equals(WORD) && !key.equals(LIST);
        }
    }

    private List<String> keys() {
        return alternatives.stream()
                .filter(Alternative::isMap)
                .<String>map(Alternative::key)
                .toList();
    }

    @Override
    public Optional<T> read(YamlValue value) {
        if (value.isMap()) {
            return readMap(value);
        }
        String kind = value.isList() ? Alternative.LIST : Alternative.WORD;
        for (Alternative<? extends T> alternative : alternatives) {
            if (alternative.key().equals(kind)) {
                return alternative.form().read(value).map(read -> read);
            }
        }
        boolean single = alternatives.stream().anyMatch(each -> each.key().equals(Alternative.WORD));
        return value.mistake(
                "expected " + expected() + ", found " + value.described() + (single ? ScalarForm.several(value) : ""));
    }

    private Optional<T> readMap(YamlValue value) {
        List<String> names = List.copyOf(value.entries().keySet());
        List<Alternative<? extends T>> chosen = new ArrayList<>();
        for (Alternative<? extends T> alternative : alternatives) {
            if (names.contains(alternative.key())) {
                chosen.add(alternative);
            }
        }
        if (chosen.size() == 1) {
            return chosen.get(0).form().read(value).map(read -> read);
        }
        if (chosen.size() > 1) {
            return value.mistake(what + " must have either " + chosen.get(0).key() + " or "
                    + chosen.get(1).key() + ", not both");
        }
        return none(value, names);
    }

    private static List<String> namesOf(Form<?> form) {
        return switch (form) {
            case RecordForm<?> record -> List.copyOf(record.names());
            case Mapped<?, ?> mapped -> namesOf(mapped.form());
            default -> List.of();
        };
    }

    private Optional<T> none(YamlValue value, List<String> names) {
        List<String> known =
                alternatives.stream().flatMap(a -> namesOf(a.form()).stream()).toList();
        for (String name : names) {
            Optional<String> borrowed = ProxyNames.error(
                    value.path(),
                    name,
                    GivenValue.of(value.entries().get(name)),
                    GivenValue.of(value).parts());
            if (borrowed.isPresent() && !known.contains(name)) {
                value.unknownKey(name, borrowed.get());
                return Optional.empty();
            }
            Optional<String> near = known.contains(name) ? Optional.empty() : Nearest.to(name, keys());
            if (near.isPresent()) {
                value.unknownKey(name, "unknown key; did you mean '" + near.get() + "'?");
                return Optional.empty();
            }
        }
        Optional<String> unknown =
                names.stream().filter(name -> !known.contains(name)).findFirst();
        if (unknown.isPresent()) {
            value.unknownKey(
                    unknown.get(), "unknown key; " + what + " must have one of the keys " + Nearest.oneOf(keys()));
            return Optional.empty();
        }
        return value.mistake("expected " + expected());
    }

    @Override
    public Object print(T value) {
        for (Alternative<? extends T> alternative : alternatives) {
            if (alternative.printed().test(value)) {
                return print(alternative, value);
            }
        }
        throw new IllegalStateException("no form for " + value);
    }

    @SuppressWarnings("unchecked") // The alternative accepts this value.
    private static <A> Object print(Alternative<A> alternative, Object value) {
        return alternative.form().print((A) value);
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        List<Object> schemas = new ArrayList<>();
        alternatives.forEach(alternative -> schemas.add(alternative.form().schema(definitions)));
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("anyOf", schemas);
        return schema;
    }

    @Override
    public String expected() {
        return what + (keys().isEmpty() ? "" : " (a map with one of the keys " + Nearest.oneOf(keys()) + ")")
                + " such as " + example;
    }
}
