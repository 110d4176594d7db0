package dev.drydock.manifest.mesh;

import dev.drydock.balance.proxy.Unit;
import dev.drydock.protocol.InputException;
import dev.drydock.scenario.text.TextPosition;
import dev.drydock.scenario.text.YamlValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A field of a protobuf message in YAML or JSON, in snake_case or camelCase. It may be absent, and knows if it was read. */
public final class Field {
    private final String file;
    private final String name;
    private final TextPosition place;
    private final Optional<YamlValue> value;
    private Map<String, Field> children;
    private boolean isRead;
    private boolean isSettled;

    public Field(String file, String name, TextPosition place, Optional<YamlValue> value) {
        this.file = file;
        this.name = name;
        this.place = place;
        this.value = value.filter(each -> !each.isNothing());
    }

    public String file() {
        return file;
    }

    /** Returns its key, unless that looks like free text. */
    public String name() {
        return name.matches("[A-Za-z]\\w{0,60}") ? name : "a field";
    }

    /** Returns the position of its key; if it is absent, that of its parent. */
    public TextPosition place() {
        return place;
    }

    public boolean isPresent() {
        return value.isPresent();
    }

    /** Returns a copy that can be searched without marking anything here as read. */
    public Field unseen() {
        return new Field(file, name, place, value);
    }

    /** Returns an absent field at the same place. */
    public Field absent() {
        return new Field(file, name, place, Optional.empty());
    }

    public Field or(Field other) {
        return isPresent() ? this : other;
    }

    /** Returns the field at a path with dots, and marks it as read. */
    public Field at(String path) {
        if (isPresent() && !value.get().isMap()) {
            throw error("must be a map of keys");
        }
        String[] steps = path.split("\\.", 2);
        Field child = children().getOrDefault(plain(steps[0]), new Field(file, steps[0], place, Optional.empty()));
        child.isRead = true;
        return steps.length == 1 ? child : child.at(steps[1]);
    }

    /** Returns the elements of a list. As in Envoy, a single value is a list of one. */
    public List<Field> each() {
        return !isPresent() ? List.of() : value.get().isList() ? parts() : List.of(this);
    }

    /** Returns the first element, which may be absent; the others stay unread. */
    public Field first() {
        if (value.filter(YamlValue::isList).isEmpty()) {
            return this;
        }
        Field first = children().getOrDefault("0", absent());
        first.isRead = true;
        return first;
    }

    /** Returns the entries of a map or a list, and marks them as read. */
    public List<Field> parts() {
        children().values().forEach(child -> child.isRead = true);
        return List.copyOf(children().values());
    }

    /** Returns a scalar, also from inside a wrapper or a duration; empty if there is none. */
    public String text() {
        if (value.filter(YamlValue::isMap).isEmpty()) {
            return value.flatMap(YamlValue::text).orElse("");
        }
        if (at("seconds").or(at("nanos")).isPresent()) {
            return at("seconds").count(0) + "s" + at("nanos").count(0) + "ns";
        }
        return children().isEmpty() ? "0" : at("value").or(at("default_value")).text();
    }

    /** Returns the name of an enum's value, which Envoy accepts in any case. */
    public String word() {
        return text().toUpperCase(Locale.ROOT);
    }

    public int count(int otherwise) {
        return isPresent() ? Integer.parseInt(as(Unit.COUNT)) : otherwise;
    }

    /** Returns the value as a scenario writes it, or throws an {@link InputException}. */
    public String as(Unit unit) {
        String text = text().toLowerCase(Locale.ROOT).replaceFirst("^\\.", "0.");
        return (unit == Unit.LIMIT ? Unit.COUNT : unit)
                .read(text)
                .filter(ours -> unit != Unit.DURATION || text.matches("0|.*[smh]"))
                .filter(ours -> unit != Unit.PERCENT || Double.parseDouble(ours.replace("%", "")) <= 100)
                .orElseThrow(() -> error(
                        switch (unit) {
                            case DURATION -> "must be a time with its unit, such as 0.25s";
                            case FLAG -> "must be true or false";
                            case PERCENT -> "must be a number from 0 to 100";
                            default -> "must be a number such as 3";
                        }));
    }

    /** Returns an error that names the field and its line, but not its value. */
    public InputException error(String demand) {
        return new InputException(file + ":" + place.line() + ": " + name() + " " + demand);
    }

    /** Keeps all that is in this field from being reported as unread by its parents. */
    public Field settle() {
        isSettled = true;
        return this;
    }

    /** Returns the outermost fields in it that were not read, and settles it. Names are matched in lower case without _. */
    public List<Field> unread(Pattern harmless) {
        List<Field> unread = new ArrayList<>();
        collect(harmless, unread);
        settle();
        return unread;
    }

    private void collect(Pattern harmless, List<Field> unread) {
        children().forEach((key, child) -> {
            if (child.isRead && !child.isSettled) {
                child.collect(harmless, unread);
            } else if (!child.isRead
                    && child.isPresent()
                    && !harmless.matcher(key).matches()) {
                unread.add(child);
            }
        });
    }

    private Map<String, Field> children() {
        if (children == null) {
            children = new LinkedHashMap<>();
            value.ifPresent(own -> {
                Map<String, TextPosition> places = own.places();
                own.entries(true).forEach((key, entry) -> add(plain(key), key, places.get(key), entry));
                own.elements().forEach(entry -> add(String.valueOf(children.size()), name, entry.place(), entry));
            });
        }
        return children;
    }

    private void add(String key, String written, TextPosition at, YamlValue entry) {
        children.put(key, new Field(file, written, at, Optional.of(entry)));
    }

    private static String plain(String key) {
        return key.replace("_", "").toLowerCase(Locale.ROOT);
    }
}
