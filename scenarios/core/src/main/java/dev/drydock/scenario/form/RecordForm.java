package dev.drydock.scenario.form;

import dev.drydock.protocol.KeyRole;
import dev.drydock.scenario.text.Nearest;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * A map with a fixed set of keys that is read into one value.
 *
 * @param expected for messages: {@code a map with the keys read, write and cas}
 * @param keys in the order in which they are printed
 * @param build may throw an IllegalArgumentException, whose message is shown to the user
 * @param misnomers returns the error about a key that it lacks but recognises, such as the name of a setting in another system
 * @param presets returns for a map the defaults that it chooses instead of the usual ones, as {@link #defaulting} takes them
 */
public record RecordForm<R>(
        String expected,
        List<Key<R, ?>> keys,
        Function<MapOf, R> build,
        BiFunction<String, GivenValue, Optional<String>> misnomers,
        Function<YamlValue, Map<String, ?>> presets)
        implements Form<R> {
    public RecordForm {
        keys = List.copyOf(keys);
    }

    /** Creates a form whose defaults are always the same. */
    public RecordForm(
            String expected,
            List<Key<R, ?>> keys,
            Function<MapOf, R> build,
            BiFunction<String, GivenValue, Optional<String>> misnomers) {
        this(expected, keys, build, misnomers, map -> Map.of());
    }

    /** Creates a form that recognises no other keys. */
    public RecordForm(String expected, List<Key<R, ?>> keys, Function<MapOf, R> build) {
        this(expected, keys, build, (name, given) -> Optional.empty());
    }

    /** Returns the same form with errors of its own about some unknown keys. */
    public RecordForm<R> recognising(Function<String, Optional<String>> errors) {
        return translating((name, given) -> errors.apply(name));
    }

    /** Like {@link #recognising}, for errors that use the value of the key. */
    public RecordForm<R> translating(BiFunction<String, GivenValue, Optional<String>> errors) {
        return new RecordForm<>(expected, keys, build, errors, presets);
    }

    /** Returns the same form, in which a map can choose other defaults. */
    public RecordForm<R> presetting(Function<YamlValue, Map<String, ?>> chosen) {
        return new RecordForm<>(expected, keys, build, misnomers, chosen);
    }

    /**
     * Returns the same form with other defaults.
     *
     * @param defaults by key; for a key whose value is a map, the defaults of its keys
     */
    RecordForm<R> defaulting(Map<?, ?> defaults) {
        return new RecordForm<>(
                expected,
                keys.stream()
                        .<Key<R, ?>>map(key ->
                                defaults.containsKey(key.name()) ? key.defaulting(defaults.get(key.name())) : key)
                        .toList(),
                build,
                misnomers);
    }

    /** Returns the value of a map in which nothing is written. */
    R byDefault() {
        return build.apply(new MapOf(Map.of(), Set.of()).withDefaults(keys));
    }

    /** Returns the same form without some keys, which then have their defaults. */
    public RecordForm<R> without(String... names) {
        List<String> left = List.of(names);
        return new RecordForm<>(
                expected,
                keys.stream().filter(key -> !left.contains(key.name())).toList(),
                map -> build.apply(map.withDefaults(
                        keys.stream().filter(key -> left.contains(key.name())).toList())),
                misnomers);
    }

    /** Starts the definition of a form. */
    public static <R> Builder<R> of(String expected) {
        return new Builder<>(expected);
    }

    /** Names of all keys. */
    public List<String> names() {
        return keys.stream().<String>map(Key::name).toList();
    }

    /** Returns the same form with another form of the values of one key. */
    public <T> RecordForm<R> with(String name, Form<T> form) {
        return new RecordForm<>(
                expected,
                keys.stream()
                        .<Key<R, ?>>map(key -> key.name().equals(name) ? key.with(form) : key)
                        .toList(),
                build,
                misnomers);
    }

    @Override
    public Optional<R> read(YamlValue value) {
        if (!value.isMap() && !(value.isNothing() && acceptsNothing())) {
            return value.mistake("expected " + expected + ", found " + value.described()
                    + ProxyNames.keepalive(value.path(), GivenValue.of(value))
                            .map(advice -> "; " + advice)
                            .orElse(""));
        }
        Map<String, YamlValue> entries = value.entries();
        boolean wrong = false;
        for (String name : entries.keySet()) {
            if (!names().contains(name)) {
                wrong = true;
                GivenValue given = GivenValue.of(entries.get(name));
                value.unknownKey(
                        name,
                        misnomers
                                .apply(name, given)
                                .orElseGet(() -> unknown(
                                        value.path(),
                                        name,
                                        given,
                                        GivenValue.of(value).parts())));
            }
        }
        Map<String, Object> values = new LinkedHashMap<>();
        Map<String, ?> preset = presets.apply(value);
        for (Key<R, ?> key : preset.isEmpty() ? keys : defaulting(preset).keys()) {
            wrong |= !read(value, Optional.ofNullable(entries.get(key.name())), key, values);
        }
        if (wrong) {
            return Optional.empty();
        }
        try {
            return Optional.of(build.apply(new MapOf(values, entries.keySet())));
        } catch (IllegalArgumentException e) {
            return (preset.isEmpty() ? this : defaulting(preset)).refuse(value, values, String.valueOf(e.getMessage()));
        }
    }

    /** Notes an error of a map; at the written amount, if that only clashes with the default of another key. */
    private Optional<R> refuse(YamlValue map, Map<String, Object> values, String message) {
        Map<String, YamlValue> written = map.entries();
        for (Key<R, ?> own : keys) {
            for (Key<R, ?> absent : keys) {
                if (written.containsKey(own.name())
                        && !written.containsKey(absent.name())
                        && values.get(own.name()) instanceof Long amount
                        && values.get(absent.name()) instanceof Long usual
                        && builds(map, values, own, own.whenAbsent().orElse(null) instanceof Long was ? was : amount)
                        && builds(map, values, absent, amount > usual ? amount + 1 : amount - 1)) {
                    String advice = usual(absent) + ", so set it too or change " + own.name();
                    return map.mistakeIn(written.get(own.name()), message + "; " + advice);
                }
            }
        }
        return map.mistakeInWhole(message);
    }

    private static <T> String usual(Key<?, T> key) {
        return key.name() + " is " + key.form().print(key.whenAbsent().orElseThrow()) + " by default";
    }

    private boolean builds(YamlValue map, Map<String, Object> values, Key<R, ?> key, Object value) {
        Map<String, Object> changed = new LinkedHashMap<>(values);
        changed.put(key.name(), value);
        try {
            return build.apply(new MapOf(changed, map.entries().keySet())) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private String unknown(String path, String name, GivenValue given, Map<String, GivenValue> siblings) {
        Optional<String> borrowed = ProxyNames.error(path, name, given, siblings)
                .or(() -> AutoscalerNames.error(path, name, given))
                .filter(any -> parentOf(name).isEmpty())
                .or(() -> ProxyNames.keepalive(path + "." + name, given).map(advice -> "unknown key; " + advice));
        if (borrowed.isPresent()) {
            return borrowed.get();
        }
        return "unknown key"
                + Nearest.to(name, names())
                        .map(near -> "; did you mean '" + near + "'?"
                                + parentOf(name)
                                        .map(parent -> " If not, it belongs under '" + parent + "'")
                                        .orElse(""))
                        .or(() -> parentOf(name).map(parent -> "; it belongs under '" + parent + "'"))
                        .orElse("; valid keys are " + String.join(", ", names()));
    }

    /** Returns the key whose map has a key of this name, if there is exactly one. */
    private Optional<String> parentOf(String name) {
        List<String> parents = keys.stream()
                .filter(key -> longForm(key.form()) instanceof RecordForm<?> inner
                        && inner.names().contains(name))
                .<String>map(Key::name)
                .toList();
        return parents.size() == 1 ? Optional.of(parents.getFirst()) : Optional.empty();
    }

    /** Returns the map for which a name or a number is short; otherwise the form itself. */
    private static Form<?> longForm(Form<?> form) {
        if (form instanceof ChoiceForm<?> choice) {
            var maps = choice.alternatives().stream()
                    .filter(ChoiceForm.Alternative::isMap)
                    .toList();
            return maps.size() == 1 ? maps.getFirst().form() : form;
        }
        return form instanceof NamedForm<?> named ? named.form() : form;
    }

    /** Returns true if an unknown key, which has its own error, is nearest to this one. */
    private boolean isMisspelt(String name, YamlValue map) {
        return map.places().keySet().stream()
                .anyMatch(written -> Nearest.to(written, names()).equals(Optional.of(name)));
    }

    private <T> boolean read(YamlValue map, Optional<YamlValue> entry, Key<?, T> key, Map<String, Object> values) {
        if (entry.isPresent()) {
            if (entry.get().isNothing() && !key.form().acceptsNothing()) {
                map.mistakeAtKey(
                        key.name(),
                        "has no value; expected " + key.form().expected()
                                + entry.get().commentAdvice());
                return false;
            }
            Optional<T> read = key.form().read(entry.get());
            read.ifPresent(value -> values.put(key.name(), value));
            return read.isPresent();
        }
        if (key.presence() == Key.Presence.REQUIRED) {
            if (!isMisspelt(key.name(), map)) {
                map.mistake("required key '" + key.name() + "' is missing: " + key.about());
            }
            return false;
        }
        key.whenAbsent().ifPresent(value -> values.put(key.name(), value));
        return true;
    }

    @Override
    public boolean acceptsNothing() {
        return keys.stream().noneMatch(key -> key.presence() == Key.Presence.REQUIRED);
    }

    @Override
    public Object print(R value) {
        Map<String, Object> printed = new LinkedHashMap<>();
        for (Key<R, ?> key : keys) {
            print(value, key).ifPresent(part -> printed.put(key.name(), part));
        }
        return printed;
    }

    private static <R, T> Optional<Object> print(R value, Key<R, T> key) {
        return key.part().apply(value).map(part -> key.form().print(part));
    }

    @Override
    public Map<String, Object> schema(SchemaDefinitions definitions) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        for (Key<R, ?> key : keys) {
            properties.put(key.name(), schema(key, definitions));
            if (key.presence() == Key.Presence.REQUIRED) {
                required.add(key.name());
            }
        }
        Map<String, Object> schema = new LinkedHashMap<>();
        schema.put("type", acceptsNothing() ? List.of("object", "null") : "object");
        schema.put("properties", properties);
        schema.put("additionalProperties", false);
        if (!required.isEmpty()) {
            schema.put("required", required);
        }
        return schema;
    }

    private static <T> Map<String, Object> schema(Key<?, T> key, SchemaDefinitions definitions) {
        Map<String, Object> schema = new LinkedHashMap<>(key.form().schema(definitions));
        schema.put("description", key.about());
        if (key.presence() == Key.Presence.DEFAULTED) {
            key.whenAbsent().ifPresent(value -> schema.put("default", key.form().print(value)));
        }
        if (!key.example().isEmpty()) {
            schema.put("x-example", key.example());
        }
        return schema;
    }

    /** Collects the keys of a form. */
    public static final class Builder<R> {
        private final String expected;
        private final List<Key<R, ?>> keys = new ArrayList<>();

        Builder(String expected) {
            this.expected = expected;
        }

        /** Adds a required key. */
        public <T> Builder<R> required(String name, Form<T> form, String about, String example, Function<R, T> part) {
            keys.add(new Key<>(
                    name,
                    form,
                    Key.Presence.REQUIRED,
                    Optional.empty(),
                    about,
                    example,
                    r -> Optional.of(part.apply(r))));
            return this;
        }

        /** Adds a key with a default. */
        public <T> Builder<R> key(String name, Form<T> form, T whenAbsent, String about, Function<R, T> part) {
            keys.add(new Key<>(
                    name,
                    form,
                    Key.Presence.DEFAULTED,
                    Optional.of(whenAbsent),
                    about,
                    "",
                    r -> Optional.of(part.apply(r))));
            return this;
        }

        /** Adds an optional key; leaving it out switches the feature off. */
        public <T> Builder<R> optional(
                String name, Form<T> form, String about, String example, Function<R, Optional<T>> part) {
            keys.add(new Key<>(name, form, Key.Presence.OPTIONAL, Optional.empty(), about, example, part));
            return this;
        }

        /** Gives a role to the key that was added last. */
        public void role(KeyRole role) {
            keys.add(keys.removeLast().withRole(role));
        }

        /** Adds all keys of another form, which describe a part of the value. */
        public <P> Builder<R> including(RecordForm<P> other, Function<R, P> part) {
            return sometimes(other, whole -> Optional.of(part.apply(whole)));
        }

        /** Adds the keys of another form for a part that not every value has; without it they are not printed. */
        public <P> Builder<R> sometimes(RecordForm<P> other, Function<R, Optional<P>> part) {
            other.keys().forEach(key -> keys.add(key.within(part)));
            return this;
        }

        public RecordForm<R> build(Function<MapOf, R> build) {
            return new RecordForm<>(expected, keys, build);
        }
    }
}
